/*
 * Records many reports with one request, and stores their files with few flushes.
 *
 * The reports of a group see each other's waiting events. If one of them raises a question or is
 * refused, the group leaves no trace, and smaller ones are tried. The result is therefore that of
 * recording the reports one by one.
 */
#include <stdlib.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/progress.h"
#include "cli/workshop/import/machine_import.h"

#define GROUP_MAX 256
/* A report that may join a group has at most this many events. */
#define REPORT_EVENTS_MAX (GROUP_WIPES_MAX + 1)

/* What recording may change of a file. */
struct file_before {
	enum file_state state;
	unsigned recorded, known;
	bool is_attached, has_fault;
};

struct before {
	struct file_before *file;
	size_t left_out, warnings;
};

static struct before remember(const struct import *i)
{
	struct before was = { calloc(i->files.count + 1, sizeof *was.file),
			      json_array_size(i->left_out),
			      json_array_size(i->batch.result.warnings) };
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		was.file[k] = (struct file_before){ file->state, file->recorded, file->known,
						    file->attached, *file->fault.text };
	}
	return was;
}

static void shorten(json_t *array, size_t size)
{
	while (json_array_size(array) > size)
		json_array_remove(array, json_array_size(array) - 1);
}

static void restore(struct import *i, const struct before *was)
{
	for (unsigned k = 0; k < i->files.count; k++) {
		struct import_file *file = &i->files.at[k];
		file->state = was->file[k].state;
		file->recorded = was->file[k].recorded;
		file->known = was->file[k].known;
		file->attached = was->file[k].is_attached;
		if (*file->fault.text && !was->file[k].has_fault)
			file->fault = (struct fault){ 0 };
	}
	shorten(i->left_out, was->left_out);
	shorten(i->batch.result.warnings, was->warnings);
	batch_truncate(&i->batch, 0);
}

/* --- files --- */

static void drop_files(struct import_group *g)
{
	while (g->files)
		buffer_clear(&g->file[--g->files]);
	g->bytes = 0;
}

static int store_files(struct import *i, struct fault *f)
{
	struct import_group *g = i->group;
	struct span file[ATTACH_FILES_MAX];
	for (unsigned k = 0; k < g->files; k++)
		file[k] = (struct span){ g->file[k].data, g->file[k].used };
	const int rc = g->files ? attach_many(&i->batch.client, file, g->files, f) : 0;
	g->has_failed |= rc < 0;
	drop_files(g);
	return rc;
}

int group_take_file(struct import *i, struct buffer *bytes, struct fault *f)
{
	struct import_group *g = i->group;
	if ((g->files == ATTACH_FILES_MAX || g->bytes + bytes->used > CONTROL_BYTES_MAX / 2)
	    && store_files(i, f) < 0)
		return -1;
	g->bytes += bytes->used;
	g->file[g->files++] = *bytes;
	*bytes = (struct buffer){ 0 };
	return 0;
}

/* --- reports --- */

/* Returns the number of reports that are recorded, from `first` on. */
static unsigned record_group(struct import *i, const struct reports *all, unsigned first,
			     unsigned most)
{
	struct import_group g = { 0 };
	struct fault ignored; /* A report that is recorded alone has the same fault. */
	struct before was = remember(i);
	unsigned k = first;
	i->group = &g;
	while (!g.has_failed && k < all->count && k - first < most && all->may_join(i, k)
	       && batch_has_room(&i->batch, REPORT_EVENTS_MAX))
		g.has_failed |= all->record(i, k++, &ignored) < 0;
	g.has_failed = g.has_failed || store_files(i, &ignored) < 0
		       || batch_send(&i->batch, &ignored) < 0;
	i->group = NULL;
	drop_files(&g);
	if (g.has_failed)
		restore(i, &was);
	free(was.file);
	return g.has_failed ? 0 : k - first;
}

int groups_record(struct import *i, const struct reports *all, struct progress *p, struct fault *f)
{
	unsigned most = GROUP_MAX;
	for (unsigned k = 0; k < all->count;) {
		const bool is_tried = all->may_join(i, k);
		const unsigned done = is_tried ? record_group(i, all, k, most) : 0;
		if (!done && all->record(i, k, f) < 0)
			return -1;
		if (is_tried)
			most = !done ? 2 : most < GROUP_MAX ? 2 * most : most;
		k += done ? done : 1;
		progress_update(p, k, all->count, k);
	}
	return 0;
}
