/* Writing HTML, numbers and dates; what all pages begin and end with. */
#include "daemon/pages/html.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/pages.h"
#include "proto/calendar/civil.h"

#define NO_BREAK "\u00a0"

const char *say(const struct page *p, const char *french, const char *english)
{
	return p->french ? french : english;
}

void html_write(const struct page *p, const char *fmt, ...)
{
	char text[1024];
	va_list args;
	va_start(args, fmt);
	const int size = vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	if (size < 0 || (size_t)size >= sizeof text)
		p->out->failed = true;
	else
		write_bytes(p->out, text, (size_t)size);
}

void html_text(const struct page *p, const char *text)
{
	for (; *text; text++) {
		const size_t plain = strcspn(text, "&<>\"'");
		write_bytes(p->out, text, plain);
		text += plain;
		if (*text == '\0')
			return;
		html_write(p, "&#%d;", *text);
	}
}

/* --- numbers --- */

const char *html_number(const struct page *p, uint64_t n, char out[NUMBER_ROOM])
{
	const char *gap = say(p, NO_BREAK, ",");
	char digits[24];
	size_t used = 0;
	const int size = snprintf(digits, sizeof digits, "%llu", (unsigned long long)n);
	for (int i = 0; i < size; i++) {
		if (i > 0 && (size - i) % 3 == 0)
			used += (size_t)snprintf(out + used, NUMBER_ROOM - used, "%s", gap);
		out[used++] = digits[i];
	}
	out[used] = '\0';
	return out;
}

const char *html_percent(const struct page *p, uint64_t part, uint64_t whole,
			 char out[NUMBER_ROOM])
{
	const uint64_t tenths = whole ? (part * 1000 + whole / 2) / whole : 0;
	snprintf(out, NUMBER_ROOM, "%llu%s%u%s%%", (unsigned long long)(tenths / 10), say(p, ",", "."),
		 (unsigned)(tenths % 10), say(p, NO_BREAK, ""));
	return out;
}

/* --- contacts --- */

/* A telephone number or a mail address may begin after these. */
#define WORD_GAPS " ,;:(<"

/* The length of a telephone number at the start of a text, such as "05 00 00 00 00" or "+33 5...";
 * 0: there is none. number: its digits. */
static size_t telephone(const char *text, char number[24])
{
	size_t size = 0, digits = 0, end = 0;
	if (*text != '0' && *text != '+')
		return 0;
	for (; text[size] && strchr("+0123456789 .-", text[size]) && digits < 16; size++) {
		if (!strchr(" .-", text[size])) {
			number[digits++] = text[size];
			end = size + 1;
		}
	}
	number[digits] = '\0';
	return digits == 10 || (*text == '+' && digits > 9 && digits < 16) ? end : 0;
}

static size_t mail(const char *text)
{
	size_t size = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
			     "0123456789._%+-@");
	while (size && text[size - 1] == '.')
		size--;
	const char *at = memchr(text, '@', size);
	return at && at > text && memchr(at, '.', size - (size_t)(at - text)) ? size : 0;
}

void html_contact(const struct page *p, const char *text)
{
	char part[NOTICE_MAX + 1], number[24];
	bool starts = true;            /* a word may begin here */
	while (*text) {
		const size_t phone = starts ? telephone(text, number) : 0;
		const size_t post = starts ? mail(text) : 0;
		const size_t size = phone ? phone : post ? post : 1;
		snprintf(part, sizeof part, "%.*s", (int)size, text);
		if (phone || post) {
			html_write(p, "<a href=\"%s", phone ? "tel:" : "mailto:");
			html_text(p, phone ? number : part);
			html_write(p, "\">");
		}
		html_text(p, part);
		html_write(p, "%s", phone || post ? "</a>" : "");
		starts = size > 1 || strchr(WORD_GAPS, *text);
		text += size;
	}
}

bool contact_find_mail(const char *text, char address[NOTICE_MAX + 1])
{
	*address = '\0';
	for (const char *at = text; *at && !*address; at++) {
		if (at == text || strchr(WORD_GAPS, at[-1]))
			snprintf(address, NOTICE_MAX + 1, "%.*s", (int)mail(at), at);
	}
	return *address != '\0';
}

void html_contact_buttons(const struct page *p, const char *text)
{
	char address[NOTICE_MAX + 1], number[24] = "", digits[24];
	contact_find_mail(text, address);
	for (const char *at = text; *at && !*number; at++) {
		if ((at == text || strchr(WORD_GAPS, at[-1])) && telephone(at, digits))
			memcpy(number, digits, sizeof number);
	}
	if (!*address && !*number)
		return;
	/* neither can contain a character that HTML interprets */
	html_write(p, "<div class=\"actions\">");
	if (*address)
		html_write(p, "<a class=\"button primary\" href=\"mailto:%s\"" ICON("envelope")
			   ">%s</a>\n", address, say(p, "Écrire un e-mail", "Send an email"));
	if (*number)
		html_write(p, "<a class=\"button%s\" href=\"tel:%s\"" ICON("telephone") ">%s</a>\n",
			   *address ? "" : " primary", number, say(p, "Appeler", "Call"));
	html_write(p, "</div>\n");
}

/* --- dates --- */

static const char *const months_fr[] = {
	"janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre",
	"octobre", "novembre", "décembre",
};
static const char *const months_en[] = {
	"January", "February", "March", "April", "May", "June", "July", "August", "September",
	"October", "November", "December",
};

static struct civil day_of(int64_t ms)
{
	struct civil day;
	civil_from_ms(ms < 0 ? 0 : ms, 0, &day);
	return day;
}

const char *html_month_name(const struct page *p, unsigned month)
{
	return (p->french ? months_fr : months_en)[month % 12];
}

const char *html_month_short(const struct page *p, unsigned month)
{
	static const char *const name[][2] = {
		{ "janv.", "Jan" }, { "févr.", "Feb" }, { "mars", "Mar" }, { "avr.", "Apr" },
		{ "mai", "May" }, { "juin", "Jun" }, { "juil.", "Jul" }, { "août", "Aug" },
		{ "sept.", "Sep" }, { "oct.", "Oct" }, { "nov.", "Nov" }, { "déc.", "Dec" },
	};
	return name[month % 12][!p->french];
}

const char *html_month(const struct page *p, unsigned month, char out[NUMBER_ROOM])
{
	snprintf(out, NUMBER_ROOM, "%s %u", html_month_name(p, month), month / 12);
	return out;
}

const char *html_day_short(const struct page *p, int64_t ms, char out[NUMBER_ROOM])
{
	const struct civil d = day_of(ms);
	snprintf(out, NUMBER_ROOM, "%d%s" NO_BREAK "%s %d", d.day, p->french && d.day == 1 ? "er" : "",
		 html_month_short(p, month_at(ms, 0)), d.year);
	return out;
}

const char *html_quarter(const struct page *p, unsigned month, char out[NUMBER_ROOM])
{
	const unsigned number = month % 12 / 3 + 1;
	if (p->french)
		snprintf(out, NUMBER_ROOM, "%u%s trimestre %u", number, number == 1 ? "er" : "e",
			 month / 12);
	else
		snprintf(out, NUMBER_ROOM, "Q%u %u", number, month / 12);
	return out;
}

const char *html_day(const struct page *p, int64_t ms, char out[NUMBER_ROOM])
{
	const struct civil d = day_of(ms);
	const char *first = p->french && d.day == 1 ? "er" : "";
	snprintf(out, NUMBER_ROOM, "%d%s %s %d", d.day, first,
		 (p->french ? months_fr : months_en)[d.month - 1], d.year);
	return out;
}

const char *html_iso_day(int64_t ms, char out[NUMBER_ROOM])
{
	const struct civil d = day_of(ms);
	snprintf(out, NUMBER_ROOM, "%04d-%02d-%02d", d.year, d.month, d.day);
	return out;
}

/* --- the frame --- */

const char *page_lang(const struct page *p, char out[16])
{
	snprintf(out, 16, "%s%.2s", *p->lang ? "?lang=" : "", p->lang);
	return out;
}

static void write_link(const struct page *p, const char *path, bool is_current, const char *text)
{
	char lang[16];
	html_write(p, "<a href=\"%s%s%s\"%s><span>%s</span></a>\n", p->root, path,
		   page_lang(p, lang), is_current ? " aria-current=\"page\"" : "", text);
}

static void write_header(const struct page *p, enum page_tab current)
{
	static const struct {
		enum page_group group;
		const char *path, *french, *english;
	} tab[TAB_NONE] = {
		{ GROUP_FIGURES, "", "Chiffres", "Figures" },
		{ GROUP_WORKSHOPS, "workshops", "Ateliers", "Workshops" },
		{ GROUP_DEVICES, "d/", "Votre appareil", "Your device" },
		{ GROUP_VERIFY, "verify", "Vérifier <span class=\"wide\">un justificatif</span>",
		  "Verify <span class=\"wide\">a certificate</span>" },
		{ GROUP_FIGURES, "data/", "Données <span class=\"wide\">ouvertes</span>", "Open data" },
	};
	char lang[16];
	html_write(p, "<a class=\"brand\" href=\"%s%s\"><img src=\"%slogo.svg\" alt=\"\" "
		   "width=\"40\" height=\"40\"><span>", p->root, page_lang(p, lang), p->root);
	html_text(p, p->site);
	html_write(p, "</span></a>\n<nav class=\"tabs\" aria-label=\"Menu\">\n");
	for (unsigned i = 0; i < TAB_NONE; i++) {
		if (p->groups & tab[i].group)
			write_link(p, tab[i].path, i == current,
				   say(p, tab[i].french, tab[i].english));
	}
	html_write(p, "</nav>\n");
}

void page_begin(const struct page *p, const char *title, enum page_tab current)
{
	html_write(p, "<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
		   "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		   "<title>", say(p, "fr", "en"));
	html_text(p, title);
	html_write(p, " – ");
	html_text(p, p->site);
	html_write(p, "</title>\n<link rel=\"icon\" href=\"%slogo.svg\">\n"
		   "<link rel=\"stylesheet\" href=\"%sstyle.css\">\n</head>\n"
		   "<body class=\"site\">\n"
		   "<a class=\"skip\" href=\"#main\">%s</a>\n<header>\n", p->root, p->root,
		   say(p, "Aller au contenu", "Skip to the content"));
	write_header(p, current);
	html_write(p, "</header>\n<main id=\"main\">\n");
}

static void write_footer(const struct page *p)
{
	char text[80];
	html_write(p, "<p>%s</p>\n", say(p, "Ces pages ne déposent aucun cookie et n'appellent aucun autre site.",
					 "These pages set no cookies and contact no other site."));
	snprintf(text, sizeof text, "%s %s", say(p, "Accessibilité" NO_BREAK ":", "Accessibility:"),
		 page_conformity(p));
	write_link(p, "accessibility", false, text);
	write_link(p, "legal", false, say(p, "Mentions légales et contact", "Legal notice and contact"));
}

void page_end(const struct page *p, const char *arguments)
{
	const char *other = say(p, "en", "fr");
	html_write(p, "</main>\n<footer>\n");
	write_footer(p);
	html_write(p, "<a lang=\"%s\" hreflang=\"%s\" href=\"?", other, other);
	html_text(p, arguments);
	html_write(p, "lang=%s\">%s</a>\n</footer>\n</body>\n</html>\n", other,
		   say(p, "English", "Français"));
}

void page_frame(const struct page *p, bool at_end)
{
	struct page in = *p;
	for (unsigned i = 0; i < 2; i++) {
		in.french = i == 0;
		in.lang = say(&in, "fr", "en");
		html_write(&in, "<div class=\"frame\" lang=\"%s\">\n", in.lang);
		if (at_end)
			write_footer(&in);
		else
			write_header(&in, TAB_VERIFY);
		html_write(&in, "</div>\n");
	}
}

/* --- components --- */

void html_hero(const struct page *p, const char *title, const char *sentence)
{
	html_write(p, "<div class=\"hero\"><div><h1>%s</h1>\n<p>%s</p></div></div>\n", title,
		   sentence);
}

void html_card(const struct page *p, const char *title)
{
	html_write(p, "<section class=\"card\">\n<header><h2>%s</h2></header>\n", title);
}

void html_hatch(const struct page *p)
{
	html_write(p, "<svg class=\"unseen\" aria-hidden=\"true\">"
		   "<pattern id=\"hatch\" width=\"6\" "
		   "height=\"6\" patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate(45)\">"
		   "<path d=\"M3 0v6\"/></pattern></svg>\n");
}

void html_legend_item(const struct page *p, const char *color, const char *text)
{
	html_write(
		p,
		"<li><svg width=\"14\" height=\"14\" aria-hidden=\"true\"><rect class=\"%s\" %s/>"
		"</svg>%s</li>\n",
		color,
		strcmp(color, "past") ? "x=\".5\" y=\".5\" width=\"13\" height=\"13\" rx=\"3\""
				      : "y=\"6\" width=\"14\" height=\"2\"",
		text);
}
