/* Puts the authority's key and the ways to other pages into the page. */
#include "daemon/pages/verify_page.h"

#include <assert.h>
#include <string.h>

/* The page without a key, which verify/verify.mk makes. */
static const unsigned char html[] = {
#embed "verify.html"
};

/* Writes the page from *at up to the end of a mark, and moves *at behind it. */
static void write_up_to(const unsigned char **at, const char *mark, struct buffer *out)
{
	const unsigned char *end = html + sizeof html;
	const unsigned char *found = memmem(*at, (size_t)(end - *at), mark, strlen(mark));

	assert(found);
	found += strlen(mark);
	write_bytes(out, *at, (size_t)(found - *at));
	*at = found;
}

void pages_verify_write(const struct page *p, const char *vkey)
{
	const unsigned char *at = html;

	/* a key is made of letters, digits and "+/=.-", which mean nothing in HTML */
	assert(!strpbrk(vkey, "\"<>&"));
	write_up_to(&at, "<meta name=\"authority\" content=\"", p->out);
	write_bytes(p->out, vkey, strlen(vkey));
	write_up_to(&at, "<!-- ways -->\n", p->out);
	page_frame(p, false);
	write_up_to(&at, "<!-- ends -->\n", p->out);
	page_frame(p, true);
	write_bytes(p->out, at, (size_t)(html + sizeof html - at));
}
