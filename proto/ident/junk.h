/*
 * Recognises values that makers, tools and people enter where an identifier should be. All
 * arguments must be squeezed (form.h): upper case, without spaces, hyphens and colons.
 * conf/data/junk.tsv has the fixed values; the code adds patterns, such as one repeated character
 * or a version.
 */
#ifndef TRAC_IDENT_JUNK_H
#define TRAC_IDENT_JUNK_H

/* Serials of devices, boards, cases and media. */
bool serial_is_junk(const char *value);
/* 32 hexadecimal digits, the smaller of the two byte orders. */
bool uuid_is_junk(const char *value);
/* 12 hexadecimal digits. */
bool mac_is_junk(const char *value);
/* Labels and asset tags. People choose them, so short ones are accepted. */
bool label_is_junk(const char *value);
/* Placeholders such as "System manufacturer". */
bool maker_is_junk(const char *value);

#endif
