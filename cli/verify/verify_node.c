/* trac verify without a file: verifies the histories of devices. */
#include "cli/verify/verify.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"

/* An extension or a directory shows that a file was meant, also if it is missing. */
static bool may_be_device(const char *operand)
{
	struct stat s;
	return *operand && *operand != '-' && !strpbrk(operand, "./") && lstat(operand, &s) < 0
	       && errno == ENOENT;
}

bool verify_is_about_node(const struct context *c, const struct arguments *a)
{
	for (unsigned i = 0; i < a->given_count; i++) {
		if (strcmp(a->given[i].name, "detail") != 0)
			return false;
	}
	for (int i = 0; i < a->count; i++) {
		if (!may_be_device(a->operand[i]))
			return false;
	}
	return a->count > 0 && home_state(c->home) == HOME_GOOD;
}

struct verdicts {
	json_t *devices;
	const char *unknown, *unproved; /* the first such number, or NULL */
	bool is_complete;
};

static void add_verdict(void *context, const struct view *v, const struct number_verdict *n)
{
	struct verdicts *all = context;
	if (!n->matches && !all->unknown)
		all->unknown = n->number;
	if (!n->is_proved && !all->unproved)
		all->unproved = n->number;
	all->is_complete &= view_is_complete(v);
	json_array_append_new(all->devices, json_pack("{s:o, s:b}", "device", json_path(n->number),
						      "proved", n->is_proved));
}

static void print_verdicts(struct context *c, const struct verdicts *all)
{
	for (size_t i = 0; i < json_array_size(all->devices); i++) {
		const json_t *one = json_array_get(all->devices, i);
		wrap_format(c->out,
			    json_is_true(json_object_get(one, "proved"))
				    ? _("%s: all events of its history are signed and verified\n")
				    : _("%s: its history is NOT verified\n"),
			    safe(text_in(one, "device")));
	}
	if (!all->is_complete)
		wrap_format(c->out, "%s\n", _("Events of other workshops may be missing."));
	wrap_format(c->out, "%s\n",
		    _("No file was verified. To see the events, and whether the data is erased, "
		      "run: trac show DEVICE"));
}

/* A name that is no known device fails like a missing file, because it may be one. */
static int verify_devices(struct context *c, const struct arguments *a, struct fault *f)
{
	struct verdicts all = { .devices = json_array(), .is_complete = true };
	query_verify_in_full();
	int rc = numbers_check(c->home, a->operand, (unsigned)a->count, add_verdict, &all, f);
	if (rc < 0) {
		fault_prefix(f, "there is no file \"%s\", and the lookup of a device failed",
			     a->operand[0]);
		f->code = FAULT_IO;
	} else if (all.unknown) {
		rc = fault_set(f, FAULT_IO,
			       "\"%s\" is neither a file nor a known device. Check the name",
			       all.unknown);
	} else if (c->json) {
		rc = json_print(c->out,
				json_pack("{s:O, s:b}", "histories", all.devices, "complete",
					  all.is_complete),
				f);
	} else {
		print_verdicts(c, &all);
	}
	json_decref(all.devices);
	if (rc == 0 && all.unproved)
		return fault_set(f, FAULT_UNPROVED,
				 "the history of %s is not verified. For the reason, run: %s",
				 all.unproved,
				 shell_command("trac show --detail %s", all.unproved).text);
	return rc;
}

int verify_node(struct context *c, const struct arguments *a, struct fault *f)
{
	if (given(a, "detail"))
		wrap_format(c->err, "%s\n",
			    _("--detail applies only to a file. For a device, run: trac show "
			      "--detail DEVICE"));
	return verify_devices(c, a, f);
}
