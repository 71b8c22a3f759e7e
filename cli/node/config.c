/* trac config: reads and changes the settings in tracd.conf. */
#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/node/communes.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/conf_file.h"
#include "cli/node/reload.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/wrap.h"
#include "proto/base/near.h"
#include "proto/base/shell.h"
#include "proto/wire/unpack.h"
#include "store/home/address.h"
#include "store/home/settings_table.h"

static const struct setting *find_setting(const char *name, struct fault *f)
{
	const struct setting *t = setting_find(name);
	struct near meant = near_to(name);
	if (t)
		return t;
	for (unsigned i = 0; i < settings_count; i++)
		near_try(&meant, settings_table[i].name);
	if (meant.best)
		fault_set(f, FAULT_USAGE, "there is no setting \"%.40s\": did you mean %s?", name,
			  meant.best);
	else
		fault_set(
			f, FAULT_USAGE,
			"there is no setting \"%.40s\". To list the settings, run trac config list",
			name);
	return NULL;
}

/* --- reading --- */

static json_t *value_json(const struct setting *t, const struct settings *s)
{
	char value[SETTING_VALUE_SIZE];
	json_t *list = setting_is_list(t) ? json_array() : NULL;
	for (unsigned i = 0; setting_format(t, s, i, value); i++) {
		if (!list)
			return json_path(value);
		json_array_append_new(list, json_path(value));
	}
	return list;
}

static int run_get(struct context *c, const struct arguments *a, struct fault *f)
{
	char value[SETTING_VALUE_SIZE];
	struct settings s;
	const struct setting *t = find_setting(a->operand[0], f);
	if (!t || home_check(c->home, f) < 0 || settings_read(&s, c->home, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", t->name, value_json(t, &s)), f);
	for (unsigned i = 0; setting_format(t, &s, i, value); i++)
		fprintf(c->out, "%s\n", value);
	return 0;
}

static int run_list(struct context *c, const struct arguments *a, struct fault *f)
{
	struct settings s;
	struct buffer line;
	(void)a;
	if (home_check(c->home, f) < 0 || settings_read(&s, c->home, f) < 0)
		return -1;
	json_t *all = c->json ? json_object() : NULL;
	buffer_init(&line, CONF_BYTES_MAX);
	for (const struct setting *t = settings_table; t < settings_table + settings_count; t++) {
		buffer_reset(&line);
		conf_write_setting(&line, t, &s);
		if (c->json)
			json_object_set_new(all, t->name, value_json(t, &s));
		else
			fprintf(c->out, "%s\n", text_end(&line));
	}
	buffer_clear(&line);
	return c->json ? json_print(c->out, all, f) : 0;
}

/* --- changing --- */

/* These settings must agree with the member log or with the store. */
static int check_changeable(const struct setting *t, struct fault *f)
{
	if (!strcmp(t->name, "scope"))
		return fault_set(f, FAULT_USAGE, "to change the setting scope, run trac scope");
	if (!strcmp(t->name, "member") || !strcmp(t->name, "role"))
		return fault_set(
			f, FAULT_USAGE,
			"the setting %s belongs to this node's identity, and cannot be "
			"changed. To get another identity, create a new node with trac init",
			t->name);
	return 0;
}

static int take_values(const struct setting *t, const struct arguments *a, struct settings *s,
		       struct fault *f)
{
	if (!setting_is_list(t) && a->count > 2)
		return fault_set(f, FAULT_USAGE,
				 "the setting %s has one value. Put quotes around a value that "
				 "contains spaces",
				 t->name);
	for (int i = 1; i < a->count; i++) {
		const char *value = a->operand[i];
		if (setting_is_list(t) && !*value)
			continue;
		if (!strcmp(t->name, "commune") && commune_check(value, f) < 0)
			return -1;
		if (!setting_take(t, s, value))
			return fault_set(f, FAULT_CONFIG, "%s cannot be \"%.80s\". Expected: %s",
					 t->name, value, t->accepted);
	}
	return 0;
}

/* A file that is already invalid accepts any valid line, so that it can be repaired. */
static int write_setting(const char *home, const struct setting *t, const struct settings *changed,
			 struct fault *f)
{
	struct settings s;
	struct buffer line;
	buffer_init(&line, CONF_BYTES_MAX);
	conf_write_setting(&line, t, changed);
	const bool was_valid = settings_load(&s, home, f) == 0;
	int rc = was_valid ? conf_check_line(home, text_end(&line), t->name, f) : 0;
	if (rc < 0)
		fault_prefix(f, "nothing was changed");
	else
		rc = conf_add(home, text_end(&line), t->name, f);
	buffer_clear(&line);
	if (rc == 0 && settings_load(&s, home, f) < 0)
		return fault_prefix(f, "%s was changed, but another setting is invalid", t->name);
	return rc;
}

static int reload(struct context *c, const struct setting *t, struct fault *f)
{
	struct client client;
	const bool is_running = client_open(&client, c->home, f) == 0;
	client_close(&client);
	Trac__Reply *r = NULL;
	if (is_running)
		r = client_ask_plain(c->home, TRAC__REQUEST__BODY_RELOAD, TRAC__REPLY__BODY_DONE,
				     f);
	if (!r && (is_running || f->code != FAULT_UNAVAILABLE))
		return fault_prefix(f, "%s was changed, but tracd has not reloaded it", t->name);
	int rc = 0;
	if (c->json)
		rc = json_print(c->out,
				json_pack("{s:s, s:b, s:o}", "changed", t->name, "reloaded",
					  is_running, "late", json_text(r ? r->late : NULL)),
				f);
	else if (!c->quiet)
		wrap_format(c->out,
			    r ? _("%s was changed, and tracd has reloaded its settings.\n")
			      : _("%s was changed. tracd is not running, and will read it when it "
				  "starts.\n"),
			    t->name);
	if (r && r->late && !c->json && !c->quiet)
		reload_print_late(c, r->late);
	unpack_free(r);
	return rc;
}

/* A node that was created with a loopback address listens only there. */
static void warn_unreachable(const struct context *c)
{
	char trac[COMMAND_MAX], listen[ADDRESS_MAX + 1];
	struct settings s;
	struct fault ignored; /* The settings have just been checked. */
	if (settings_read(&s, c->home, &ignored) < 0 || !*s.address
	    || address_is_loopback(s.address) || !address_is_loopback(s.listen))
		return;
	address_derive_listen(s.address, listen);
	wrap_format(c->err,
		    _("warning: this node accepts connections only from this machine. To accept "
		      "others, run: %s%s\n"),
		    home_trac_command(c->home, trac),
		    shell_command("config set listen %s", listen + strlen(ADDRESS_SCHEME)).text);
}

static int run_set(struct context *c, const struct arguments *a, struct fault *f)
{
	struct settings changed = { 0 };
	const struct setting *t = find_setting(a->operand[0], f);
	if (!t || check_changeable(t, f) < 0 || take_values(t, a, &changed, f) < 0
	    || home_check(c->home, f) < 0)
		return -1;
	if (access(c->home, W_OK) < 0 && geteuid() != 0)
		return fault_set(
			f, FAULT_REFUSED,
			"you may not change the settings in %.200s. Run this command with sudo",
			c->home);
	if (write_setting(c->home, t, &changed, f) < 0)
		return -1;
	if (!strcmp(t->name, "address"))
		warn_unreachable(c);
	return reload(c, t, f);
}

static void complete_name(const struct completion *request)
{
	for (unsigned i = 0; !request->before->count && i < settings_count; i++)
		complete_offer(request, settings_table[i].name);
}

static void complete_value(const struct completion *request)
{
	const struct arguments *a = request->before;
	const struct setting *t = a->count == 1 ? setting_find(a->operand[0]) : NULL;
	complete_name(request);
	for (unsigned i = 0; t && t->choice && t->choice[i]; i++)
		complete_offer(request, t->choice[i]);
}

const struct verb verb_config_list = {
	.name = "config list",
	.operands = "",
	.summary = N_("list the settings of this node"),
	.manual = N_("Prints every setting in the syntax of tracd.conf, including those that have\n"
		     "their default value. tracd.conf(5) describes them.\n\n"
		     "Example:\n"
		     "  trac config list"),
	.json = "{NAME: string or [string], ...}",
	.run = run_list,
};

const struct verb verb_config_get = {
	.name = "config get",
	.operands = "NAME",
	.summary = N_("print one setting"),
	.manual = N_("Prints the value without quotes. A list has one value on each line.\n\n"
		     "Example:\n"
		     "  trac config get public_url"),
	.json = "{NAME: string or [string]}",
	.least = 1,
	.most = 1,
	.run = run_get,
	.complete = complete_name,
};

const struct verb verb_config_set = {
	.name = "config set",
	.operands = "NAME VALUE...",
	.summary = N_("change one setting, and make tracd reload it"),
	.manual = N_(
		"Validates the value, writes it to tracd.conf, and keeps the rest of that file.\n"
		"A list, such as peers, takes several values, which replace the present ones.\n"
		"To clear a setting, give \"\" as its value.\n\n"
		"Example:\n"
		"  sudo trac config set contact \"contact@example.org\""),
	.json = "{\"changed\": NAME, \"reloaded\": bool, \"late\": string or null}",
	.least = 2,
	.most = OPERANDS_ANY,
	.run = run_set,
	.complete = complete_value,
};
