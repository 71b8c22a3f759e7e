/*
 * The conditions under which a device may be called "reconditionné" or "reconditionné en France"
 * (décret n° 2022-190; code de la consommation, R. 122-4 to R. 122-6).
 */
#include <stdio.h>
#include <string.h>

#include "proto/base/known_good.h"
#include "proto/calendar/commune.h"
#include "proto/ident/data.h"
#include "proto/verdict/internal.h"

#define WORDS_MAX 120

/* The values of enum Function, with space for new ones. */
#define FUNCTION_SLOTS 32

/* Lines are indexes into life.line, or -1. */
struct function_fact {
	int tested;                   /* the line of the last test */
	Trac__Outcome result;         /* of that test */
	int defect, repaired, passed; /* lines, each later than the one before */
};

struct test_facts {
	struct function_fact function[FUNCTION_SLOTS];
	int last;                /* the line of the last test of any function, or -1 */
	unsigned asked, covered; /* the numbers of functions in the largest test */
};

/* --- the tests and repairs of each function --- */

enum { CELL_GRID, CELL_VERSION, CELL_TYPE, CELL_FUNCTION, CELL_NEEDED };

/* `type` is the name of a type of device, or NULL for that of a newer version. */
static bool grid_row_is_of(unsigned row, const char *type)
{
	return type && strcmp(data_row(&data_grids, row).cell[CELL_TYPE], type) == 0;
}

static bool grid_has(Trac__DeviceType type)
{
	const char *of = word_of(&trac__device_type__descriptor, (int)type, false);
	for (unsigned i = 0; i < data_grids.count; i++) {
		if (grid_row_is_of(i, of))
			return true;
	}
	return false;
}

static bool search_grids(Trac__DeviceType type, int function)
{
	const char *word = word_of(&trac__function__descriptor, function, false);
	const char *of = word_of(&trac__device_type__descriptor, (int)type, false);
	for (unsigned i = 0; word && i < data_grids.count; i++) {
		const struct data_row row = data_row(&data_grids, i);
		const char *const *cell = row.cell;
		if (strcmp(cell[CELL_FUNCTION], word) != 0 || !grid_row_is_of(i, of))
			continue;
		return strcmp(cell[CELL_NEEDED], "yes") == 0;
	}
	return false;
}

static bool grid_names(Trac__DeviceType type, int function)
{
	const int question[] = { (int)type, function };
	const struct span key = { (const uint8_t *)question, sizeof question };
	int answer;
	if (!known_answer(&data_grids, key, &answer)) {
		answer = search_grids(type, function);
		now_known_answer(&data_grids, key, answer);
	}
	return answer;
}

/* Returns false for a function of a newer version. */
static bool is_known_function(int function)
{
	return function > 0 && function < FUNCTION_SLOTS;
}

static void find_broken(struct function_fact *f, int at)
{
	f->defect = at;
	f->repaired = f->passed = -1;
}

static void audit(struct test_facts *f, const Trac__Audited *b, int at)
{
	for (size_t i = 0; i < b->n_defect; i++) {
		if (is_known_function((int)b->defect[i]))
			find_broken(&f->function[b->defect[i]], at);
	}
}

static void repair(struct test_facts *f, int function, int at)
{
	if (!is_known_function(function))
		return;
	f->function[function].repaired = at;
	f->function[function].passed = -1;
}

/* Boards and cases are in no list of functions. A test in which everything passed counts for
 * them. */
static void pass_whole(struct test_facts *f, int at)
{
	static const int whole[] = { TRAC__FUNCTION__BOARD, TRAC__FUNCTION__CASE };
	for (unsigned i = 0; i < sizeof whole / sizeof *whole; i++) {
		struct function_fact *fact = &f->function[whole[i]];
		if (fact->tested < 0 && fact->repaired >= 0)
			fact->passed = at;
	}
}

/* Returns true if the test at this line covers all functions that are required for the type. */
static bool is_complete(const struct test_facts *f, Trac__DeviceType type, int at)
{
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		if (f->function[i].tested != at && grid_names(type, i))
			return false;
	}
	return grid_has(type);
}

/* A test may omit a function that only some devices have, such as the keyboard of a desktop. A
 * complete test without a failure therefore confirms that any function works. */
static void pass_repaired(struct test_facts *f, Trac__DeviceType type, int at)
{
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		struct function_fact *fact = &f->function[i];
		if ((fact->repaired < 0 && fact->defect < 0) || fact->tested == at
		    || !is_complete(f, type, at))
			continue;
		fact->tested = fact->passed = at;
		fact->result = TRAC__OUTCOME__SUCCESS;
	}
}

static void test(struct test_facts *f, const Trac__Tested *b, Trac__DeviceType type, int at)
{
	bool good = b->n_results > 0;
	for (size_t i = 0; i < b->n_results; i++) {
		const Trac__FunctionResult *r = b->results[i];
		good = good && r->result == TRAC__OUTCOME__SUCCESS;
		if (!is_known_function((int)r->function))
			continue;
		struct function_fact *fact = &f->function[r->function];
		/* If a test lists a function twice, the worse result counts. */
		bool again = fact->tested == at && fact->result != TRAC__OUTCOME__SUCCESS;
		fact->tested = at;
		if (again)
			continue;
		fact->result = r->result;
		if (r->result == TRAC__OUTCOME__SUCCESS)
			fact->passed = at;
		else
			find_broken(fact, at);
	}
	if (good) {
		pass_whole(f, at);
		pass_repaired(f, type, at);
	}
	f->last = at;
	if (b->functions_expected >= f->asked) {
		f->asked = b->functions_expected;
		f->covered = (unsigned)b->n_results;
	}
}

/* Tests of single functions add to the coverage of the largest test. */
static void count_covered(struct test_facts *f)
{
	unsigned tested = 0;
	for (int i = 0; i < FUNCTION_SLOTS; i++)
		tested += f->function[i].tested >= 0;
	if (tested > f->covered)
		f->covered = tested;
}

static void tests_find(const struct judged *j, struct test_facts *out)
{
	*out = (struct test_facts){ .last = -1 };
	for (int i = 0; i < FUNCTION_SLOTS; i++)
		out->function[i] = (struct function_fact){
			.tested = -1, .defect = -1, .repaired = -1, .passed = -1
		};
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (e->body_case == TRAC__EVENT__BODY_AUDITED)
			audit(out, e->audited, (int)i);
		else if (e->body_case == TRAC__EVENT__BODY_TESTED)
			test(out, e->tested, j->life->type, (int)i);
		else if (e->body_case == TRAC__EVENT__BODY_REPAIRED
			 && e->repaired->result == TRAC__OUTCOME__SUCCESS)
			repair(out, (int)e->repaired->operation, (int)i);
		else if (e->body_case == TRAC__EVENT__BODY_UPGRADED)
			repair(out, component_function(e->upgraded->component), (int)i);
	}
	count_covered(out);
}

static bool function_is_untested(const struct judged *j, const struct test_facts *f, int function)
{
	return f->function[function].tested < 0 && grid_names(j->life->type, function);
}

uint32_t cycle_untested(const struct lives *l, unsigned life, unsigned cycle)
{
	const struct judged j = { .lives = l, .life = &l->life[life], .cycle = cycle };
	struct test_facts f;
	uint32_t untested = 0;
	tests_find(&j, &f);
	for (int i = 1; i < FUNCTION_SLOTS; i++)
		untested |= (uint32_t)function_is_untested(&j, &f, i) << i;
	return untested;
}

/* --- (1) a previous owner --- */

/* Whether it came from another workshop, which alone can say who gave it. */
static bool is_from_workshop(const struct judged *j)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (e->body_case == TRAC__EVENT__BODY_RECEIVED
		    || e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
			return true;
	}
	return false;
}

static void judge_owner(const struct judged *j, struct verdict *v)
{
	struct origin o;
	origin_find(j, &o);
	const struct life_input *evidence = o.type_at ? o.type_at : origin_find_arrival(j);
	if (!evidence) {
		verdict_say(v, UNDETERMINED, "its donor is not recorded",
			    "son donateur n'est pas enregistré");
		v->lacks = is_from_workshop(j) ? 0 : VERDICT_LACKS(TRAC__EVENT__BODY_RECEIVED);
		return;
	}
	verdict_say(v, TRUE_, "it had an owner before", "il a eu un propriétaire");
	verdict_cite(v, evidence);
}

/* --- (2) tests --- */

/* A set of functions that a reason lists. */
struct wanted {
	bool want[FUNCTION_SLOTS];
	unsigned count;
};

static void want(struct wanted *w, int function)
{
	w->want[function] = true;
	w->count++;
}

static const char *words_of(const struct wanted *w, bool fr, char out[WORDS_MAX])
{
	size_t used = 0;
	out[0] = '\0';
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		if (!w->want[i])
			continue;
		const char *word = word_label(&trac__function__descriptor, i, fr);
		int size = snprintf(out + used, WORDS_MAX - used, "%s%s", used ? ", " : "",
				    word ? word : "?");
		if (used + (size_t)size >= WORDS_MAX - sizeof ", ...") {
			memcpy(out + used, ", ...", sizeof ", ...");
			break;
		}
		used += (size_t)size;
	}
	return out;
}

static void say_words(struct verdict *v, enum truth t, const struct wanted *w, const char *en,
		      const char *fr)
{
	char words[WORDS_MAX];
	v->truth = t;
	if (v->silent)
		return;
	verdict_reason(v, false, "%s: %s", en, words_of(w, false, words));
	verdict_reason(v, true, "%s : %s", fr, words_of(w, true, words));
}

static bool has_failed(const struct function_fact *f)
{
	return f->tested >= 0 && f->result != TRAC__OUTCOME__SUCCESS;
}

static bool judge_failed(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	struct wanted failed = { .count = 0 };
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		if (!has_failed(&t->function[i]))
			continue;
		want(&failed, i);
		verdict_cite_line(v, j, t->function[i].tested);
	}
	if (failed.count)
		say_words(v, FALSE_, &failed, "its last test failed", "son dernier test a échoué");
	return failed.count > 0;
}

static bool judge_untested(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	struct wanted missing = { .count = 0 };
	for (int i = 1; i < FUNCTION_SLOTS; i++) {
		if (function_is_untested(j, t, i))
			want(&missing, i);
		verdict_cite_line(v, j, t->function[i].tested);
	}
	if (missing.count)
		say_words(v, UNDETERMINED, &missing, "not tested", "non testé");
	return missing.count > 0;
}

static void judge_results(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	if (t->last < 0) {
		verdict_say(v, UNDETERMINED, "its test is not recorded",
			    "aucun test n'est enregistré");
		return;
	}
	if (judge_failed(j, t, v))
		return;
	if (j->life->type == TRAC__DEVICE_TYPE__DEVICE_UNSPECIFIED) {
		verdict_say(v, UNDETERMINED, "its type is not recorded",
			    "son type n'est pas enregistré");
		v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_IDENTIFIED);
		return;
	}
	if (!grid_has(j->life->type)) {
		verdict_say(v, UNDETERMINED, "there is no list of tests for its type",
			    "il n'y a pas de liste de tests pour ce type d'appareil");
		return;
	}
	if (judge_untested(j, t, v))
		return;
	if (t->covered < t->asked) {
		verdict_say(v, UNDETERMINED, "only %u of the %u functions were tested",
			    "seules %u des %u fonctions ont été testées", t->covered, t->asked);
		return;
	}
	verdict_say(v, TRUE_, "all functions were tested and work",
		    "toutes les fonctions ont été testées et marchent");
}

/* Returns the events that a broken device needs: a test, after the repair of each defect. */
static uint64_t find_lacking_work(const struct test_facts *t)
{
	uint64_t lacks = VERDICT_LACKS(TRAC__EVENT__BODY_TESTED);
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		if (t->function[i].defect >= 0 && t->function[i].repaired < 0)
			lacks |= VERDICT_LACKS(TRAC__EVENT__BODY_REPAIRED);
	}
	return lacks;
}

static void judge_tests(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	judge_results(j, t, v);
	if (v->truth == FALSE_)
		v->lacks = find_lacking_work(t);
	if (v->truth == UNDETERMINED && !v->lacks && (t->last < 0 || grid_has(j->life->type)))
		v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_TESTED);
}

/* --- (3) defects --- */

static bool is_open(const struct function_fact *f)
{
	return f->defect >= 0 && f->passed < 0;
}

static void judge_defects(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	struct wanted open = { .count = 0 }, partly = { .count = 0 };
	verdict_say(v, TRUE_, "no defect is left", "aucune panne ne reste");
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		const struct function_fact *f = &t->function[i];
		if (f->defect < 0 || has_failed(f)) /* judge_tests() reports a failure */
			continue;
		if (is_open(f))
			want(f->repaired < 0 ? &open : &partly, i);
	}
	if (open.count)
		say_words(v, FALSE_, &open, "found broken and not repaired",
			  "en panne et non réparé");
	else if (partly.count)
		say_words(v, UNDETERMINED, &partly,
			  "was broken, and its repair or the following "
			  "test is not recorded",
			  "en panne, puis réparation ou nouveau test non enregistré");
	if (v->truth != TRUE_)
		v->lacks = find_lacking_work(t);
	for (int i = 0; i < FUNCTION_SLOTS; i++) {
		const struct function_fact *f = &t->function[i];
		if (f->defect < 0 || (v->truth != TRUE_ && !is_open(f)))
			continue;
		verdict_cite_line(v, j, f->defect);
		verdict_cite_line(v, j, f->repaired);
		verdict_cite_line(v, j, f->passed);
	}
}

/* --- (4) data --- */

static void judge_medium(const struct medium_fact *m, struct verdict *v)
{
	verdict_cite(v, m->wiped_at ? m->wiped_at : m->seen);
	v->unverified = m->wiped_at && !m->verified;
	if (medium_data(m) == DATA_WEAK) {
		medium_say_weak(v, m, m->disk->sensitivity);
		v->lacks = m->gone ? 0 : VERDICT_LACKS(TRAC__EVENT__BODY_DATA_ERASED);
		return;
	}
	if (m->left_at || m->failed_at) {
		const char *en = m->left_at ? "disk %s left without a recorded wipe"
					    : "the last erasure of disk %s failed or was partial";
		const char *fr =
			m->left_at ? "le disque %s est parti sans effacement enregistré"
				   : "le dernier effacement du disque %s a échoué ou est partiel";
		v->truth = FALSE_;
		verdict_reason(v, false, en, medium_title(m, false));
		verdict_reason(v, true, fr, medium_title(m, true));
		verdict_cite(v, m->left_at);
		verdict_cite(v, m->failed_at);
		return;
	}
	if (data_is_left(medium_data(m))) {
		medium_say_unwiped(v, m);
		return;
	}
	if (medium_data(m) == DATA_DOUBTED) {
		v->truth = UNDETERMINED;
		verdict_reason(v, false, "the erasure of disk %s is in doubt",
			       medium_title(m, false));
		verdict_reason(v, true, "l'effacement du disque %s est douteux",
			       medium_title(m, true));
	}
}

void judge_data(const struct judged *j, struct verdict *v)
{
	struct media_facts f;
	media_find(j, &f);
	v->truth = TRUE_;
	for (unsigned i = 0; i < f.count; i++) {
		struct verdict part = { .truth = TRUE_, .silent = v->silent };
		judge_medium(&f.item[i], &part);
		verdict_and(v, &part);
	}
	verdict_cite(v, v->truth == TRUE_ ? f.none_at : NULL);
	bool never = j->life->type == TRAC__DEVICE_TYPE__SCREEN;
	if (f.is_incomplete && !(never && f.count == 0)) {
		struct verdict part = { .truth = UNDETERMINED, .silent = v->silent };
		media_say_unknown(&part, j->life->type);
		verdict_and(v, &part);
	}
	if (v->truth != TRUE_)
		return;
	if (v->unverified)
		verdict_say(v, TRUE_, "its recorded disks were erased, not verified",
			    "ses disques enregistrés ont été effacés, sans vérification");
	else
		verdict_say(v, TRUE_, "no recorded disk in it holds data",
			    "aucun de ses disques enregistrés ne contient de données");
}

/* --- (5) later events --- */

static bool is_end(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DISMANTLED
	       || e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	       || e->body_case == TRAC__EVENT__BODY_INTAKE_REFUSED;
}

static bool is_condemned(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_AUDITED
	       && (e->audited->decision == TRAC__AUDIT_DECISION__PARTS
		   || e->audited->decision == TRAC__AUDIT_DECISION__WEEE);
}

static bool is_complaint(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_RETURNED
	       && e->returned->reason == TRAC__RETURN_REASON__AFTER_SALES;
}

static void judge_later(const struct judged *j, const struct test_facts *t, struct verdict *v)
{
	int end = -1, condemned = -1, complaint = -1;
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (is_end(e))
			end = (int)i;
		if (e->body_case == TRAC__EVENT__BODY_AUDITED)
			condemned = is_condemned(e) ? (int)i : -1;
		if (is_complaint(e))
			complaint = (int)i;
	}
	verdict_say(v, TRUE_, "nothing failed later", "aucun problème ensuite");
	if (end >= 0 || condemned >= 0) {
		verdict_say(v, FALSE_,
			    "it was refused, dismantled, handed over as waste, or "
			    "rejected by its last audit",
			    "il a été refusé, démonté, remis à la filière "
			    "DEEE, ou condamné par son dernier audit");
		verdict_cite_line(v, j, end);
		verdict_cite_line(v, j, condemned);
	} else if (complaint > t->last) {
		verdict_say(v, UNDETERMINED, "it came back to after-sales and was not tested since",
			    "il est revenu au service après-vente et n'a pas été testé depuis");
		v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_TESTED);
		verdict_cite_line(v, j, complaint);
	}
}

static void judge_locks(const struct judged *j, struct verdict *v)
{
	v->truth = TRUE_;
	if (!life_locks(j->life, j->cycle))
		return;
	verdict_say(v, FALSE_, "it is locked", "il est verrouillé");
	v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_UNLOCKED);
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		if (j->life->line[i].input->event->body_case == TRAC__EVENT__BODY_LOCKED)
			verdict_cite_line(v, j, (int)i);
	}
}

void judge_parts(const struct judged *j, bool silent, struct verdict part[PART_COUNT])
{
	struct test_facts t;
	for (unsigned i = 0; i < PART_COUNT; i++)
		part[i] = (struct verdict){ .silent = silent };
	tests_find(j, &t);
	judge_owner(j, &part[PART_OWNER]);
	judge_tests(j, &t, &part[PART_TESTS]);
	judge_defects(j, &t, &part[PART_DEFECTS]);
	judge_data(j, &part[PART_DATA]);
	judge_later(j, &t, &part[PART_LATER]);
	judge_locks(j, &part[PART_LOCKS]);
}

void judge_refurbished(const struct judged *j, struct verdict *v)
{
	struct verdict part[PART_COUNT];
	judge_parts(j, v->silent, part);
	v->truth = TRUE_;
	for (unsigned i = 0; i < PART_COUNT; i++)
		verdict_and(v, &part[i]);
}

/* --- in France --- */

/* True for work on the device, and for its transfers between workshops. */
static bool is_operation(const Trac__Event *e)
{
	return e->body_case >= TRAC__EVENT__BODY_COLLECTED
	       && e->body_case <= TRAC__EVENT__BODY_TRANSFER_RECEIVED;
}

/* In the official geographic code, 99 stands for foreign countries. */
static bool is_abroad(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_REFURBISHED_DECLARED
	    && e->refurbished_declared->has_in_france && !e->refurbished_declared->in_france)
		return true;
	return e->commune && strncmp(e->commune, "99", 2) == 0;
}

static void judge_places(const struct judged *j, struct verdict *v)
{
	struct verdict abroad = { .truth = FALSE_ }, unknown = { .truth = UNDETERMINED };
	char department[4];
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const struct life_input *input = j->life->line[i].input;
		if (!is_operation(input->event))
			continue;
		commune_department(input->event->commune, department);
		if (is_abroad(input->event))
			verdict_cite(&abroad, input);
		else if (department[0] == '\0')
			verdict_cite(&unknown, input);
		else
			verdict_cite(v, input);
	}
	verdict_say(&abroad, FALSE_, "not all work on it was done in France",
		    "toutes les opérations n'ont pas eu lieu en France");
	verdict_say(&unknown, UNDETERMINED, "the place of some work on it is not recorded",
		    "le lieu de certaines opérations n'est pas dit");
	verdict_say(v, TRUE_,
		    "it may be called refurbished, and all %u operations on it took "
		    "place in a commune in France",
		    "il peut être dit reconditionné, et ses %u "
		    "événements d'atelier ont tous une commune de France",
		    v->count);
	if (abroad.count)
		*v = (struct verdict){ .rule = v->rule, .source = v->source };
	if (abroad.count || unknown.count)
		verdict_and(v, abroad.count ? &abroad : &unknown);
}

void judge_in_france(const struct judged *j, const struct verdict *refurbished, struct verdict *v)
{
	if (refurbished->truth == TRUE_) {
		judge_places(j, v);
		return;
	}
	*v = (struct verdict){ .rule = v->rule, .source = v->source, .truth = refurbished->truth };
	if (v->truth == FALSE_)
		verdict_say(v, FALSE_, "it may not be called refurbished at all",
			    "il ne peut pas du tout être dit reconditionné");
	else
		verdict_say(v, v->truth, "it is not established that it may be called refurbished",
			    "il n'est pas établi qu'il peut être dit reconditionné");
	v->count = refurbished->count;
	memcpy(v->event, refurbished->event, sizeof v->event);
}
