/* Reads a secret from a file or from the terminal. */
#include "cli/backup/secret.h"

#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"

static int read_file(struct secret *s, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, SECRET_MAX + 1);
	int rc = file_read(s->file, &b, f);
	const uint8_t *end = b.used ? memchr(b.data, '\n', b.used) : NULL;
	size_t size = end ? (size_t)(end - b.data) : b.used;
	/* Some editors end lines with CR LF. */
	size -= size > 0 && b.data[size - 1] == '\r';
	if (rc == 0 && size > SECRET_MAX)
		rc = fault_set(f, FAULT_INPUT, "%s: a passphrase has at most %d bytes", s->file,
			       SECRET_MAX);
	if (rc == 0)
		snprintf(s->text, sizeof s->text, "%.*s", (int)size, size ? (char *)b.data : "");
	if (b.data)
		explicit_bzero(b.data, b.room);
	buffer_clear(&b);
	return rc;
}

/* Hidden input also disables signals, which would leave the terminal without echo. */
static void ask(struct secret *s, const char *question, bool is_hidden)
{
	struct termios was, silent;
	is_hidden = is_hidden && tcgetattr(STDIN_FILENO, &was) == 0;
	if (is_hidden) {
		silent = was;
		silent.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
	}
	fprintf(stderr, "%s ", question);
	if (!fgets(s->text, sizeof s->text, stdin))
		*s->text = '\0';
	if (is_hidden) {
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &was);
		fputc('\n', stderr);
	}
	s->text[strcspn(s->text, "\n")] = '\0';
}

int secret_read(struct secret *s, enum secret_kind kind, struct fault *f)
{
	static const char *const question[] = {
		[SECRET_CODE] = N_("recovery code:"),
		[SECRET_PASSPHRASE] = N_("passphrase of the keys:"),
		[SECRET_EITHER] = N_("recovery code or passphrase:"),
	};
	if (s->is_read)
		return 0;
	if (!s->file && !isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE,
				 "cannot ask for the recovery code or the passphrase without a "
				 "terminal. Put it in a file, and use --passphrase-file FILE");
	s->is_read = true;
	if (s->file)
		return read_file(s, f);
	ask(s, _(question[kind]), kind != SECRET_CODE);
	return 0;
}

bool secret_retry(struct secret *s, const struct fault *why)
{
	char text[FAULT_TEXT_MAX];
	if (s->file || !*s->text || why->code != FAULT_INPUT)
		return false;
	fprintf(stderr, "  %s\n", lang_fault(why, text));
	secret_clear(s);
	return true;
}

void secret_clear(struct secret *s)
{
	explicit_bzero(s->text, sizeof s->text);
	s->is_read = false;
}
