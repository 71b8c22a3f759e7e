/* Describes values, events and defects in plain text. Each function appends to a buffer. */
#ifndef TRAC_FORMS_TEXT_H
#define TRAC_FORMS_TEXT_H

#include "cli/core/forms/known.h"

/* These two functions end their text with a newline. */
void form_append_line(struct buffer *out, const char *sentence);
void form_append_fault(const struct fault *f, struct buffer *out);

/* Appends a numbered choice, with no-break spaces, after a comma unless it is the first. */
void form_append_choice(unsigned number, const char *label, struct buffer *out);
/* Appends the numbered values of an enumeration: "1 external, 2 network". */
void form_append_words(const ProtobufCEnumDescriptor *e, bool french, struct buffer *out);

void form_append_value(const ProtobufCFieldDescriptor *d, const char *value, bool french,
		       struct buffer *out);
/* Appends "Samsung MZ7LN256, S4EUNX0M715, 256 GB, erased". */
void form_append_disk(const struct form_disk *d, bool french, struct buffer *out);
/* Appends the names of functions: "keyboard, battery". */
void form_append_functions(uint32_t functions, bool french, struct buffer *out);
/* Appends ", everything works" or ", does not work: keyboard", given the results of a test. */
void form_append_results(const char *results, bool french, struct buffer *out);
/* Appends an event and its answers: "5CG8123ABC, received (external, company, laptop)". */
void form_append_event(const struct fields *l, bool french, struct buffer *out);

/* Each function appends a line if the device has a defect, or a wipe that is in doubt. */
void form_append_broken(const struct form *form, struct buffer *out);
void form_append_doubt(const struct form *form, struct buffer *out);

#endif
