/*
 * Remembers what was answered about a list, under the hash of its titles. A register whose titles
 * have changed is recognised by its other titles and by a sample of its devices.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/register.h"
#include "proto/redaction/name.h"

/* Under this key, SAVED_READING has the latest registers as [{"key", "titles", "devices"}]. The
 * titles and the devices are hashes. */
#define REGISTERS "registers"
#define REGISTERS_MAX 100
#define DEVICES_MAX 32
/* The reading of a register begins with this comment, its id, and perhaps RELEASED. */
#define ID_MARK "# list "
#define RELEASED " released"
/* A released version stored no sample. Its list may have gained this many adjacent columns. */
#define ADDED_MAX 3

/* A dry run also works without a node, and a failure only repeats the questions. */
static bool recall(struct private_db *db, const char *topic, const char *key, struct buffer *out)
{
	out->used = 0;
	return db && saved_answers_get(db, topic, key, out, &(struct fault){ 0 }) == 0 && out->used;
}

const char *memory_hash_key(const char *key, char hex[2 * HASH_SIZE + 1])
{
	struct hash h;
	hash_bytes(key, strlen(key), &h);
	hex_write(hex, h.b, HASH_SIZE / 2);
	return hex;
}

const char *memory_make_value_key(const struct list_plan *plan, const char *title,
				  const char *value, char hex[2 * HASH_SIZE + 1])
{
	char normal[TEXT_MAX + 1], whole[FIELD_NAME_SIZE + NAME_FOLDED_SIZE + 2 * TEXT_MAX];
	spelling_normalise(title, normal, sizeof normal);
	snprintf(whole, sizeof whole, "%s %s %s", plan->identity.id, normal, value);
	return memory_hash_key(whole, hex);
}

int memory_recall_fields(const struct list_plan *plan, struct map *out, struct fault *f)
{
	char key[17];
	struct buffer text = { .max = MAP_BYTES_MAX + 1 };
	int rc = answer_recall(plan->request->home, SAVED_MAP, list_hash_titles(&plan->list, key),
			       &text, f);
	if (rc == 0 && text.used)
		rc = map_parse(out, &text, PRIVATE_PATH, f);
	buffer_clear(&text);
	return rc;
}

/* --- recognising a register --- */

/* Hashes a title or an identifier, apart from case, accents and punctuation. */
static uint32_t hash_letters(const char *text)
{
	uint32_t hash = UINT32_C(2166136261);
	for (char c; (c = title_next_letter(&text));)
		hash = (hash ^ (uint8_t)c) * UINT32_C(16777619);
	return hash;
}

static json_t *read_registers(const char *home)
{
	struct buffer text = { .max = SIZE_MAX };
	answer_recall(home, SAVED_READING, REGISTERS, &text, &(struct fault){ 0 });
	json_t *all = json_loads(text_end(&text), 0, NULL);
	buffer_clear(&text);
	return all ? all : json_array();
}

static json_t *hash_each_title(const struct list *l)
{
	json_t *all = json_array();
	for (const struct column *c = l->column; c < l->column + l->columns; c++)
		json_array_append_new(all, json_integer(hash_letters(c->title)));
	return all;
}

static unsigned count_hash(const json_t *hashes, json_int_t wanted)
{
	unsigned count = 0;
	for (size_t k = 0; k < json_array_size(hashes); k++)
		count += json_integer_value(json_array_get(hashes, k)) == wanted;
	return count;
}

static bool has_half(const json_t *hashes, const json_t *wanted)
{
	size_t found = 0;
	for (size_t k = 0; k < json_array_size(wanted); k++)
		found += count_hash(hashes, json_integer_value(json_array_get(wanted, k))) > 0;
	return found && 2 * found >= json_array_size(wanted);
}

/* Returns those devices of the registers that some cell of the list names. */
static json_t *find_devices(struct list *l, const json_t *registers)
{
	json_t *found = json_array();
	struct hashtable wanted = { 0 }, seen = { 0 };
	struct fault f = { 0 };
	for (size_t k = 0; k < json_array_size(registers); k++) {
		const json_t *devices = json_object_get(json_array_get(registers, k), "devices");
		for (size_t i = 0; i < json_array_size(devices); i++)
			hashtable_add(&wanted,
				      (uint64_t)json_integer_value(json_array_get(devices, i)));
	}
	int got = list_again(l, &f) < 0 ? 0 : 1;
	while (l->rows < REGISTER_ROWS_MAX && (got > 0 || (got < 0 && f.code == FAULT_INPUT))) {
		got = list_skip(l, &f);
		for (unsigned i = 0; got > 0 && i < l->columns; i++) {
			const uint32_t hash = hash_letters(list_text(l, i));
			if (hashtable_find(&wanted, hash) != HASHTABLE_END
			    && hashtable_find(&seen, hash) == HASHTABLE_END) {
				hashtable_add(&seen, hash);
				json_array_append_new(found, json_integer(hash));
			}
		}
	}
	hashtable_clear(&wanted);
	hashtable_clear(&seen);
	return found;
}

/* Returns the latest register that has these titles, or half of them and half of the devices. Sets
 * *has_read if the rows of the list were read. */
static const json_t *find_register(struct list *l, const json_t *registers, const char *key,
				   const json_t *titles, bool *has_read)
{
	json_t *devices = NULL;
	const json_t *one;
	for (size_t k = 0; (one = json_array_get(registers, k)); k++) {
		if (!strcmp(text_in(one, "key"), key))
			break;
		if (!has_half(titles, json_object_get(one, "titles")))
			continue;
		devices = devices ? devices : find_devices(l, registers);
		if (has_half(devices, json_object_get(one, "devices")))
			break;
	}
	*has_read = devices != NULL;
	json_decref(devices);
	return one;
}

/* Writes what list_hash_titles() gave before the list gained `count` columns at `first`. */
static void hash_former_titles(const struct list *l, unsigned first, unsigned count, char key[17])
{
	struct buffer titles = { .max = (size_t)CSV_ROW_MAX * 2 };
	struct hash h;
	for (unsigned i = 0; i < l->columns; i++) {
		if (i < first || i >= first + count)
			write_bytes(&titles, l->column[i].title, strlen(l->column[i].title) + 1);
	}
	hash_bytes(titles.data, titles.used, &h);
	buffer_clear(&titles);
	hex_write(key, h.b, 8);
}

/* Returns true if a released version imported the list as a register. Reads its reading, if any. */
static bool find_released(struct private_db *db, const struct list *l, struct buffer *text)
{
	char key[17];
	bool is_found = false;
	for (unsigned count = 0; count <= ADDED_MAX; count++) {
		for (unsigned first = 0; first + count <= (count ? l->columns : 0); first++) {
			struct buffer rows = { .max = SIZE_MAX };
			hash_former_titles(l, first, count, key);
			const bool is_register = recall(db, SAVED_REGISTER, key, &rows);
			buffer_clear(&rows);
			/* Version 1.3.0 stored no reading, and 1.4.0 one without a comment. */
			if (is_register && !recall(db, SAVED_READING, key, text))
				is_found = true;
			else if (is_register && *text->data != '#')
				return true;
		}
	}
	text->used = 0;
	return is_found;
}

/* Sets the identity of the list, and reads its stored reading. */
static void identify(struct list_plan *plan, const char *key, struct buffer *text)
{
	struct list_identity *self = &plan->identity;
	struct private_db *db = private_open(plan->request->home, PRIVATE_READ,
					     &(struct fault){ 0 });
	char line[64] = "";
	if (recall(db, SAVED_READING, key, text))
		snprintf(line, sizeof line, "%.*s", (int)text->used, (const char *)text->data);
	if (sscanf(line, ID_MARK "%16[0-9a-f]", self->id) == 1) {
		self->is_released = strstr(line, RELEASED "\n") != NULL;
	} else {
		list_hash_titles(&plan->list, self->id);
		self->is_released = find_released(db, &plan->list, text);
		if (!self->is_released)
			recall(db, SAVED_READING, key, text);
	}
	private_close(db);
}

/* --- recalling --- */

/* The line for "Date #2" may be about another column if the list has gained or lost a "Date". */
static bool has_moved(const char *name, const json_t *titles, const json_t *former)
{
	char title[TEXT_MAX + 1];
	const char *number = strstr(name, " #");
	snprintf(title, sizeof title, "%.*s", number ? (int)(number - name) : TEXT_MAX, name);
	const unsigned now = count_hash(titles, hash_letters(title)),
		       before = count_hash(former, hash_letters(title));
	return now && before && now != before;
}

/* A script imports a list of events as it did before, unless it repeats its mapping. */
static int add_reading(struct list_plan *plan, struct map *before, struct fault *f)
{
	const char *kind = fields_value(&plan->map.fixed, "kind");
	const bool was_register = fields_value(&before->fixed, "kind") != NULL;
	if (was_register ? kind && strcmp(kind, KIND_REGISTER) != 0 : !plan->request->is_attended)
		return 0;
	plan->reading.is_remembered = true;
	return map_complete(&plan->map, before, f) < 0 ? -1 : before->column.count || was_register;
}

int memory_recall_reading(struct list_plan *plan, struct fault *f)
{
	struct list *l = &plan->list;
	struct buffer text = { .max = MAP_BYTES_MAX + 1 };
	struct map before = { 0 };
	char key[17];
	bool has_read = false;
	json_t *registers = read_registers(plan->request->home), *titles = hash_each_title(l);
	list_hash_titles(l, key);
	const json_t *former = find_register(l, registers, key, titles, &has_read);
	identify(plan, former ? text_in(former, "key") : key, &text);
	const bool is_stored =
		text.used && map_parse(&before, &text, PRIVATE_PATH, &(struct fault){ 0 }) == 0;
	for (unsigned i = before.column.count; i-- > 0;) {
		const struct field *line = &before.column.at[i];
		if (has_moved(line->name, titles, json_object_get(former, "titles")))
			fields_drop_at(&before.column, i);
	}
	const int rc = is_stored ? add_reading(plan, &before, f) : 0;
	json_decref(registers);
	json_decref(titles);
	buffer_clear(&text);
	map_clear(&before);
	return rc ? rc : has_read;
}

/* --- the choice of sheets --- */

#define SHEET_KEY_SIZE 32

static const char *make_sheet_key(const struct list_plan *plan, char key[SHEET_KEY_SIZE])
{
	snprintf(key, SHEET_KEY_SIZE, "sheet %s", plan->identity.id);
	return key;
}

/* The choice of a single sheet holds only while the workbook has the same sheets. */
static const char *hash_sheet(const struct list *l, const char *choice, char hex[2 * HASH_SIZE + 1])
{
	struct buffer text = { .max = SIZE_MAX };
	write_format(&text, "%s", choice);
	for (unsigned i = 0; strcmp(choice, ALL_SHEETS) != 0 && i < l->source.sheets; i++)
		write_format(&text, "\n%s", l->source.sheet[i].name);
	memory_hash_key(text_end(&text), hex);
	buffer_clear(&text);
	return hex;
}

bool memory_has_sheet(struct list_plan *plan, const char *choice)
{
	struct list *l = &plan->list;
	struct buffer text = { .max = MAP_BYTES_MAX + 1 };
	char own[17], key[SHEET_KEY_SIZE], hex[2 * HASH_SIZE + 1];
	json_t *registers = read_registers(plan->request->home), *titles = hash_each_title(l);
	const json_t *former = find_register(l, registers, list_hash_titles(l, own), titles,
					     &(bool){ false });
	identify(plan, former ? text_in(former, "key") : own, &text);
	buffer_reset(&text);
	answer_recall(plan->request->home, SAVED_READING, make_sheet_key(plan, key), &text,
		      &(struct fault){ 0 });
	const bool is_same = !strcmp(text_end(&text), hash_sheet(l, choice, hex));
	plan->identity = (struct list_identity){ 0 };
	json_decref(registers);
	json_decref(titles);
	buffer_clear(&text);
	return is_same;
}

/* The other sheets of a donor's workbook are probably imported next. */
static void store_sheet(const struct list_plan *plan)
{
	const char *choice = plan->option.sheet;
	char key[SHEET_KEY_SIZE], hex[2 * HASH_SIZE + 1];
	if (choice && (plan->reading.is_register || !strcmp(choice, ALL_SHEETS)))
		answer_save(plan->request->home, SAVED_READING, make_sheet_key(plan, key),
			    hash_sheet(&plan->list, choice, hex), &(struct fault){ 0 });
}

/* --- storing --- */

/* A person has confirmed each column, whereas a script has confirmed only those that it maps. */
static void write_columns(const struct list_plan *plan, struct buffer *out)
{
	const struct list *l = &plan->list;
	const struct map mapped = { .column = plan->map.column };
	map_write(&mapped, out);
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		/* Only an answer ignores the later failures in a column about the disk. */
		const bool is_proposed = c->passed ? c->passed == PASSED_UNKNOWN
							     && column_find_topic(c) != TOPIC_DISK
						   : c->is.is_mapped;
		struct buffer name = { .max = CSV_ROW_MAX };
		column_write_name(l, c, &name);
		const char *own = text_end(&name);
		if (plan->request->is_attended && plan->reading.is_register && c->filled
		    && is_proposed && !fields_value(&mapped.column, c->title)
		    && !fields_value(&mapped.column, own) && !strpbrk(c->title, "=>#\""))
			write_format(out, "%s -> %s\n", own, c->passed ? "-" : c->is.field);
		buffer_clear(&name);
	}
}

static void write_reading(const struct list_plan *plan, struct buffer *out)
{
	static const char *const kept[] = { MAP_UNDATED,
					    MAP_WIPE_DATE,
					    MAP_STRUCK,
					    MAP_STOCK_EXIT,
					    MAP_SALES,
					    "public" MAP_COLUMN_OF,
					    "device_type" MAP_COLUMN_OF,
					    "refurbished_on" MAP_COLUMN_OF };
	if (plan->reading.is_register)
		write_format(out, ID_MARK "%s%s\nkind=" KIND_REGISTER "\n", plan->identity.id,
			     plan->identity.is_released ? RELEASED : "");
	else
		write_format(out, "#\n");
	write_columns(plan, out);
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
		if (plan_setting(plan, kept[i]) && *plan_setting(plan, kept[i]))
			write_format(out, "%s=%s\n", kept[i], plan_setting(plan, kept[i]));
	}
}

/* The next list is of another day, and may be of another donor. */
static void write_fields(const struct fields *fixed, struct buffer *out)
{
	for (const struct field *one = fixed->at; one < fixed->at + fixed->count; one++) {
		if (!title_has_word(one->name, " date lot agreement ")
		    && strcmp(one->name, "donor") != 0)
			write_format(out, "%s=%s\n", one->name, one->value);
	}
}

static void store(const struct list_plan *plan, const char *topic, struct buffer *text)
{
	char key[17];
	if (text->used && !text->failed)
		answer_save(plan->request->home, topic, list_hash_titles(&plan->list, key),
			    text_end(text), &(struct fault){ 0 });
	buffer_clear(text);
}

/* Returns the smallest hashes of the devices, which change little while the list grows. */
static json_t *sample_devices(const struct register_import *r)
{
	json_t *sample = json_array();
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		const char *device = fields_value(&row->cells, "serial");
		device = device ? device : row->key;
		const json_int_t hash = hash_letters(device);
		size_t at = json_array_size(sample);
		while (at && json_integer_value(json_array_get(sample, at - 1)) > hash)
			at--;
		if (*device && at < DEVICES_MAX && !count_hash(sample, hash))
			json_array_insert_new(sample, at, json_integer(hash));
		json_array_remove(sample, DEVICES_MAX);
	}
	return sample;
}

static void store_register(const struct list_plan *plan)
{
	char key[17];
	json_t *all = read_registers(plan->request->home), *devices = sample_devices(plan->history);
	list_hash_titles(&plan->list, key);
	for (size_t k = json_array_size(all); k-- > 0;) {
		const json_t *one = json_array_get(all, k);
		if (k + 1 >= REGISTERS_MAX
		    || (!strcmp(text_in(one, "key"), key)
			&& has_half(devices, json_object_get(one, "devices"))))
			json_array_remove(all, k);
	}
	json_array_insert_new(all, 0,
			      json_pack("{s:s, s:o, s:o}", "key", key, "titles",
					hash_each_title(&plan->list), "devices", devices));
	char *text = json_dumps(all, JSON_COMPACT);
	if (text)
		answer_save(plan->request->home, SAVED_READING, REGISTERS, text,
			    &(struct fault){ 0 });
	free(text);
	json_decref(all);
}

void memory_store(const struct list_plan *plan)
{
	const struct lists_request *q = plan->request;
	const struct kind *k = list_kind(&plan->list);
	struct buffer reading = { .max = MAP_BYTES_MAX }, fields = reading;
	/* Nothing distinguishes two tables without titles. */
	if (plan->list.lacks_titles)
		return;
	store_sheet(plan);
	if (q->is_attended || plan->reading.is_register)
		write_reading(plan, &reading);
	/* The next list with these titles may be of devices that have arrived from a known
	 * donor. */
	if (q->answers && q->answers->fixed.count && !plan->reading.is_register
	    && !plan->reading.announces && k != kind_by_name("identified"))
		write_fields(&plan->list.fixed, &fields);
	store(plan, SAVED_READING, &reading);
	store(plan, SAVED_MAP, &fields);
	if (plan->history)
		store_register(plan);
}
