/* Writes the files of a standalone workshop, and opens its subsystems. */
#include "tests/unit/standalone.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "daemon/common/log.h"
#include "proto/note/keys.h"
#include "store/files/keyfile.h"
#include "tests/unit/store_help.h"

struct node workshop;
static const char *scratch;

const char *workshop_path(const char *name)
{
	static char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/home/%s", scratch, name);
	return path;
}

void workshop_write_key(const char *name, uint8_t first)
{
	const uint8_t key[KEY_SEED_SIZE] = { first };
	char file[64];
	snprintf(file, sizeof file, "keys/%s", name);
	unlink(workshop_path(file));
	assert_int_equal(keyfile_create(workshop_path(file), key, &(struct fault){ 0 }), 0);
}

void workshop_reopen(void)
{
	static struct settings settings;
	char home[PATH_MAX];
	struct fault f = { 0 };
	node_close(&workshop);
	snprintf(home, sizeof home, "%s/home", scratch);
	if (settings_load(&settings, home, &f) < 0 || node_open(&workshop, &settings, NULL, &f) < 0)
		fail_msg("%s", f.text);
}

__attribute__((format(printf, 2, 3))) static void write_text_file(const char *name,
								  const char *format, ...)
{
	va_list arguments;
	FILE *file = fopen(workshop_path(name), "w");
	if (!file) {
		fail_msg("cannot create %s", name);
		return;
	}
	va_start(arguments, format);
	vfprintf(file, format, arguments);
	va_end(arguments);
	fclose(file);
}

int workshop_create(void **state)
{
	const uint8_t seed[KEY_SEED_SIZE] = { 1 };
	char vkey[VKEY_TEXT_MAX];
	(void)state;
	log_init("tracd", LOG_BUG);
	scratch = scratch_create();
	assert_int_equal(mkdir(workshop_path(""), 0700), 0);
	assert_int_equal(mkdir(workshop_path("keys"), 0700), 0);
	workshop_write_key("sign.key", 1);
	workshop_write_key("link.key", 2);

	struct signer *s = signer_create("alpha.standalone/members", KEY_ED25519, seed,
					 &(struct fault){ 0 });
	verifier_format(signer_verifier(s), vkey);
	signer_destroy(s);
	write_text_file("authority.vkey", "%s\n", vkey);
	write_text_file(
		"tracd.conf",
		"member = \"alpha\"\nrole = \"workshop\"\ncommune = \"82121\"\nfence = \"%s/marks\"\n",
		scratch);
	workshop_reopen();
	return 0;
}

int workshop_remove(void **state)
{
	(void)state;
	node_close(&workshop);
	scratch_remove(scratch);
	return 0;
}

void workshop_run_due(void)
{
	/* Each turn runs the jobs of only one priority. */
	for (unsigned turn = 0; turn < 4; turn++)
		event_base_loop(runtime_event_base(workshop.runtime), EVLOOP_NONBLOCK);
}
