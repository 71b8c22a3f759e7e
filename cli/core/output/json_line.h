/* Writes JSON for exports, where json_dumpf() and malloc() would take a third of the time. */
#ifndef TRAC_OUTPUT_JSON_LINE_H
#define TRAC_OUTPUT_JSON_LINE_H

#include <jansson.h>
#include <stdio.h>

/* Writes the same bytes as json_dumpf() with JSON_COMPACT. The value must not contain itself.
 * -1: j is NULL, or the output has failed. */
int json_line_write(const json_t *j, FILE *out);

/* Until json_scratch_end(), jansson allocates from one block, which that call frees at once. Values
 * that are made meanwhile need no json_decref(), and older ones must not be changed. */
void json_scratch_begin(void);
void json_scratch_end(void);

#endif
