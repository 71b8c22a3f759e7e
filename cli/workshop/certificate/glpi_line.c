/* One device for the GLPI of its donor. */
#include "cli/workshop/certificate/proof.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/csv.h"
#include "cli/core/output/files.h"
#include "proto/device/device.h"
#include "proto/event/check.h"

#define STATES_BYTES_MAX 65536
/* What a state in an inventory must not smooth over. */
#define UNSETTLED (TROUBLE_LEFT | TROUBLE_UNKNOWN | TROUBLE_FAILED | TROUBLE_DOUBT | TROUBLE_LOST \
		   | TROUBLE_ABSENT | TROUBLE_BACK | TROUBLE_LEVEL)

static const char *const fate_word[GLPI_FATES] = { "workshop", "given", "waste", "sent_back" };

/* --- names of states --- */

static int take_state(struct glpi_states *s, char *line, struct fault *f)
{
	char *name = strchr(line, '=');
	line[strcspn(line, "\r")] = '\0';
	if (!*line || *line == '#')
		return 0;
	for (unsigned i = 0; name && i < GLPI_FATES; i++) {
		const size_t size = (size_t)(name - line);
		if (size != strlen(fate_word[i]) || strncmp(line, fate_word[i], size))
			continue;
		if (strlen(name + 1) >= GLPI_STATE_SIZE
		    || !text_is_clean(name + 1, strlen(name + 1)))
			return fault_set(f, FAULT_INPUT, "\"%s\" is not a valid status name",
					 quote_text(name + 1).text);
		snprintf(s->name[i], GLPI_STATE_SIZE, "%s", name + 1);
		return 0;
	}
	return fault_set(f, FAULT_INPUT, "\"%s\" is not valid. Write OUTCOME=STATUS, where OUTCOME "
					 "is workshop, given, waste or sent_back, and STATUS is "
					 "the GLPI status for such devices",
					 quote_text(line).text);
}

int glpi_states_read(struct glpi_states *s, const char *home, const char *path, struct fault *f)
{
	char own[PATH_MAX], *rest, *line;
	unsigned number = 1;
	struct buffer b;
	*s = (struct glpi_states){ 0 };
	if (!path && home_export(home, "glpi.states", own))
		path = own;
	if (!path)
		return fault_set(f, FAULT_CONFIG, "the file glpi.states, which lists the GLPI "
						  "status names, is missing. Reinstall the package "
						  "trac-cli");
	buffer_init(&b, STATES_BYTES_MAX);
	int rc = file_read(path, &b, f);
	write_u8(&b, 0);
	for (rest = (char *)b.data; rc == 0 && (line = strsep(&rest, "\n")); number++) {
		rc = take_state(s, line, f);
		if (rc < 0)
			fault_prefix(f, "%s: line %u", path, number);
	}
	buffer_clear(&b);
	return rc;
}

/* --- a device --- */

static enum glpi_fate fate_of(const struct life *l, unsigned cycle)
{
	const enum life_state s = l->cycle[cycle].fate;
	if (s == STATE_DISTRIBUTED)
		return GLPI_GIVEN;
	if (s == STATE_WEEE || s == STATE_DISMANTLED)
		return GLPI_WASTE;
	return cycle_is_sent_back(l, cycle) ? GLPI_SENT_BACK : GLPI_WORKSHOP;
}

/* A line of GLPI has no breaks. */
static void put_cell(struct buffer *out, const char *cell)
{
	for (; *cell; cell++) {
		write_u8(out, *cell == '\n' ? ';' : (uint8_t)*cell);
		if (*cell == '\n')
			write_u8(out, ' ');
	}
}

/* The event that says what became of it: for what is open, the last one, so that the next run adds
 * what came of it. */
static const struct life_line *find_event(const struct life *l, const struct donor_device *d,
					  bool is_open)
{
	const struct life_line *last = is_open ? life_find_last(l, d->cycle, ANY_KIND) : NULL;
	return last ? last : d->decided ? d->decided : life_origin(l, d->cycle).arrival;
}

static void take_names(const struct donation *p, const struct donor_device *d,
		       struct glpi_line *out)
{
	const struct life *l = &p->lives->life[d->life];
	const char *listed = d->listed_life ? proof_listed(p, d) : NULL;
	const char *serial = NULL;
	out->serials = 0;
	/* GLPI has the serial that the list of the donor had */
	if (listed && d->listed_serial)
		out->serial[out->serials++] = listed;
	for (unsigned i = 0; (serial = proof_ident_at(l, TRAC__IDENTIFIER_KIND__SERIAL, i)); i++) {
		if (out->serials < GLPI_SERIALS_MAX && !(listed && !strcmp(listed, serial)))
			out->serial[out->serials++] = serial;
	}
	out->numbers = proof_numbers(d, l, out->number);
}

bool glpi_line(const struct view *v, const struct donation *p, const struct donor_device *d,
	       const struct glpi_states *states, bool french, struct glpi_line *out)
{
	const struct life *l = &p->lives->life[d->life];
	char reference[REFERENCE_MAX];
	struct buffer b;
	out->is_open = d->trouble & UNSETTLED;
	const struct life_line *at = find_event(l, d, out->is_open);
	take_names(p, d, out);
	if (!at || !(out->serials + out->numbers))
		return false;
	struct proof_line *cells = malloc(sizeof *cells);
	out->state = out->is_open ? "" : states->name[fate_of(l, d->cycle)];
	/* what is open has another mark: the same event may settle it later */
	snprintf(out->mark, sizeof out->mark, "tracd %s%s",
		 bundle_reference(view_entry(v, at), reference), out->is_open ? " -" : ":");
	proof_line(p, d, french, cells);
	buffer_init(&b, GLPI_COMMENT_SIZE);
	write_format(&b, "%s ", out->mark);
	/* of a device that is on its way, disks are not told yet: that will change */
	if ((d->decided || out->is_open) && d->has_disk) {
		put_cell(&b, cells->cell[CELL_DISKS]);
		write_format(&b, "; ");
	}
	put_cell(&b, cells->cell[CELL_FATE]);
	snprintf(out->comment, sizeof out->comment, "%s", proof_text(&b));
	buffer_clear(&b);
	free(cells);
	return true;
}

bool glpi_is_earlier(const struct donation *p, unsigned i)
{
	return i + 1 < p->count && p->device[i].life == p->device[i + 1].life;
}

/* The plugin knows "states_id" by itself. "state" stays: a model that a donor has saved is refused
 * when a title changes. */
static const char *const titles[GLPI_FILES] = {
	[GLPI_ALL] = "serial;otherserial;state;comment\n",
	[GLPI_NO_NUMBER] = "serial;states_id;comment\n",
	[GLPI_COMMENT] = "serial;comment\n",
	[GLPI_BY_NUMBER] = "otherserial;states_id;comment\n",
	[GLPI_NUMBER_COMMENT] = "otherserial;comment\n",
};

#define ROW(...) (const char *const []){ __VA_ARGS__, NULL }

static void put_row(struct buffer out[GLPI_FILES], enum glpi_file file, const char *const *cell)
{
	struct buffer *to = &out[file];
	if (!to->used)
		write_format(to, "%s", titles[file]);
	for (unsigned i = 0; cell[i]; i++) {
		write_format(to, "%s", i ? ";" : "");
		csv_write(to, cell[i]);
	}
	write_u8(to, '\n');
}

static void put_device(const struct glpi_line *l, struct buffer out[GLPI_FILES])
{
	const char *serial = l->serials ? l->serial[0] : NULL, *state = *l->state ? l->state : NULL;
	const char *text = l->comment;
	/* the plugin finds one device by a serial: one that GLPI has twice has two rows here */
	const bool by_number = l->numbers && (!serial || l->numbers > 1);
	for (unsigned i = 0; by_number && i < l->numbers; i++) {
		const char *number = l->number[i];
		if (state)
			put_row(out, GLPI_BY_NUMBER, ROW(number, state, text));
		else
			put_row(out, GLPI_NUMBER_COMMENT, ROW(number, text));
	}
	if (by_number)
		return;
	if (!state)
		put_row(out, GLPI_COMMENT, ROW(serial, text));
	else if (l->numbers)
		put_row(out, GLPI_ALL, ROW(serial, l->number[0], state, text));
	else
		put_row(out, GLPI_NO_NUMBER, ROW(serial, state, text));
}

int glpi_files(const struct view *v, const struct donation *p, const struct glpi_states *states,
	       bool french, struct buffer out[GLPI_FILES], unsigned *left, struct fault *f)
{
	struct glpi_line *line = malloc(sizeof *line);
	*left = p->unlisted;
	write_format(&out[GLPI_ALL], "%s", titles[GLPI_ALL]);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		if (glpi_is_earlier(p, i))
			continue;
		if (glpi_line(v, p, &p->device[i], states, french, line))
			put_device(line, out);
		else
			++*left;
	}
	free(line);
	for (unsigned i = 0; i < GLPI_FILES; i++) {
		if (buffer_check(&out[i], FAULT_WORDS("the file"), f) < 0)
			return -1;
	}
	return 0;
}
