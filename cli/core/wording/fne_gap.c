/* The advice on hand-overs that an unstated detail keeps out of the FNE indicator. */
#include "cli/core/wording/fne_gap.h"

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/base/shell.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"

#define LABELS_SIZE 256

const struct fne_gap_text fne_gap_texts[] = {
	{ FNE_GAP_PUBLIC, "public", "SITUATION", N_("the household's situation") },
	{ FNE_GAP_TYPE, "device_type", "TYPE", N_("the device's type") },
	{ FNE_GAP_MODE, "mode", "MODE", N_("the mode of the hand-over") },
	{ 0 },
};

void fne_gap_write_labels(unsigned gaps, struct buffer *out)
{
	for (const struct fne_gap_text *t = fne_gap_texts; t->gap; t++) {
		if (!(gaps & t->gap))
			continue;
		gaps &= ~(unsigned)t->gap;
		write_format(out, "%s%s", _(t->label), gaps ? _(" and ") : "");
	}
}

void fne_gap_write_commands(unsigned gaps, const char *device, const char *reference,
			    struct buffer *out)
{
	for (const struct fne_gap_text *t = fne_gap_texts; t->gap; t++) {
		const char *target = t->gap == FNE_GAP_TYPE ? device : reference;
		const char *field = t->gap == FNE_GAP_TYPE ? "type" : t->field;
		if (gaps & t->gap && target && *target)
			write_format(out, "  %s\n",
				     shell_command("trac edit %s %s=%s", target, field,
						   t->placeholder)
					     .text);
	}
}

static int read_word(const struct fields *event, const char *name,
		     const ProtobufCEnumDescriptor *words)
{
	const char *text = fields_value(event, name);
	const int value = text ? word_value(words, text) : 0;
	return value > 0 ? value : 0;
}

static bool is_yes(const struct fields *event, const char *name)
{
	const char *text = fields_value(event, name);
	struct fault ignored;
	bool yes = false;
	return text && value_yes(name, text, &yes, &ignored) == 0 && yes;
}

void fne_gap_advise(const struct fields *hand_over, Trac__DeviceType type, const char *device,
		    const char *reference, struct buffer *out)
{
	Trac__MadeAvailable body = TRAC__MADE_AVAILABLE__INIT;
	struct buffer labels = { .max = LABELS_SIZE };
	body.recipient_type = read_word(hand_over, "recipient_type",
					&trac__recipient_type__descriptor);
	body.mode = read_word(hand_over, "mode", &trac__mode__descriptor);
	body.public_ = read_word(hand_over, "public", &trac__public__descriptor);
	body.to_owner = is_yes(hand_over, "to_owner");
	body.exchange = is_yes(hand_over, "exchange");
	const unsigned gaps = hand_over_fne_gaps(&body, type);
	if (!gaps)
		return;
	fne_gap_write_labels(gaps, &labels);
	if (reference && *reference) {
		write_format(out, _("It does not count in the FNE indicator until you state %s:\n"),
			     text_end(&labels));
		fne_gap_write_commands(gaps, device, reference, out);
	} else {
		write_format(out, _("It would not count in the FNE indicator without %s.\n"),
			     text_end(&labels));
	}
	buffer_clear(&labels);
}
