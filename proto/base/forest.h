/*
 * Union-find: numbers that belong together have the same root. The root depends only on the
 * numbers, not on the order of unions.
 */
#ifndef TRAC_BASE_FOREST_H
#define TRAC_BASE_FOREST_H

#include <stddef.h>
#include <stdint.h>

/* Creates a forest in which each number is its own root. Free it with free(). */
uint32_t *forest_create(size_t count);
uint32_t forest_root(uint32_t *parent, uint32_t at);
/* Joins two trees. The smaller root becomes the root of both. */
void forest_unite(uint32_t *parent, uint32_t a, uint32_t b);

#endif
