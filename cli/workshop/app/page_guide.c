/* /guide: shows the installed guide. It converts only the Markdown that the guide uses, omits the
 * pictures, and prints a link as its text, because the other pages of the manual are not served. */
#include "cli/workshop/app/page_guide.h"

#include <string.h>

#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "cli/workshop/web/ui.h"
#include "store/files/beside.h"

#define GUIDE_BYTES_MAX (256 * 1024)

/* Writes `size` bytes of a block, with their bold text, code and links. */
static void write_inline(struct visit *v, const char *text, size_t size)
{
	static const struct {
		const char *open, *close, *tag;
	} style[] = {
		{ "**", "**", "b" }, { "*", "*", "i" }, { "`", "`", "code" }, { "[", "](", "span" }
	};
	for (const char *at = ui_text("%.*s", (int)size, text); *at;) {
		const size_t plain = strcspn(at, "*`[");
		html(v, "%s", foreign(ui_text("%.*s", (int)plain, at)));
		at += plain;
		if (!*at)
			return;
		unsigned i = 0;
		while (!text_starts_with(at, style[i].open))
			i++;
		const char *inner = at + strlen(style[i].open),
			   *end = strstr(inner, style[i].close);
		if (!end) {
			html(v, "%c", *at++);
			continue;
		}
		html(v, "<%s>%s</%s>", style[i].tag,
		     foreign(ui_text("%.*s", (int)(end - inner), inner)), style[i].tag);
		const char *link_end = *at == '[' ? strchr(end, ')') : NULL;
		at = link_end ? link_end + 1 : end + strlen(style[i].close);
	}
}

static void write_element(struct visit *v, const char *tag, const char *text, size_t size)
{
	html(v, "<%s>", tag);
	write_inline(v, text, size);
	html(v, "</%s>\n", tag);
}

/* An item ends at the first line that is not indented. */
static void write_list(struct visit *v, const char *tag, const char *block)
{
	html(v, "<%s>\n", tag);
	while (*block) {
		const char *text = block + strcspn(block, " "), *end = text + strcspn(text, "\n");
		while (text_starts_with(end, "\n "))
			end += 1 + strcspn(end + 1, "\n");
		write_element(v, "li", text, (size_t)(end - text));
		block = *end ? end + 1 : end;
	}
	html(v, "</%s>\n", tag);
}

static void write_table(struct visit *v, char *block)
{
	html(v, "<table>\n");
	for (unsigned row = 0; block; row++) {
		const char *cell = strsep(&block, "\n");
		if (row == 1 || !*cell) /* The second line only separates the header. */
			continue;
		html(v, "<tr>");
		for (const char *end; (end = strchr(cell + 1, '|')); cell = end)
			write_element(v, row ? "td" : "th", cell + 1, (size_t)(end - cell - 1));
		html(v, "</tr>\n");
	}
	html(v, "</table>\n");
}

static void write_block(struct visit *v, char *block)
{
	const size_t level = strspn(block, "#");
	if (level == 1 || text_starts_with(block, "![") || text_starts_with(block, "<img"))
		return;
	if (level)
		write_element(v, level == 2 ? "h2" : "h3", block + level, strlen(block + level));
	else if (text_starts_with(block, "- "))
		write_list(v, "ul", block);
	else if (text_starts_with(block, "1. "))
		write_list(v, "ol", block);
	else if (*block == '|')
		write_table(v, block);
	else
		write_element(v, "p", block, strlen(block));
}

static int show_guide(struct visit *v, struct fault *f)
{
	const char *name = v->page.french ? "doc/fr/guide.md" : "doc/guide.md";
	const char *const place[] = { ui_text("../share/doc/tracd/%s", name),
				      ui_text("../../share/doc/tracd/%s", name),
				      ui_text("../../%s", name), NULL };
	struct buffer guide = { .max = GUIDE_BYTES_MAX };
	char path[PATH_MAX];
	if (!beside_find(place, path))
		return fault_set(f, FAULT_ABSENT, "the guide is not installed on this computer");
	if (file_read(path, &guide, f) < 0) {
		buffer_clear(&guide);
		return -1;
	}
	frame_titled(v, _("Guide"));
	html(v, "<div class=\"card prose\">\n");
	for (char *block = (char *)text_end(&guide), *end; block; block = end ? end + 2 : NULL) {
		end = strstr(block, "\n\n");
		if (end)
			*end = '\0';
		write_block(v, block);
	}
	html(v, "</div>\n");
	frame_end(v);
	buffer_clear(&guide);
	return 0;
}

const struct web_page pages_guide[] = {
	{ "/guide", WEB_APART, show_guide },
	{ 0 },
};
