/* Tests of advised commands: a shell reads every argument back as it was given. */
#include "proto/base/shell.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/base/bytes.h"

static void plain_words_get_no_quotes(void **state)
{
	(void)state;
	assert_string_equal(
		shell_command("trac edit %s model=%s year=%u", "lac/12", "Été", 2019u).text,
		"trac edit lac/12 model=Été year=2019");
	assert_string_equal(shell_command("trac show %s %s", "A B", "").text, "trac show 'A B' ''");
}

static void assert_read_back(const char *word)
{
	char read[256] = "";
	const struct shell_command inner = shell_command("printf %s %s", "[%s]", word);
	assert_true(text_is_clean(inner.text, strlen(inner.text)));
	/* NOLINTNEXTLINE(bugprone-command-processor): the shell is what this tests */
	FILE *shell = popen(shell_command("bash -c %s", inner.text).text, "r");
	if (!shell)
		abort();
	const size_t size = fread(read, 1, sizeof read, shell);
	assert_int_equal(pclose(shell), 0);
	assert_int_equal(size, strlen(word) + 2);
	assert_memory_equal(read + 1, word, strlen(word));
}

static void a_shell_reads_every_byte_back(void **state)
{
	char all[256] = "";
	(void)state;
	for (int i = 0; i < 250; i++)
		all[i] = (char)(i + 1);
	assert_read_back(all);
	all['~'] = '\0';
	assert_read_back(all + ' ' - 1);
	assert_read_back("preuve d'effacement.bundle");
	assert_read_back("~");
	assert_read_back("\u200b1");
}

static void a_long_command_is_cut_before_an_argument(void **state)
{
	char word[SHELL_COMMAND_MAX] = "";
	(void)state;
	memset(word, ' ', sizeof word - 1);
	assert_string_equal(shell_command("trac undo %s --yes", word).text, "trac undo ...");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(plain_words_get_no_quotes),
		cmocka_unit_test(a_shell_reads_every_byte_back),
		cmocka_unit_test(a_long_command_is_cut_before_an_argument),
	};
	return cmocka_run_group_tests_name("shell", tests, NULL, NULL);
}
