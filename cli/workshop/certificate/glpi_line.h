/* What became of a device, as the GLPI of its donor takes it: a state, and a comment with the
 * reference of the event that says so. */
#ifndef TRAC_CERTIFICATE_GLPI_LINE_H
#define TRAC_CERTIFICATE_GLPI_LINE_H

#include "cli/workshop/certificate/proof.h"

enum glpi_fate { GLPI_WORKSHOP, GLPI_GIVEN, GLPI_WASTE, GLPI_SENT_BACK, GLPI_FATES };
#define GLPI_STATE_SIZE 256             /* of a name in GLPI */

struct glpi_states {
	char name[GLPI_FATES][GLPI_STATE_SIZE];   /* "": the state stays as it is */
};
/* Reads the names that the donor uses: from path, else from HOME/export/glpi.states, else those
 * that come with trac. */
int glpi_states_read(struct glpi_states *s, const char *home, const char *path, struct fault *f);

#define GLPI_COMMENT_SIZE 4096
/* Serials of one device: one was mistyped, a mainboard was replaced. */
#define GLPI_SERIALS_MAX 4
struct glpi_line {
	/* borrowed, as recorded: first the serial that the donor has, then others of the device */
	unsigned serials, numbers;
	const char *serial[GLPI_SERIALS_MAX];
	const char *number[NUMBERS_MAX];      /* in the donor's inventory */
	/* It is lost, never came, or may hold data: its state stays, and the comment says why. */
	bool is_open;
	const char *state;                    /* borrowed from the states; "": it stays */
	char mark[REFERENCE_MAX + 8];         /* "tracd alpha/12:", with which the comment begins */
	char comment[GLPI_COMMENT_SIZE];
};
/* false: nothing names the device in GLPI, or no event says what became of it. */
bool glpi_line(const struct view *v, const struct donation *p, const struct donor_device *d,
	       const struct glpi_states *states, bool french, struct glpi_line *out);
/* Whether the same device follows with a later cycle: each has one line. */
bool glpi_is_earlier(const struct donation *p, unsigned i);

/* The files that GLPI's plugin for data injection reads. An empty cell empties what the donor has
 * there, so a device stands in the file whose columns it can fill. */
enum glpi_file {
	GLPI_ALL, GLPI_NO_NUMBER, GLPI_COMMENT, GLPI_BY_NUMBER, GLPI_NUMBER_COMMENT, GLPI_FILES
};
/* Appends each device to one of them. The first has titles at least, the others are empty if no
 * device is in them. left: devices that nothing names. */
int glpi_files(const struct view *v, const struct donation *p, const struct glpi_states *states,
	       bool french, struct buffer out[GLPI_FILES], unsigned *left);

#endif
