/* Finds out what the last word of a command line is, and offers candidates for it. */
#include "cli/terminal/complete.h"

#include <ctype.h>
#include <string.h>

#include "cli/terminal/grammar.h"

#define WORD_MAX 128

void complete_offer(const struct completion *request, const char *candidate)
{
	if (*candidate && !strncmp(candidate, request->word, strlen(request->word)))
		fprintf(request->context->out, "%s%s\n", request->prefix, candidate);
}

void complete_words(const struct completion *request, const ProtobufCEnumDescriptor *words)
{
	for (unsigned i = 0; i < words->n_values; i++) {
		const char *word = word_of(words, words->values[i].value, false);
		if (word)
			complete_offer(request, word);
	}
}

bool complete_is_option(const struct completion *request, const char *name)
{
	return request->option && !strcmp(request->option, name);
}

static void offer_part(const struct completion *request, const char *text, size_t size)
{
	char word[WORD_MAX];
	snprintf(word, sizeof word, "%.*s", (int)size, text);
	complete_offer(request, word);
}

void complete_commands(const struct completion *request, int count, char **words)
{
	const struct verb *const *verbs = request->context->verbs;
	for (unsigned i = 0; verbs[i] && count < 2; i++) {
		const char *name = verbs[i]->name;
		const size_t size = strcspn(name, " ");
		if (count == 1 && name[size] && strlen(words[0]) == size
		    && !strncmp(name, words[0], size))
			complete_offer(request, name + size + 1);
		bool is_first = count == 0;
		for (unsigned k = 0; k < i && is_first; k++)
			is_first = strcspn(verbs[k]->name, " ") != size
				   || strncmp(verbs[k]->name, name, size) != 0;
		if (is_first)
			offer_part(request, name, size);
	}
}

/* Offers the alternatives of a usage text such as "[own|all]". Capitals are placeholders. */
static void offer_alternatives(const struct completion *request, const char *usage)
{
	for (usage += strspn(usage, "["); islower((unsigned char)*usage);) {
		const size_t size = strcspn(usage, "|] ");
		offer_part(request, usage, size);
		usage += size + (usage[size] == '|');
	}
}

static void offer_options(const struct completion *request, const struct option_row *row)
{
	char word[WORD_MAX];
	for (; row && row->name; row++) {
		snprintf(word, sizeof word, "--%s", row->name);
		if (row->help)
			complete_offer(request, word);
	}
}

/* `a` was parsed from the whole line, and points into the words of that line. */
static void complete_argument(struct completion request, const struct verb *v, struct arguments *a)
{
	char prefix[WORD_MAX];
	const char *last = request.word;
	const char *value = a->given_count ? a->given[a->given_count - 1].value : NULL;
	const char *equals = *last == '-' ? strchr(last, '=') : NULL;
	if (value == (equals ? equals + 1 : last)) {
		snprintf(prefix, sizeof prefix, "%.*s", (int)(value - last), last);
		request.prefix = prefix;
		request.word = value;
		request.option = a->given[--a->given_count].name;
	} else if (a->count && a->operand[a->count - 1] == last) {
		if (--a->count == 0)
			offer_alternatives(&request, v->operands);
	} else {
		return; /* The word is the value of --home. */
	}
	request.before = a;
	if (v->complete)
		v->complete(&request);
}

int complete_line(struct context *c, int argc, char **argv)
{
	const char *last = argv[argc - 1];
	struct completion request = { .context = c, .word = last, .prefix = "" };
	struct arguments a;
	struct fault ignored;
	bool help;
	int used, words;
	if (globals_read(c, argc - 1, argv, &used, &help, &ignored) < 0)
		return 0;
	const int before = argc - 1 - used;
	const struct verb *v = verb_find(c, before, argv + used, &words);
	if (*last == '-' && !strchr(last, '=')) {
		struct option_row shared[GRAMMAR_OPTIONS_MAX + 1] = { 0 };
		if (v)
			grammar_list_options(v, shared);
		offer_options(&request, v ? v->option : NULL);
		offer_options(&request, shared);
		offer_options(&request, global_options);
		return 0;
	}
	complete_commands(&request, before, argv + used);
	const int skipped = used + words - 1;
	if (v && arguments_read(c, v, argc - skipped, argv + skipped, &a, &help, &ignored) == 0)
		complete_argument(request, v, &a);
	return 0;
}
