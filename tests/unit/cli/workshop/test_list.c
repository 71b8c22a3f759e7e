/* Tests of lists as people keep them: titles, rows that are none, and cells that are in doubt. */
#include "cli/workshop/files/list.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/map.h"
#include "proto/ident/ident.h"

static char path[] = "/tmp/trac-list-XXXXXX";

struct opened {
	struct list list;
	struct map map;
	struct fault fault;
	int rc;
};

static void put(const char *text, size_t size)
{
	FILE *to = fopen(path, "w");
	assert_non_null(to);
	assert_int_equal(fwrite(text, 1, size, to), size);
	fclose(to);
}

/* Opens the list and reads it once, as trac import does. */
static struct opened *open_bytes(const char *text, size_t size)
{
	struct opened *o = calloc(1, sizeof *o);
	put(text, size);
	o->rc = list_open(&o->list, path, NULL, &o->map, &o->fault);
	while (o->rc == 0 && !o->list.is_read)
		list_next(&o->list, NULL, &o->fault);
	if (o->rc == 0)
		assert_int_equal(list_again(&o->list, &o->fault), 0);
	return o;
}

#define OPEN(text) open_bytes(text, sizeof text - 1)

static void done(struct opened *o)
{
	list_close(&o->list);
	map_clear(&o->map);
	free(o);
}

/* Expects a row with this value; or, with `refused`, a refused one whose reason has these words. */
static void row(struct opened *o, unsigned line, const char *field, const char *words)
{
	struct fields l = { 0 };
	const bool refused = !strcmp(field, "refused");
	const int got = list_next(&o->list, &l, &o->fault);
	if (got != (refused ? -1 : 1))
		fail_msg("line %u: %d: %s", line, got, o->fault.text);
	assert_int_equal(o->list.line, line);
	const char *text = refused ? o->fault.text : fields_value(&l, field);
	if (!text ? *words : !(refused ? strstr(text, words) != NULL : !strcmp(text, words)))
		fail_msg("line %u: %s is \"%s\", not \"%s\"", line, field, text ? text : "", words);
	fields_clear(&l);
}

static void ends(struct opened *o)
{
	assert_int_equal(list_next(&o->list, NULL, &o->fault), 0);
	done(o);
}

static void untitled(const char *text, const char *words)
{
	struct opened *o = open_bytes(text, strlen(text));
	assert_int_equal(o->rc, -1);
	assert_true(o->list.is_untitled);
	if (!strstr(o->fault.text, words))
		fail_msg("\"%s\" is not in \"%s\"", words, o->fault.text);
	done(o);
}

static void test_titles(void **state)
{
	(void)state;
	struct opened *o = OPEN("N\xc2\xb0 DE SERIE;Marque ;\"Reçu\nle\";Étage;Remarques\nAB1234;HP;3/2/26;2;x\n");
	assert_int_equal(o->rc, 0);
	assert_string_equal(o->list.column[0].is.field, "serial");
	assert_string_equal(o->list.column[1].is.field, "maker");
	assert_int_equal(o->list.column[3].passed, PASSED_UNKNOWN);
	assert_int_equal(o->list.column[4].passed, PASSED_NOTE);
	row(o, 3, "date", "2026-02-03");
	ends(o);
	/* `type` is a field of trainings, too */
	o = OPEN("serial;type\nAB1234;PC portable\n");
	row(o, 2, "device_type", "laptop");
	ends(o);
	o = OPEN("kind;type\ntraining_given;workshop_session\n");
	row(o, 2, "type", "workshop_session");
	ends(o);
	/* groups above, names below */
	o = OPEN("Appareil;;Don;\nMarque;N\xc2\xb0 de s\xc3\xa9rie;Date;Donateur\nHP;AB1234;2026-02-03;x\n");
	row(o, 3, "serial", "AB1234");
	ends(o);
	o = OPEN("N\xc2\xb0 de s\xc3\xa9rie;Appareil;\n;Marque;Mod\xc3\xa8le\nAB1234;HP;x\n");
	row(o, 3, "serial", "AB1234");
	ends(o);
	untitled("1,HP\n2,HP\n", "no header row");
	untitled("one,two\n1,2\n", "line 1 has no known column title (\"one\", \"two\")");
	/* with another separator these are no rows at all */
	untitled("\"Lot/Num\xc3\xa9ro\",\"Article\"\n\"5CG8123ABC\",\"HP \"\"840\"\"\"\n",
		 "\"Article\"");
	untitled("\"one\",\"two\n1,2\n", "before a closing quote");
	untitled("nothing that a tool wrote\nand nothing below it\n", "neither a list with columns");
	/* serials and their grades, and remarks alone, are no titles */
	o = OPEN("5CG8123ABC;A\n5CG8123ABD;B\n");
	assert_true(o->list.is_untitled);
	done(o);
	o = OPEN("\"5CG8123ABC;1\";x\n\"5CG8123ABD\";y\n");
	assert_true(o->list.is_untitled);
	done(o);
	o = OPEN("Ref;Remarques\n5CG8123ABC;x\n");
	assert_true(o->list.is_untitled);
	done(o);
}

static void test_misspelt(void **state)
{
	(void)state;
	assert_string_equal(title_like("seriall"), "serial");
	assert_string_equal(title_like("Plaace"), "place");
	assert_null(title_like("colour"));
	assert_null(title_like("Étage"));
	assert_true(title_equal("N\xc2\xb0 de s\xc3\xa9rie", "n de SERIE"));
	assert_false(title_equal("serie", "series"));
}

static void test_rows(void **state)
{
	(void)state;
	struct opened *o = OPEN("Dons de mars, liste;;\n;;\nserial;date;remarques\n;;\nAB1234;2026-03-01;a\n"
				"Serial;Date;Remarques\nAB1235;2026-03-01\nTotal : 2;;\n;;b\n");
	assert_string_equal(o->list.above, "Dons de mars, liste");
	row(o, 5, "serial", "AB1234");
	row(o, 7, "serial", "AB1235");
	row(o, 9, "refused", "no value in these columns: serial, date");
	assert_int_equal(o->list.empty, 1);
	assert_int_equal(o->list.titles, 1);
	assert_int_equal(o->list.totals, 1);
	ends(o);
	/* a cell too few may stand in the wrong column */
	o = OPEN("serial,maker,date\nAB1234,2026-03-01\nAB1235,HP,2026-03-01,x\n");
	row(o, 2, "refused", "has 2 cells, but the header has 3");
	row(o, 3, "refused", "has 4 cells");
	ends(o);
	/* a quote that swallows rows until the next one */
	o = OPEN("serial;date;notes\nA1;2026-03-01;\"x\nA2;2026-03-01;y\"\nA3;2026-03-01;z\n");
	row(o, 2, "refused", "missing closing quote");
	row(o, 3, "refused", "a cell that contains a quote");
	row(o, 4, "serial", "A3");
	ends(o);
}

static void test_letters(void **state)
{
	(void)state;
	static const char utf16[] = "\xff\xfe" "s\0e\0r\0i\0a\0l\0\t\0m\0o\0d\0e\0l\0\n\0"
				    "A\0001\0\t\0\xe9\0\n";
	struct opened *o = OPEN("serial;model\nA1;\xe9\x80\n");
	assert_string_equal(o->list.source.encoding, "WINDOWS-1252");
	row(o, 2, "model", "é€");
	ends(o);
	o = open_bytes(utf16, sizeof utf16);      /* the last byte is a NUL */
	row(o, 2, "model", "é");
	ends(o);
	/* wmic ends lines with two carriage returns */
	o = OPEN("\r\r\nNode,IdentifyingNumber,Vendor\r\r\nPC-1,AB1234,HP\r\r\n");
	row(o, 3, "serial", "AB1234");
	ends(o);
	o = OPEN("serial;model\rA1;\"840\"\r");
	row(o, 2, "model", "840");
	ends(o);
	o = OPEN("serial;model\nA1;\xc3\xa9\nA2;\xe9\n");
	assert_int_equal(o->rc, -1);
	assert_non_null(strstr(o->fault.text, "is not in the character encoding"));
	done(o);
}

static void test_errors(void **state)
{
	static const char *const error[] = {
		"#N/A", "#REF!", "#VALEUR!", "#NOM?", "#DIV/0!", "#GETTING_DATA!", "Err:502",
	};
	static const char *const value[] = {
		"#1", "#12!", "# N/A", "#N/A?x", "N/A", "", "#", "Err:5021",
	};
	(void)state;
	for (size_t i = 0; i < sizeof error / sizeof *error; i++)
		assert_true(cell_is_error(error[i]));
	for (size_t i = 0; i < sizeof value / sizeof *value; i++)
		assert_false(cell_is_error(value[i]));
}

static void test_spoilt(void **state)
{
	(void)state;
	struct opened *o = OPEN(
		"serial;date\n\"=\"\"0012AB\"\"\";2026-03-01\n'0013AB;2026-03-01\n"
		"1,23457E+12;2026-03-01\n1.23457E+12;2026-03-01\n"
		"356938035643809000;2026-03-01\n12/10/2020;2026-03-01\n"
		"5CG8123ABC, 5CG8123ABD;2026-03-01\n5CG8123ABC / 5CG8123ABD;2026-03-01\n"
		"PF 12E45678;2026-03-01\n1234567;2026-03-01\n");
	assert_int_equal(o->list.column[0].digits_only, 2);
	row(o, 2, "serial", "0012AB");
	row(o, 3, "serial", "0013AB");
	for (unsigned line = 4; line < 8; line++)
		row(o, line, "refused", "a spreadsheet turned the serial into");
	row(o, 8, "refused", "two serials in one cell");
	row(o, 9, "refused", "two serials in one cell");
	row(o, 10, "serial", "PF 12E45678");
	row(o, 11, "serial", "1234567");
	ends(o);
}

/* Further tables below, with titles in another order and other columns. */
static void test_tables(void **state)
{
	(void)state;
	struct opened *o = OPEN("ORDINATEURS;;;\nN° de série;Marque;Modèle;Type\nAB1234;HP;840;UC\n;;;\n"
				"ÉCRANS;;;\nMarque;Modèle;N° de série;Taille;Date\n"
				"Dell;P2419H;CN0TST1;24;12/11/2026\nTotal;1\n");
	assert_int_equal(o->list.columns, 6);
	row(o, 3, "serial", "AB1234");
	row(o, 7, "serial", "CN0TST1");
	assert_int_equal(o->list.titles, 1);
	assert_int_equal(list_again(&o->list, &o->fault), 0);
	row(o, 3, "device_type", "desktop");
	row(o, 7, "date", "2026-11-12");
	ends(o);
	/* a word alone is no headline when devices follow */
	o = OPEN("N° de série;Marque;Modèle\nABCDEFG;;\nAB1234;HP;840\n");
	row(o, 2, "refused", "no value in these columns: Marque");
	row(o, 3, "serial", "AB1234");
	ends(o);
}

/* "N° de série" twice is that of the computer, and that of its screen. */
static void test_two_serials(void **state)
{
	(void)state;
	struct opened *o = OPEN("Écran;N° de série;UC;N° de série\nDell;CN0TST12;HP;CZC1234567\n");
	assert_int_equal(list_check_serials(&o->list, &o->fault), -1);
	assert_non_null(strstr(o->fault.text, "line 2 has two serial numbers"));
	done(o);
	o = OPEN("N° de série écran;N° de série;Service tag;Série\nCN0TST12;CZC1234567;CZC1234567;840\n");
	assert_int_equal(list_check_serials(&o->list, &o->fault), 0);
	row(o, 2, "serial", "CZC1234567");
	ends(o);
}

/* Exports of what a browser shows. */
static void test_html(void **state)
{
	(void)state;
	struct opened *o = OPEN("Serial,Model,Manufacturer\nA1,\"<a href=\"\"https://x.example/2\"\"> EliteBook "
				"840</a>\",<b>HP</b>&nbsp;\n");
	row(o, 2, "model", "EliteBook 840");
	assert_int_equal(list_again(&o->list, &o->fault), 0);
	row(o, 2, "maker", "HP");
	ends(o);
}

static void test_amounts(void **state)
{
	(void)state;
	struct opened *o = OPEN("serial;price_cents\nA1;15\nA2;12,50\n");
	row(o, 2, "refused", "price_cents is \"15\", which could mean euros or cents");
	row(o, 3, "price_cents", "12,50");
	ends(o);
	o = OPEN("serial;price_cents\nA1;1500\n");
	row(o, 2, "price_cents", "1500");
	ends(o);
	o = OPEN("serial;Prix (\xe2\x82\xac);RAM\nA1;15;8\nA2;1 250,5 \xe2\x82\xac;8 Go\nA3;12.50;16384\n");
	row(o, 2, "price_cents", "15,00");
	row(o, 3, "price_cents", "1250,50");
	row(o, 4, "memory_bytes", "16384MiB");
	ends(o);
	/* A number that fits both units has that of its column. */
	o = OPEN("serial;RAM\nA1;4096\nA2;512\n");
	row(o, 2, "memory_bytes", "4096MiB");
	row(o, 3, "memory_bytes", "512MiB");
	ends(o);
	o = OPEN("serial;RAM\nA1;32\nA2;512\n");
	row(o, 2, "memory_bytes", "32GiB");
	row(o, 3, "memory_bytes", "512GiB");
	ends(o);
	/* An optional cell that no event accepts is left out. */
	o = OPEN("serial;RAM;Année\nA1;beaucoup;2019\nA2;8;19\n");
	row(o, 2, "memory_bytes", "");
	row(o, 3, "year", "");
	ends(o);
	o = OPEN("serial;RAM\nA1;8,0\n");
	row(o, 2, "memory_bytes", "8GiB");
	ends(o);
}

static void test_dates(void **state)
{
	(void)state;
	struct opened *o = OPEN("serial;date\nA1;12/03/2026\nA2;2026-3-12\nA3;12.3.26 00:00\n"
				"A4;12 mars 2026\nA5;\xe2\x80\x8e" "12/03/2026\nA6;31/02/2026\n");
	for (unsigned line = 2; line < 7; line++)
		row(o, line, "date", "2026-03-12");
	row(o, 7, "date", "31/02/2026");     /* refused with the event */
	ends(o);
	o = OPEN("serial;date\nA1;03/12/2026\nA2;03/25/2026\n");
	row(o, 2, "date", "2026-03-12");
	row(o, 3, "date", "2026-03-25");
	ends(o);
	o = OPEN("serial;date\nA1;03/12/2026\nA2;03/25/2026\nA3;25/03/2026\nA4;2026-03-01\n");
	for (unsigned line = 2; line < 5; line++)
		row(o, line, "refused", "some dates have the day first");
	row(o, 5, "date", "2026-03-01");
	ends(o);
}

static void test_ambiguous_dates(void **state)
{
	static const struct { const char *list; bool is_asked; } lists[] = {
		{ "Serial number,Date\nA1,03/11/2026\n", true },
		{ "Serial\tModel\tDate\nA1\tX\t3/11/26 9:30 PM\n", true },
		{ "Serial number;Date\nA1;03/11/2026\n", false },
		{ "N° de série,Model,Date\nA1,X,03/11/2026\n", false },
		{ "serial,model,date\nA1,X,03/11/2026\n", false },
		{ "Serial number,Date\nA1,03.11.2026\nA2,03/03/2026\n", false },
		{ "Serial number,Date\nA1,03/11/2026\nA2,13/11/2026\n", false },
	};
	char out[DATE_TEXT_SIZE];
	(void)state;
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
		struct opened *o = open_bytes(lists[i].list, strlen(lists[i].list));
		if ((list_order_dates(&o->list, DATES_UNDECIDED) != NULL) != lists[i].is_asked)
			fail_msg("%s", lists[i].list);
		done(o);
	}
	struct opened *o = OPEN("Serial number,Date\nA1,03/11/2026\n");
	assert_null(list_order_dates(&o->list, DATES_MONTH_FIRST));
	row(o, 2, "date", "2026-03-11");
	ends(o);
	assert_string_equal(date_normalise("3/11/26 12:05 AM", DATES_MONTH_FIRST, out), "11/03/26 00:05");
	assert_string_equal(date_normalise("3/11/26 12:05:09PM", DATES_DAY_FIRST, out),
			    "03/11/26 12:05:09");
}

static void test_no_serials(void **state)
{
	static const char *const refused[] = {
		"étiquette arrachée", "ETIQUETTE ARRACHEE", "arrachée", "label torn off", "voir carton 3",
		"pas d'etiquette", "5\u0421G8123ABC", "5CG8123\u0391BC",
	};
	static const char *const accepted[] = {
		"JXKWPQR", "ABCDEFG", "CZC 123 4ABC", "CN 0X123 ABC DEF", "N° de série : 5CG8123ABC",
		"5CG8123ABC (HP)", "JXK WPQR", "non renseigné", "5CG\u00a08123\u2011ABC", " ABCDEFG ",
		"VMware-56 4d ab cd ef 01",
	};
	(void)state;
	for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
		if (!ident_serial_refusal(refused[i]))
			fail_msg("%s is accepted", refused[i]);
	}
	for (size_t i = 0; i < sizeof accepted / sizeof *accepted; i++) {
		if (ident_serial_refusal(accepted[i]))
			fail_msg("%s is refused", accepted[i]);
	}
}

static void test_shifted_rows(void **state)
{
	(void)state;
	struct opened *o = OPEN("Machine;Modèle;N° de série;Utilisateur;\nLatitude;7TSTC11;jdupont2;\n");
	row(o, 2, "refused", "in the wrong columns");
	ends(o);
	o = OPEN("Machine,Modèle,N° de série,Utilisateur\nLatitude,7TSTC11,jdupont\n");
	row(o, 2, "refused", "in the wrong columns");
	ends(o);
	/* Excel and people leave out empty cells at the end */
	o = OPEN("N° de série;Marque;Remarques;\nAB1234;HP;;x\nAB1235;HP;\nJXKWPQR;Dell\n");
	row(o, 2, "serial", "AB1234");
	row(o, 3, "serial", "AB1235");
	row(o, 4, "serial", "JXKWPQR");
	ends(o);
}

static void test_owner(void **state)
{
	(void)state;
	static const char text[] = "N\xc2\xb0 inventaire;SIRET;Marque\n417;213 105 554 00017;HP\n418;;HP\n";
	struct opened *o = OPEN(text);
	list_find_owner(&o->list);
	row(o, 2, "scope", "21310555400017");
	struct fields l = { 0 };
	assert_int_equal(list_next(&o->list, &l, &o->fault), 1);
	assert_null(fields_value(&l, "scope"));
	fields_clear(&l);
	ends(o);
	/* what the list says itself is true */
	o = OPEN(text);
	assert_int_equal(fields_add(&o->list.fixed, "scope", "Ville", &o->fault), 0);
	list_find_owner(&o->list);
	row(o, 2, "scope", "Ville");
	done(o);
	/* the name of a donor may be that of a person */
	o = OPEN("N\xc2\xb0 inventaire;Donateur\n417;Mairie\n");
	assert_int_equal(o->list.column[0].passed, PASSED_NOT);
	list_find_owner(&o->list);
	assert_int_equal(o->list.column[0].passed, PASSED_SCOPE);
	done(o);
}

static void test_model(void **state)
{
	(void)state;
	struct opened *o = OPEN("serial;Désignation;Marque;Modèle\nA1;Ordinateur portable;Dell;Latitude 5490\n"
				"A2;Écran;Dell;P2419H\n");
	list_find_model(&o->list);
	row(o, 2, "model", "Latitude 5490");
	row(o, 3, "device_type", "Écran");
	ends(o);
	/* whatever their order; what is no type alone says nothing more */
	o = OPEN("serial;Modèle;Désignation\nA1;Latitude 5490;Portable Dell\n");
	list_find_model(&o->list);
	row(o, 2, "model", "Latitude 5490");
	ends(o);
	o = OPEN("serial;Désignation;Modèle\nA1;Latitude 5490;\n");
	list_find_model(&o->list);
	row(o, 2, "model", "Latitude 5490");
	ends(o);
	o = OPEN("serial;Désignation;Type\nA1;PC portable;Portable\n");
	list_find_model(&o->list);
	assert_int_equal(o->list.column[1].passed, PASSED_TWICE);
	row(o, 2, "device_type", "Portable");
	ends(o);
}

static void test_map(void **state)
{
	(void)state;
	struct map m = { .fixed.count = 0 };
	struct fault f;
	static const char good[] = "# a comment\n\nCode barre -> serial\r\nNom -> -\nkind=received\n";
	put(good, sizeof good - 1);
	assert_int_equal(map_read(&m, path, &f), 0);
	assert_string_equal(fields_value(&m.column, "Code barre"), "serial");
	assert_string_equal(fields_value(&m.fixed, "kind"), "received");
	put("\nNom -> name\n", 13);
	assert_int_equal(map_read(&m, path, &f), -1);
	assert_non_null(strstr(f.text, "line 2: \"name\" is not a field"));
	map_clear(&m);
}

/* The column with numbers is the donor, whichever stands first. */
static void test_donor_column(void **state)
{
	(void)state;
	struct opened *o = OPEN("serial;Donateur;SIRET\nA123;Mairie;21310555400017\n");
	list_find_owner(&o->list);
	assert_int_equal(o->list.column[1].passed, PASSED_TWICE);
	assert_int_equal(o->list.column[2].passed, PASSED_NOT);
	row(o, 2, "donor", "21310555400017");
	ends(o);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_titles), cmocka_unit_test(test_misspelt),
		cmocka_unit_test(test_rows), cmocka_unit_test(test_letters),
		cmocka_unit_test(test_spoilt), cmocka_unit_test(test_errors),
		cmocka_unit_test(test_amounts), cmocka_unit_test(test_donor_column),
		cmocka_unit_test(test_dates),
		cmocka_unit_test(test_ambiguous_dates), cmocka_unit_test(test_no_serials),
		cmocka_unit_test(test_shifted_rows), cmocka_unit_test(test_map),
		cmocka_unit_test(test_owner), cmocka_unit_test(test_model),
		cmocka_unit_test(test_tables), cmocka_unit_test(test_two_serials),
		cmocka_unit_test(test_html),
	};
	close(mkstemp(path));
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	unlink(path);
	return failed;
}
