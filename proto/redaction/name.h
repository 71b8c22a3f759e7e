/*
 * Matches the names of people, whatever their case, accents, ligatures and punctuation: "NGUYEN"
 * finds "Nguyễn", and "Lecoeur" finds "Lecœur". Letters of different alphabets stay different.
 *
 * The results depend on the Unicode version of libutf8proc. Use them for local searches only, never
 * for anything on which nodes must agree: identifiers (proto/ident/fold.h), codes and the words
 * that may leave a workshop (words.h) have their own, fixed rules.
 */
#ifndef TRAC_REDACTION_NAME_H
#define TRAC_REDACTION_NAME_H

#include <stddef.h>
#include <stdint.h>

#include "proto/base/limits.h"

/* Holds any text of TEXT_MAX bytes: folding expands a character at most elevenfold. */
#define NAME_FOLDED_SIZE (11 * TEXT_MAX + 1)
/* A shorter name occurs in too many words to be searched for. */
#define NAME_LENGTH_MIN 3

/* Writes the words of a text in lower case and without accents, separated by single spaces:
 * "Œdipe N’DIAYE" becomes "oedipe n diaye". Words that do not fit are omitted. */
void name_fold(const char *text, char out[NAME_FOLDED_SIZE]);
#define NAME_TITLES " m mr mme mlle mrs ms dr monsieur madame mademoiselle "
/* The same without the words of a list, which has a space before and after each: " m mme ". */
void name_fold_without(const char *text, const char *list, char out[NAME_FOLDED_SIZE]);
/* The number of folded characters. An ideograph, which is a whole syllable, counts as three. */
unsigned name_length(const char *name);
/* Writes a key that is equal for all spellings of a name, in any order of its words:
 * "DUPONT Jean", "jean.dupont", "JeanDupont". A text without words is its own key. */
void name_sort_key(const char *name, char out[NAME_FOLDED_SIZE]);

/* Returns true if one name may be a misspelling or a part of the other. */
bool name_is_similar(const char *a, const char *b);

/* --- whole words --- */

/* Visits each folded word of a text of any length, and also the parts of words such as "JeanDupont"
 * and "dupont2". A word may be visited more than once. */
typedef void name_word_visit(void *ctx, const char *word);
void name_each_word(const char *text, name_word_visit *visit, void *ctx);
/* The same without the parts: each word once, in order. */
void name_each_whole_word(const char *text, name_word_visit *visit, void *ctx);
/* Writes the longest folded word of a name, which is the best one to look up in an index. */
void name_longest_word(const char *name, char out[NAME_FOLDED_SIZE]);
/* Whether the name has words, and name_each_word() finds all of them in the text. */
bool name_has_words(const char *text, const char *name);

/* --- occurrences --- */

/* The rule by which a person is found, forgotten and erased: the text has the whole words of the
 * name next to each other, in any order. "Jean Martin" occurs in "MARTIN, Jean" and "JeanMartin2",
 * but not in "Jean Martinez". */
bool name_occurs(const char *text, const char *name);
/* Returns true if the name occurs inside a longer one, as "Marie Martin" does in "Anne-Marie
 * Martin" and "Marie Martin Dubois". In a text that is not itself a name, a neighbouring word
 * counts only if it is joined by a hyphen, or is capitalised inside a sentence. Titles never
 * count. */
bool name_is_part_of_longer(const char *text, const char *name, bool is_name);
/* Like name_occurs() for a part of a name, which may begin and end inside a word. Use it only to
 * propose. */
bool name_contains(const char *text, const char *name);
/* Counts the occurrences of the name in UTF-8, UTF-16 or Windows-1252 text, which may have the
 * numeric escapes of JSON and XML. With `cut`, each occurrence is overwritten with x; the size and
 * the field separators stay. */
unsigned name_cut(const char *name, uint8_t *bytes, size_t size, bool cut);
/* The same for the bytes of a database file, in which nothing separates one value from the next. */
unsigned name_cut_raw(const char *name, uint8_t *bytes, size_t size, bool cut);
/* Writes the first occurrence in such a text as UTF-8, with its neighbouring words. Returns false
 * if there is none. */
#define NAME_EXCERPT_SIZE 400
bool name_excerpt(const char *name, const uint8_t *bytes, size_t size, char out[NAME_EXCERPT_SIZE]);
/* name_cut() for a string, which may be NULL. */
unsigned name_cut_text(const char *name, char *text, bool cut);
/* True if a word of the text looks as if name_cut() had overwritten it. */
bool name_is_cut(const char *text);
/* Whether the bytes are text, which remains valid after name_cut(). */
bool name_may_cut(const uint8_t *bytes, size_t size);

#endif
