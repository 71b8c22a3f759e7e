/* Tests of the reasons that nodes send to each other. */
#include "proto/wire/reason.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static void expect_on_wire(enum reason reason, const struct fault *f, const char *released)
{
	char sent[FAULT_TEXT_MAX];
	struct fault received;
	reason_encode(f, sent);
	assert_string_equal(sent, released);
	assert_int_equal(reason_decode(&received, f->code, released), reason);
	assert_string_equal(received.text, f->text);
	assert_string_equal(received.parts, f->parts);
}

/* The expected sentences are those that version 1.3.0 sends and recognises. */
static void reasons_for_closing_keep_their_wording(void **state)
{
	struct fault f;
	(void)state;
	reason_set(&f, CLOSE_REVOKED, "lac", "val");
	expect_on_wire(CLOSE_REVOKED, &f,
		       "link: \"lac\" has been revoked by the authority of val: ask it why");
	reason_set(&f, CLOSE_UNKNOWN_KEY, "lac");
	expect_on_wire(
		CLOSE_UNKNOWN_KEY, &f,
		"link: this link key is not in the member log of lac: ask its authority to be "
		"admitted");
	reason_set(&f, CLOSE_NODE_FULL, 7, 8);
	expect_on_wire(CLOSE_NODE_FULL, &f,
		       "link: this node has 7 links, at most 8 are taken: dial another hub");
	reason_set(&f, CLOSE_MEMBER_FULL, 7);
	expect_on_wire(CLOSE_MEMBER_FULL, &f,
		       "link: more than 7 links of one member: the oldest one is closed");
	reason_set(&f, CLOSE_SAME_NAME, "lac");
	expect_on_wire(
		CLOSE_SAME_NAME, &f,
		"greeting: the other side is \"lac\" too: this node dials itself, or runs twice; "
		"stop one");
	reason_set(&f, CLOSE_WRONG_NAME, "lac", "val");
	expect_on_wire(
		CLOSE_WRONG_NAME, &f,
		"greeting: the name is \"lac\", but the link key is that of \"val\": check the "
		"settings of that node");
	reason_set(&f, CLOSE_WRONG_KEY, "lac");
	expect_on_wire(
		CLOSE_WRONG_KEY, &f,
		"greeting: the link key is not that of \"lac\": check the key files of that node");
	reason_set(&f, CLOSE_OTHER_NETWORK, "lac", "val");
	expect_on_wire(CLOSE_OTHER_NETWORK, &f,
		       "greeting: network \"lac\", this node is of \"val\": check the settings");
	reason_set(&f, CLOSE_OTHER_VERSION, 7, 8);
	expect_on_wire(CLOSE_OTHER_VERSION, &f,
		       "greeting: gossip version 7, this node speaks 8: update the older one");
	reason_set(&f, CLOSE_MTU, "lac", "val", "67482");
	expect_on_wire(
		CLOSE_MTU, &f,
		"connection to lac: packets over 1,400 bytes seem to be lost between val and "
		"67482 (an MTU problem). On both machines, run sysctl -w "
		"net.ipv4.tcp_mtu_probing=1, or set a smaller MTU");
}

static void refusals_keep_their_wording(void **state)
{
	struct fault f;
	(void)state;
	reason_set(&f, REFUSAL_SUCCESSION);
	expect_on_wire(REFUSAL_SUCCESSION, &f,
		       "the authority's key is being replaced: until then nobody is admitted");
	reason_set(&f, REFUSAL_QUARANTINE);
	expect_on_wire(
		REFUSAL_QUARANTINE, &f,
		"the authority's node is in quarantine: its operator has to look at trac recover");
	reason_set(&f, REFUSAL_HUB_LIMIT, "lac", 8);
	expect_on_wire(
		REFUSAL_HUB_LIMIT, &f,
		"hub \"lac\" has had 8 workshops admitted within 24 hours, the most it can by "
		"itself: it is asked again later; the authority's operator can admit more by "
		"their requests");
	reason_set(&f, REFUSAL_NAME_TAKEN, "lac");
	expect_on_wire(
		REFUSAL_NAME_TAKEN, &f,
		"there is a member \"lac\" already: choose another name (member in tracd.conf), "
		"or, if it is that member set up anew, bring its keys back with trac restore");
	reason_set(&f, REFUSAL_REGION, "lac", "val", "67482");
	expect_on_wire(
		REFUSAL_REGION, &f,
		"hub \"lac\" asks to admit \"val\" of commune 67482, which is in no region that "
		"was delegated to it: ask the authority");
}

static const char *in_french(const char *text, const char *field)
{
	(void)field;
	return strstr(text, "\"%s\" has been revoked") == text ? "%2$s a exclu %1$s" : text;
}

static void a_known_sentence_is_translated(void **state)
{
	char out[FAULT_TEXT_MAX];
	struct fault f;
	(void)state;
	reason_decode(&f, FAULT_REFUSED,
		      "link: \"b\" has been revoked by the authority of x: ask it why");
	fault_translate(&f, in_french, ": ", out);
	assert_string_equal(out, "x a exclu b");
}

static void any_other_text_stays_as_it_is(void **state)
{
	static const char *const text[] = {
		"",
		"link",
		"100 % of it",
		"link: \"b\" has been revoked by the authority of x",
		"link: \"b\" has been revoked by the authority of x: ask it why not",
		"there is a member \"",
		"link: this node has 3 links, at most",
	};
	char out[FAULT_TEXT_MAX];
	struct fault f;
	(void)state;
	for (size_t i = 0; i < sizeof text / sizeof *text; i++) {
		assert_int_equal(reason_decode(&f, FAULT_REFUSED, text[i]), REASON_OTHER);
		fault_translate(&f, in_french, ": ", out);
		assert_string_equal(out, text[i]);
		reason_encode(&f, out);
		assert_string_equal(out, text[i]);
	}
	reason_set(&f, CLOSE_REVOKED, "b", "x");
	fault_prefix(&f, "c closed the connection");
	reason_encode(&f, out);
	assert_string_equal(out, f.text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reasons_for_closing_keep_their_wording),
		cmocka_unit_test(refusals_keep_their_wording),
		cmocka_unit_test(a_known_sentence_is_translated),
		cmocka_unit_test(any_other_text_stays_as_it_is),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
