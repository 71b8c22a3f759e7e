/* The sentences that nodes send, and their arguments. */
#include "daemon/core/heard.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/template.h"

/* `sent` is the wording that released nodes recognise: it never changes. `shown` repeats the
 * message in the code that raises the error. Both have the same arguments: %s, %u or %d. */
static const struct {
	const char *sent, *shown;
} known[] = {
	/* why a connection is closed */
	{ "link: \"%s\" has been revoked by the authority of %s: ask it why",
	  FAULT_WORDS("\"%s\" has been revoked by the authority of %s. Ask the authority for the "
		      "reason") },
	{ "link: this link key is not in the member log of %s: ask its authority to be admitted",
	  FAULT_WORDS("the link key of the connecting node is not in the member log of %s. Ask the "
		      "authority to admit that node") },
	{ "link: this node has %u links, at most %d are taken: dial another hub",
	  FAULT_WORDS("the node that was called already has %u connections, and accepts at most "
		      "%d. Connect to another hub") },
	{ "link: more than %d links of one member: the oldest one is closed",
	  FAULT_WORDS("one member has more than %d connections, so its oldest connection was "
		      "closed") },
	{ "greeting: the other side is \"%s\" too: this node dials itself, or runs twice; stop one",
	  FAULT_WORDS("both ends of the connection are named \"%s\": a node connects to itself, or "
		      "runs twice. Correct the setting peers, or stop one copy") },
	{ "greeting: the name is \"%s\", but the link key is that of \"%s\": check the settings of "
	  "that node",
	  FAULT_WORDS("a node introduced itself as \"%s\" but uses the link key of \"%s\". Check "
		      "the settings of that node") },
	{ "greeting: the link key is not that of \"%s\": check the key files of that node",
	  FAULT_WORDS("a node introduced itself as \"%s\" without that member's link key. Check "
		      "the key files of that node") },
	{ "greeting: network \"%s\", this node is of \"%s\": check the settings",
	  FAULT_WORDS("the two nodes belong to different networks, \"%s\" and \"%s\". Check their "
		      "settings") },
	{ "greeting: gossip version %u, this node speaks %d: update the older one",
	  FAULT_WORDS("the two nodes use different protocol versions, %u and %d. Update the older "
		      "node") },
	/* why a workshop is not admitted, or not yet */
	{ "the authority's key is being replaced: until then nobody is admitted",
	  FAULT_WORDS("the authority's key is being replaced, and no member can be admitted until "
		      "that is done") },
	{ "the authority's node is in quarantine: its operator has to look at trac recover",
	  FAULT_WORDS("the authority's node is in quarantine. Its administrator must run trac "
		      "recover") },
	{ "hub \"%s\" has had %d workshops admitted within 24 hours, the most it can by itself: it "
	  "is asked again later; the authority's operator can admit more by their requests",
	  FAULT_WORDS("hub \"%s\" has reached its limit of %d admissions in 24 hours. The hub will "
		      "retry later, or the authority's administrator can admit the workshop from "
		      "its request") },
	{ "there is a member \"%s\" already: choose another name (member in tracd.conf), or, if it "
	  "is that member set up anew, bring its keys back with trac restore",
	  FAULT_WORDS("there is already a member named \"%s\". Choose another name (member in "
		      "tracd.conf). If you are reinstalling that member, restore its keys with "
		      "trac restore") },
	{ "hub \"%s\" asks to admit \"%s\" of commune %s, which is in no region that was delegated "
	  "to it: ask the authority",
	  FAULT_WORDS("hub \"%s\" cannot admit \"%s\": commune %s is outside the regions delegated "
		      "to that hub. Send the request to the authority") },
};

/* Whether text is this template, filled in. Each argument ends where the next words of the template
 * begin. Writes the parts: `reworded`, followed by those arguments. */
static bool take_apart(const char *template, const char *reworded, const char *text,
		       char parts[FAULT_PARTS_MAX])
{
	size_t used = (size_t)snprintf(parts, FAULT_PARTS_MAX, "%s", reworded);
	for (;;) {
		const size_t same = strcspn(template, "%");
		char next[FAULT_TEXT_MAX];

		if (strncmp(text, template, same) != 0)
			return false;
		text += same;
		template += same;
		if (*template == '\0')
			return *text == '\0';
		template += strlen("%s");
		snprintf(next, sizeof next, "%.*s", (int)strcspn(template, "%"), template);
		const char *end = *next ? strstr(text, next) : text + strlen(text);
		if (!end || used + (size_t)(end - text) + 2 > FAULT_PARTS_MAX)
			return false;
		used += (size_t)snprintf(parts + used, FAULT_PARTS_MAX - used, "%c%.*s",
					 TEMPLATE_ARGUMENT, (int)(end - text), text);
		text = end;
	}
}

static const char *untranslated(const char *text, const char *field)
{
	(void)field;
	return text;
}

int heard_fault(struct fault *f, unsigned code, const char *text)
{
	char parts[FAULT_PARTS_MAX], shown[FAULT_TEXT_MAX];
	for (unsigned i = 0; i < sizeof known / sizeof *known; i++) {
		if (!take_apart(known[i].sent, known[i].shown, text, parts))
			continue;
		template_fill(parts, untranslated, ": ", shown, sizeof shown);
		return fault_take(f, code, shown, parts);
	}
	return fault_copy(f, code, text);
}

void heard_text_to_send(const struct fault *f, char out[FAULT_TEXT_MAX])
{
	char parts[FAULT_PARTS_MAX];
	snprintf(out, FAULT_TEXT_MAX, "%s", f->text);
	for (unsigned i = 0; i < sizeof known / sizeof *known; i++) {
		if (take_apart(known[i].shown, known[i].sent, f->text, parts))
			template_fill(parts, untranslated, ": ", out, FAULT_TEXT_MAX);
	}
}
