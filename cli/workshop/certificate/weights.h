/* The former name of a part of certificate.h. */
#ifndef TRAC_CERTIFICATE_WEIGHTS_H
#define TRAC_CERTIFICATE_WEIGHTS_H

#include "cli/workshop/certificate/certificate.h"
#include "proto/indicators/indicators.h"

#endif
