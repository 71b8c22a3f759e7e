/* Addresses, tables, page links and CSV files of lists. */
#include "cli/workshop/web/listing.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/csv.h"
#include "cli/core/output/text.h"

#define PAGES_MAX 20000
/* Page links on each side of the current page. */
#define PAGES_NEAR 2

static bool is_kept(const char *argument, const char *replaced)
{
	static const char *const kept[] = { "q", "year", "show", "day" };
	for (const struct stock_filter *filter = stock_filter_table; filter->name; filter++) {
		if (strcmp(argument, filter->name) == 0)
			return strcmp(argument, replaced) != 0;
	}
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
		if (strcmp(argument, kept[i]) == 0)
			return strcmp(argument, replaced) != 0;
	}
	return false;
}

const char *list_address(const struct visit *v, const char *name, const char *value)
{
	const bool is_search = *visit_arg(v, "code") && strcmp(v->path, "/devices") != 0;
	const char *separator = is_search ? "&amp;" : "?";
	struct buffer *out = text_new();
	write_format(out, "%s%s", is_search ? "/devices?q=" : v->path, *v->rest ? "/" : "");
	text_url(out, is_search ? visit_arg(v, "code") : v->rest);
	for (const struct field *a = v->args.at; a < v->args.at + v->args.count; a++) {
		const bool is_old_order = strcmp(name, "sort") == 0 && strcmp(a->name, "down") == 0;
		if (!*a->value || !is_kept(a->name, name) || is_old_order)
			continue;
		write_format(out, "%s%s=", separator, a->name);
		text_url(out, a->value);
		separator = "&amp;";
	}
	if (*value) {
		write_format(out, "%s%s=", separator, name);
		text_url(out, value);
	}
	return text_end(out);
}

unsigned list_skipped(const struct visit *v)
{
	const unsigned long page = strtoul(visit_arg(v, "page"), NULL, 10);
	return page > 1 && page <= PAGES_MAX ? (unsigned)(page - 1) * LIST_PAGE : 0;
}

void list_table_begin(struct visit *v, const char *title)
{
	html(v,
	     "<div class=\"table\" role=\"region\" aria-label=\"%s\" tabindex=\"0\"><table>\n"
	     "<caption class=\"unseen\">%s</caption>\n<thead><tr>",
	     title, title);
}

static void write_page_link(struct visit *v, uint64_t page, const char *attributes,
			    const char *text)
{
	char number[NUMBER_ROOM];
	snprintf(number, sizeof number, "%llu", (unsigned long long)page);
	html(v, "<a %s href=\"%s\">%s</a>", attributes,
	     list_address(v, "page", page > 1 ? number : ""), text ? text : number);
}

void list_pager(struct visit *v, uint64_t total)
{
	const uint64_t skipped = list_skipped(v), page = skipped / LIST_PAGE + 1;
	const uint64_t pages = (total + LIST_PAGE - 1) / LIST_PAGE;
	char number[3][NUMBER_ROOM];
	html(v, "<nav class=\"picked\" aria-label=\"%s\"><p>", _("Pages"));
	if (skipped < total)
		html(v, _("<b>%s to %s</b> of %s"), html_number(&v->page, skipped + 1, number[0]),
		     html_number(&v->page, page < pages ? skipped + LIST_PAGE : total, number[1]),
		     html_number(&v->page, total, number[2]));
	html(v, "</p>");
	for (uint64_t i = 1; (pages > 1 || page > 1) && i <= pages; i++) {
		const bool is_near = i + PAGES_NEAR >= page && i <= page + PAGES_NEAR;
		if (i == page)
			write_page_link(v, i, "class=\"button\" aria-current=\"page\"", NULL);
		else if (is_near || i == 1 || i == pages)
			write_page_link(v, i, "class=\"button quiet\"", NULL);
		else if (i == 2 || i + 1 == pages)
			html(v, "<span>…</span>");
	}
	if (page < pages)
		write_page_link(v, page + 1, "class=\"button quiet\" rel=\"next\"", _("Next page"));
	html(v, "</nav>\n");
}

void list_csv_row(struct visit *v, const char *const *cell)
{
	for (; *cell; cell++) {
		csv_write(&v->out, *cell);
		html(v, "%s", !cell[1] ? "\r\n" : v->page.french ? ";" : ",");
	}
}

void list_csv_begin(struct visit *v, const char *file, const char *const *title)
{
	snprintf(v->type, sizeof v->type, "text/csv; charset=utf-8");
	snprintf(v->file, sizeof v->file, "%s", file);
	html(v, "\xef\xbb\xbf"); /* by which spreadsheets recognise UTF-8 */
	list_csv_row(v, title);
}

void donors_tabs(struct visit *v, const char *current)
{
	static const struct {
		const char *path, *name;
	} tab[] = { { "/donors", N_("Donors") }, { "/lots", N_("Lots and shipments") } };
	html(v, "<nav class=\"tabs\" aria-label=\"%s\">", _("Lists"));
	for (size_t i = 0; i < sizeof tab / sizeof *tab; i++)
		html(v, "<a href=\"%s\"%s>%s</a>", tab[i].path,
		     strcmp(tab[i].path, current) == 0 ? " aria-current=\"true\"" : "",
		     _(tab[i].name));
	html(v, "</nav>\n");
}
