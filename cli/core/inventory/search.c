/* Searches for identifiers, and for devices by their maker, model, donor, lot or shelf. */
#include <string.h>
#include <strings.h>

#include "cli/core/inventory/inventory.h"
#include "proto/wire/unpack.h"

/* tracd examines 16,384 values for each request, so this covers 4 million in about a second. */
#define REQUESTS_MAX 250
/* Shorter texts would match too much. */
#define INSIDE_LEAST 3
#define WORDS_LEAST 2

Trac__Reply *search_ask(const char *home, const char *text, bool look_alikes, const char *after,
			struct fault *f)
{
	Trac__SearchRequest search = TRAC__SEARCH_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	search.text = (char *)text;
	search.after = (char *)after;
	search.has_look_alikes = true;
	search.look_alikes = look_alikes;
	request.body_case = TRAC__REQUEST__BODY_SEARCH;
	request.search = &search;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_SEARCH, f);
}

void search_inside(const char *home, const char *text, struct search_inside *s)
{
	Trac__SearchRequest search = TRAC__SEARCH_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct client client;
	struct fault ignored;
	char after[TEXT_MAX + 1] = "";
	*s = (struct search_inside){ .found = TRAC__SEARCH_REPLY__INIT };
	s->found.value = s->value;
	search.text = (char *)text;
	search.after = after;
	search.has_inside = search.inside = true;
	request.body_case = TRAC__REQUEST__BODY_SEARCH;
	request.search = &search;
	if (strlen(text) < INSIDE_LEAST || client_open(&client, home, &ignored) < 0)
		return;
	s->found.more = true;
	for (unsigned i = 0; i < REQUESTS_MAX && s->found.more; i++) {
		Trac__Reply *r = s->found.n_value < SEARCH_VALUES_MAX
					 ? client_ask(&client, &request, &ignored)
					 : NULL;
		if (!r || reply_refused(r, TRAC__REPLY__BODY_SEARCH, &ignored)) {
			unpack_free(r);
			break;
		}
		for (size_t k = 0; k < r->search->n_value; k++) {
			const size_t at = s->found.n_value;
			if (at == SEARCH_VALUES_MAX)
				break;
			s->found.n_value++;
			snprintf(s->text[at], sizeof s->text[at], "%s", r->search->value[k]);
			s->value[at] = s->text[at];
		}
		s->found.more = r->search->more && r->search->looked;
		if (s->found.more)
			snprintf(after, sizeof after, "%s", r->search->looked);
		unpack_free(r);
	}
	client_close(&client);
}

static void keep_device(struct search_inside *s, const char *device)
{
	size_t k = 0;
	while (k < s->found.n_value && strcasecmp(s->text[k], device) != 0)
		k++;
	if (k < s->found.n_value || !*device || strlen(device) > TEXT_MAX)
		return;
	if (k == SEARCH_VALUES_MAX) {
		s->found.more = true;
		return;
	}
	snprintf(s->text[k], sizeof s->text[k], "%s", device);
	s->value[k] = s->text[k];
	s->found.n_value++;
}

static void keep_stock(struct search_inside *s, const char *home, const Trac__StockRequest *filters)
{
	const struct stock_query q = { .filters = filters, .most = SEARCH_VALUES_MAX + 1 };
	struct fault ignored;
	struct stock listed;
	const int rc = stock_ask(&listed, home, &q, &ignored);
	for (unsigned i = 0; rc == 0 && i < listed.count; i++)
		keep_device(s, listed.row[i].device);
	stock_clear(&listed);
}

/* The events have no shelf, and words such as "elitebook linux" are in several of them. The stock
 * has both, but must read each device for the words, so that is the last resort. */
static void search_stock(struct search_inside *s, const char *home, const char *text)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	filters.shelf = (char *)text;
	keep_stock(s, home, &filters);
	filters.shelf = NULL;
	filters.words = (char *)text;
	if (!s->found.n_value && strchr(text, ' '))
		keep_stock(s, home, &filters);
}

bool search_is_words(const char *text)
{
	return strchr(text, ' ') || !strpbrk(text, "0123456789");
}

/* Returns the code or the number by which events name that person or donor. */
static const char *code_of(const struct people *book, const struct donor_numbers *donors,
			   const char *text)
{
	const struct people_row *one = people_find(book, text);
	if (one && strcmp(one->code, PEOPLE_NOBODY) != 0)
		return one->code;
	return donors->count == 1 ? donors->number[0] : text;
}

void search_words(const char *home, const char *text, struct search_inside *s)
{
	struct people book;
	people_open(&book, home);
	Trac__WordsRequest q = TRAC__WORDS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct client client;
	struct donor_numbers donors;
	struct fault ignored;
	donors_find(home, text, &donors, &ignored);
	*s = (struct search_inside){ .found = TRAC__SEARCH_REPLY__INIT };
	s->found.value = s->value;
	q.text = (char *)code_of(&book, &donors, text);
	request.body_case = TRAC__REQUEST__BODY_WORDS;
	request.words = &q;
	if (strlen(text) < WORDS_LEAST || client_open(&client, home, &ignored) < 0) {
		people_close(&book);
		return;
	}
	for (unsigned part = 0; part == 0 || (q.has_log && !s->found.more); part++) {
		Trac__Reply *r = client_ask(&client, &request, &ignored);
		const bool good = r && !reply_refused(r, TRAC__REPLY__BODY_WORDS, &ignored);
		for (size_t i = 0; good && i < r->words->n_device; i++)
			keep_device(s, r->words->device[i]);
		q.has_log = q.has_before = good && r->words->has_next_log;
		q.log = q.has_log ? r->words->next_log : 0;
		q.before = q.has_log ? r->words->next_before : 0;
		unpack_free(r);
	}
	client_close(&client);
	people_close(&book);
	if (!s->found.more && strlen(text) <= TEXT_MAX)
		search_stock(s, home, text);
}
