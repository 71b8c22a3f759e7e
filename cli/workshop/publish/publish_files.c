/*
 * The files of a publication: CSV and its Table Schema for programs, a French workbook and the same
 * as CSV for people, and a README.
 */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/workshop/documents/book.h"
#include "cli/workshop/publish/internal.h"
#include "proto/event/event.h"
#include "proto/input/input.h"

/* --- lines --- */

struct line_text {
	const char *region;
	int64_t number[1 + PUBLISHED_COUNT];
	enum figure_status status[PUBLISHED_COUNT];
	uint64_t unattributed;
};

#define UNATTRIBUTED_NAME "remises_non_attribuees"
#define UNATTRIBUTED_TITLE "Remises pas encore attribuées (tout le réseau)"
#define STATUS_TITLE_SIZE 96

static const char *status_title(unsigned column, char out[STATUS_TITLE_SIZE])
{
	const struct figure_column *of = &figure_column[column];
	snprintf(out, STATUS_TITLE_SIZE, "%s (statut %s)", of->title, published_figure[of->number].id);
	return out;
}

static struct line_text line_text(const struct published_line *line)
{
	struct line_text t = { *line->region ? line->region + 3 : "", { line->reporting },
			       .unattributed = published_unattributed(line) };
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		t.number[1 + i] = published_value(line, i, &t.status[i]);
	return t;
}

struct csv {
	const struct publishing *p;
	struct buffer *out;
};

static void add_numbers(struct buffer *out, char between, const struct line_text *t)
{
	for (unsigned i = 0; i <= PUBLISHED_COUNT; i++) {
		if (t->number[i] < 0)
			write_format(out, "%c%s", between, published_word(t->number[i]));
		else
			write_format(out, "%c%lld", between, (long long)t->number[i]);
	}
}

/* The columns that end a line. */
static void add_statuses(struct buffer *out, char between, const struct line_text *t,
			 const char *name(enum figure_status status))
{
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		write_format(out, "%c%s", between, name(t->status[i]));
	write_format(out, "%c%llu\r\n", between, (unsigned long long)t->unattributed);
}

/* --- CSV for programs --- */

#define CODE_FORM "^(FR|ND|R[0-9]{2}|0[1-9]|[1-8][0-9]|9[0-5]|2[AB]|9[78][0-9])$"

/* The columns beside the figures. The last ones stand behind them. */
static const struct about {
	const char *name, *type, *title, *text, *pattern, *example;
} about[] = {
	{ "periode", "string", "Période",
	  "Mois (2026-03), trimestre (2026-T1), année civile (2026), ou suite de mois "
	  "(2026-01/2026-06) quand l'année n'est pas entière.",
	  "^[0-9]{4}(-T[1-4]|-[0-9]{2}(/[0-9]{4}-[0-9]{2})?)?$", "2026-03" },
	{ "periode_debut", "date", "Premier jour", "Premier jour de la période.", NULL,
	  "2026-03-01" },
	{ "periode_fin", "date", "Dernier jour", "Dernier jour de la période.", NULL,
	  "2026-03-31" },
	{ "territoire_niveau", "string", "Niveau",
	  "pays, region, departement, ou inconnu : le lieu n'est "
	  "pas enregistré.",
	  "^(pays|region|departement|inconnu)$", "departement" },
	{ "territoire_code", "string", "Code du territoire",
	  "Code INSEE du département : celui du "
	  "bénéficiaire pour les ménages modestes, sinon celui de l'atelier ; R76 : la région 76 ; "
	  "FR : tout le réseau ; ND : non renseigné.",
	  CODE_FORM, "31" },
	{ "territoire_nom", "string", "Territoire", "Nom du territoire.", NULL, "Haute-Garonne" },
	{ "region_nom", "string", "Région", "Région du département ; vide pour tout le réseau.",
	  NULL, "Occitanie" },
	{ "ateliers_declarants", "integer", "Ateliers déclarants",
	  "Ateliers du territoire qui ont au moins un "
	  "appareil ou une action compté dans la période et le territoire ; vide pour une région.",
	  NULL, "12" },
	{ "source", "string", "Source",
	  "Nom du réseau, et date à laquelle les chiffres sont arrêtés.", NULL, NULL },
	{ "licence", "string", "Licence", "Licence de réutilisation.", NULL,
	  "Licence Ouverte 2.0" },
	{ "region_code", "string", "Code de la région",
	  "Code INSEE de la région du département ; vide pour "
	  "tout le réseau.",
	  "^[0-9]{2}$", "76" },
};
#define ABOUT_COUNT (sizeof about / sizeof *about)
#define ABOUT_LAST 3

/* No name of a territory has a comma; the source does. */
static void add_line(void *ctx, const struct published_line *line)
{
	const struct csv *csv = ctx;
	const struct line_text t = line_text(line);
	write_format(csv->out, "%s,%s,%s,%s,%s,%s,%s", line->period, line->first, line->last,
		     line->level, line->code, line->name, t.region);
	add_numbers(csv->out, ',', &t);
	write_format(csv->out, ",\"" PUBLISH_SOURCE "\"," PUBLISH_LICENCE ",%.2s", csv->p->network,
		     csv->p->counted, line->region);
	add_statuses(csv->out, ',', &t, figure_status_name);
}

void publish_csv(const struct publishing *p, struct buffer *out)
{
	for (unsigned i = 0; i < ABOUT_COUNT - ABOUT_LAST; i++)
		write_format(out, "%s,", about[i].name);
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		write_format(out, "%s,", figure_column[i].name);
	write_format(out, "source,licence,region_code");
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		write_format(out, ",%s_statut", figure_column[i].name);
	write_format(out, "," UNATTRIBUTED_NAME "\r\n");
	publish_lines(p, add_line, &(struct csv){ p, out });
}

/* --- its schema --- */

static json_t *about_field(const struct about *a)
{
	const bool number = !strcmp(a->type, "integer");
	json_t *rules = json_pack("{s:b}", "required", !number && strncmp(a->name, "region", 6));
	json_t *field = json_pack("{s:s, s:s, s:s, s:s}", "name", a->name, "type", a->type, "title",
				  a->title, "description", a->text);
	if (a->pattern)
		json_object_set_new(rules, "pattern", json_string(a->pattern));
	if (number)
		json_object_set_new(rules, "minimum", json_integer(0));
	if (a->example)
		json_object_set_new(field, "example", json_string(a->example));
	json_object_set_new(field, "constraints", rules);
	return field;
}

/* Whose territory a figure is about. */
static const char *place_text(const struct published *of)
{
	if (of == &published_figure[PUBLISHED_DATA_LEFT])
		return "Seulement pour tout le réseau.";
	if (of < published_figure + HOUSEHOLD_NUMBERS)
		return "Par territoire du bénéficiaire, pour les années terminées ; vide : pas publié "
		       "ainsi, ou pas encore ; secret : masqué par le secret statistique.";
	return "Par département de l'atelier.";
}

/* The French definition of a column, as the page /data/ gives it. */
static const char *meaning(unsigned column)
{
	return published_text[figure_column[column].number].meaning[0];
}

static json_t *figure_field(unsigned i)
{
	const struct published *of = &published_figure[figure_column[i].number];
	const struct figure *d = figure_find(of->id);
	char text[1024];
	snprintf(text, sizeof text, "%s : %s %s", d->id, meaning(i), place_text(of));
	return json_pack("{s:s, s:s, s:s, s:s, s:s, s:{s:b, s:i}}", "name", figure_column[i].name,
			 "type", "integer", "title", d->label_fr, "description", text, "example",
			 "120", "constraints", "required", 0, "minimum", 0);
}

static void add_status_fields(json_t *fields)
{
	static const struct about unattributed = {
		UNATTRIBUTED_NAME, "integer", UNATTRIBUTED_TITLE, "Appareils remis pendant la période, "
		"dans tout le réseau, dont l'atelier n'a pas encore déclaré le département et le public.",
		NULL, "20",
	};
	char name[64], title[STATUS_TITLE_SIZE];
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++) {
		snprintf(name, sizeof name, "%s_statut", figure_column[i].name);
		json_t *field = about_field(&(struct about){
			name, "string", status_title(i, title), "exact ; at_least : le chiffre est un "
			"minimum ; unknown : pas encore connu ; secret : masqué, ou jamais publié à ce niveau.",
			"^(exact|at_least|unknown|secret)$", "exact" });
		/* "secret" is one of the schema's missing values */
		json_object_set_new(json_object_get(field, "constraints"), "required",
				    json_false());
		json_array_append_new(fields, field);
	}
	json_array_append_new(fields, about_field(&unattributed));
}

static json_t *schema(const struct publishing *p)
{
	json_t *fields = json_array();
	for (unsigned i = 0; i < ABOUT_COUNT - ABOUT_LAST; i++)
		json_array_append_new(fields, about_field(&about[i]));
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		json_array_append_new(fields, figure_field(i));
	for (unsigned i = ABOUT_COUNT - ABOUT_LAST; i < ABOUT_COUNT; i++)
		json_array_append_new(fields, about_field(&about[i]));
	add_status_fields(fields);
	return json_pack(
		"{s:s, s:s, s:s, s:s, s:s, s:s, s:[s,s], s:[s,s], s:o}", "$schema",
		"https://frictionlessdata.io/schemas/table-schema.json", "name",
		"reconditionnement-solidaire", "title",
		"Reconditionnement informatique solidaire : chiffres par mois, trimestre et territoire",
		"description",
		"Appareils collectés, reconditionnés et remis par les "
		"ateliers d'un réseau, comptés dans leurs journaux signés.",
		"version", "1.2.0", "created", p->counted, "missingValues", "", "secret",
		"primaryKey", "periode", "territoire_code", "fields", fields);
}

int publish_schema(const struct publishing *p, struct buffer *out, struct fault *f)
{
	json_t *j = schema(p);
	char *text = j ? json_dumps(j, JSON_INDENT(2)) : NULL;
	json_decref(j);
	if (!text)
		return json_refuse(f);
	write_format(out, "%s\n", text);
	free(text);
	return 0;
}

/* --- CSV for people --- */

#define TEXTS 6

static const struct book_column text_column[TEXTS] = {
	{ "Période", 16, BOOK_TEXT }, { "Du", 11, BOOK_DATE }, { "Au", 11, BOOK_DATE },
	{ "Code", 6, BOOK_TEXT }, { "Territoire", 24, BOOK_TEXT }, { "Région", 26, BOOK_TEXT },
};

/* "2026-03-31" as 31/03/2026. */
static const char *french_day(const char *iso, char out[11])
{
	snprintf(out, 11, "%.2s/%.2s/%.4s", iso + 8, iso + 5, iso);
	return out;
}

/* "2026-03" as mars 2026, "2026-T1" as T1 2026; other periods as they are. */
static const char *french_period(const char *period, char out[24])
{
	static const char *const name[] = {
		"janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août",
			"septembre",
		"octobre", "novembre", "décembre",
	};
	unsigned year, month;
	if (strlen(period) == 7 && sscanf(period, "%4u-%2u", &year, &month) == 2 && month >= 1 &&
	    month <= 12)
		snprintf(out, 24, "%s %u", name[month - 1], year % 10000);
	else if (strchr(period, 'T'))
		snprintf(out, 24, "%s %.4s", strchr(period, 'T'), period);
	else
		snprintf(out, 24, "%s", period);
	return out;
}

/* A spreadsheet takes the code 01 for the number 1, so it also stands behind the name. */
static void add_french(void *ctx, const struct published_line *line)
{
	const struct csv *csv = ctx;
	const struct line_text t = line_text(line);
	char period[24], first[11], last[11];
	write_format(csv->out, "%s;%s;%s;%s;%s (%s);%s", french_period(line->period, period),
		     french_day(line->first, first), french_day(line->last, last), line->code,
		     line->name, line->code, t.region);
	add_numbers(csv->out, ';', &t);
	write_format(csv->out, ";" PUBLISH_SOURCE ";" PUBLISH_LICENCE, csv->p->network,
		     csv->p->counted);
	add_statuses(csv->out, ';', &t, figure_status_french);
}

void publish_french_csv(const struct publishing *p, struct buffer *out)
{
	char title[STATUS_TITLE_SIZE];
	write_format(out, "\xef\xbb\xbf");   /* spreadsheets take it for UTF-8 */
	for (unsigned i = 0; i < TEXTS; i++)
		write_format(out, "%s;", text_column[i].title);
	write_format(out, "Ateliers déclarants");
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		write_format(out, ";%s", figure_column[i].title);
	write_format(out, ";Source;Licence");
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		write_format(out, ";%s", status_title(i, title));
	write_format(out, ";" UNATTRIBUTED_TITLE "\r\n");
	publish_lines(p, add_french, &(struct csv){ p, out });
}

/* --- workbook --- */

/* After the texts: the workshops, the indicators, their statuses, the unattributed hand-overs. */
#define NUMBERS (1 + 2 * PUBLISHED_COUNT + 1)
/* book_numbers() writes a word for a negative number. Statuses descend from this one. */
#define FIRST_STATUS (PUBLISHED_NEVER - 1)

static const char *book_word(int64_t value)
{
	if (value > FIRST_STATUS)
		return published_word(value);
	return figure_status_french((enum figure_status)(FIRST_STATUS - value));
}

static void add_row(void *ctx, const struct published_line *line)
{
	const struct line_text t = line_text(line);
	char period[24];
	const char *const cell[TEXTS] = {
		french_period(line->period, period), line->first, line->last, line->code,
		line->name, t.region,
	};
	int64_t number[NUMBERS] = { [NUMBERS - 1] = (int64_t)t.unattributed };
	memcpy(number, t.number, sizeof t.number);
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		number[1 + PUBLISHED_COUNT + i] = FIRST_STATUS - (int64_t)t.status[i];
	book_numbers(ctx, cell, TEXTS, number, NUMBERS, book_word);
}

static void add_columns(struct book *s)
{
	static const struct book_column column[] = {
		{ "Colonne", 36, BOOK_TEXT }, { "Territoire", 20, BOOK_TEXT }, { "Ce qui est compté", 90, BOOK_TEXT },
		{ NULL, 0, BOOK_TEXT },
	};
	book_table(s, "Colonnes", column);
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++) {
		const struct published *of = &published_figure[figure_column[i].number];
		book_row(s, (const char *[]){
			figure_column[i].title, of->by_household ? "du bénéficiaire" : "de l'atelier",
			meaning(i),
		});
	}
}

/* What was chosen, and where it is from. */
static void add_source(const struct publishing *p, struct book *s)
{
	static const struct book_column column[] = {
		{ "À propos", 16, BOOK_TEXT }, { "", 90, BOOK_TEXT }, { NULL, 0, BOOK_TEXT },
	};
	char source[NETWORK_MAX + 64], small[128], period[64], from[24], to[24];
	book_table(s, "Source", column);
	snprintf(period, sizeof period, "%s à %s", french_period(p->from, from),
		 french_period(p->to, to));
	snprintf(source, sizeof source, PUBLISH_SOURCE, p->network, p->counted);
	snprintf(small, sizeof small, "Chiffre masqué pour protéger les ménages (seuil : %u), ou "
		 "jamais publié à ce niveau si la case est vide", p->threshold);
	book_row(s, (const char *[]){ "Période", period });
	book_row(s, (const char *[]){ "Territoire", "Tout le réseau, par région et département" });
	book_date(s, "État des journaux", p->counted);
	book_row(s, (const char *[]){ "Source", source });
	book_row(s, (const char *[]){ "Licence", PUBLISH_LICENCE });
	book_row(s, (const char *[]){ "secret", small });
}

int publish_book(const struct publishing *p, struct buffer *out, struct fault *f)
{
	struct book_column column[TEXTS + NUMBERS + 1] = { { NULL, 0, BOOK_TEXT } };
	char title[PUBLISHED_COUNT][STATUS_TITLE_SIZE];
	struct civil when;
	struct book *s;
	int rc;
	if (civil_read("counted", p->counted, &when, f) < 0)
		return -1;
	s = book_create("Reconditionnement solidaire", civil_to_ms(&when));
	if (!s)
		return fault_words(f, FAULT_IO, book_refusal);
	memcpy(column, text_column, sizeof text_column);
	column[TEXTS] = (struct book_column){ "Ateliers déclarants", 12, BOOK_TEXT };
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		column[TEXTS + 1 + i] = (struct book_column){ figure_column[i].title, 18,
							      BOOK_TEXT };
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++)
		column[TEXTS + 1 + PUBLISHED_COUNT + i] =
			(struct book_column){ status_title(i, title[i]), 18, BOOK_TEXT };
	column[TEXTS + NUMBERS - 1] = (struct book_column){ UNATTRIBUTED_TITLE, 18, BOOK_TEXT };
	book_table(s, "Chiffres", column);
	publish_lines(p, add_row, s);
	add_columns(s);
	add_source(p, s);
	rc = book_finish(s, out, f);
	book_destroy(s);
	return rc;
}

/* --- README --- */

static const char head[] =
	"# Reconditionnement informatique solidaire\n\n"
	"Appareils collectés, reconditionnés et remis par les ateliers du réseau %s,\n"
	"de %s à %s, par mois, par trimestre et par territoire. Les ménages modestes comptent\n"
	"dans le territoire où ils habitent. Les autres chiffres comptent dans celui de l'atelier.\n\n"
	"- Source : les journaux signés des ateliers, arrêtés au %.10s.\n"
	"- Licence : Licence Ouverte 2.0 (Etalab). Citez la source et la date.\n"
	"- Les ateliers déclarent parfois avec retard : une prochaine publication peut corriger les mois\n"
	"  passés.\n\n"
	"## Fichiers\n\n"
	"| fichier | contenu |\n"
	"| --- | --- |\n"
	"| indicateurs.csv | les chiffres, pour les programmes : UTF-8, virgules, "
	"une ligne par période et territoire |\n"
	"| schema.json | la description des colonnes d'indicateurs.csv (Table Schema) |\n"
	"| tableur.xlsx, tableur.csv | les mêmes chiffres, pour un tableur, avec des titres en français |\n"
	"| horizon.txt | la liste des journaux pris en compte, avec leur taille et leur empreinte |\n"
	"| publication.txt | la signature de la publication, avec l'empreinte de chaque fichier |\n"
	"| members.bundle | la preuve que le signataire est membre du réseau |\n\n"
	"## Statut des chiffres\n\n"
	"Chaque chiffre a une colonne de statut. Une case vide ne vaut jamais zéro.\n\n"
	"| statut | sens |\n"
	"| --- | --- |\n"
	"| exact | tout ce que les ateliers ont enregistré est compté |\n"
	"| at_least (au moins) | le vrai nombre peut être plus élevé |\n"
	"| unknown (pas encore connu) | rien n'est compté, mais des données manquent ; la case est vide |\n"
	"| secret, avec « secret » dans la case | le chiffre est masqué pour protéger les ménages |\n"
	"| secret, avec une case vide | le chiffre n'est jamais publié à ce niveau |\n\n"
	"Quelle que soit sa valeur, la colonne partis_avec_donnees n'est publiée que pour tout le\n"
	"réseau : elle a le statut secret dans tous les autres territoires. De même, les chiffres des\n"
	"ménages modestes ne sont publiés que pour les années terminées, à partir du 10 janvier.\n\n"
	"Les ateliers déclarent le public des bénéficiaires par totaux d'au moins dix remises. La colonne\n"
	UNATTRIBUTED_NAME " compte les remises qui attendent un tel total. Un chiffre est un\n"
	"minimum si un atelier du territoire n'a rien enregistré depuis plus de 31 jours.\n\n";

static const char secrecy[] =
	"## Chiffres arrondis ou masqués\n\n"
	"La colonne remis_menages_modestes est l'indicateur I03 de France Numérique Ensemble (FNE). Pour\n"
	"que personne ne puisse être reconnu, ce chiffre et ses deux parts (menages_modestes_confirmes et\n"
	"menages_modestes_effaces) sont arrondis vers le bas à un multiple de %u, et masqués quand ils\n"
	"sont petits. Ce sont donc toujours des minimums.\n\n"
	"Les remises déclarées en retard sont ajoutées le 10 d'un mois, quand elles sont assez nombreuses.\n"
	"Les pages publiques du hub affichent les mêmes chiffres.\n\n";

static const char tail[] =
	"\n"
	"## Vérifier\n\n"
	"Pour vérifier que ces fichiers n'ont pas été modifiés depuis leur signature, lancez cette commande\n"
	"dans leur dossier. CLÉ est la clé publique de l'autorité du réseau.\n\n"
	"    trac verify . --authority CLÉ\n\n"
	"Tout nœud du réseau qui a les journaux peut recalculer les chiffres :\n\n"
	"    trac indicators --at .\n\n"
	"Avec la même version de trac, le hub qui a publié ce dossier peut le recréer à l'identique, en\n"
	"ajoutant --publish AUTRE-DOSSIER. Un autre hub obtient les mêmes chiffres.\n\n"
	"## In English\n\n"
	"Computers collected, refurbished and handed over by the workshops of a network, by month and\n"
	"département. Numbers that are \"secret\" are hidden by statistical secrecy. The columns\n"
	"*_statut state whether a number is exact, a lower bound, or not yet known. An empty cell with\n"
	"the status secret is never published at that level. Open Licence 2.0.\n";

void publish_readme(const struct publishing *p, struct buffer *out)
{
	write_format(out, head, p->network, p->from, p->to, p->counted);
	if (p->threshold > 1)
		write_format(out, secrecy, p->threshold);
	write_format(out, "## Ce qui est compté\n\n| colonne | indicateur | définition |\n"
		     "| --- | --- | --- |\n");
	for (unsigned i = 0; i < PUBLISHED_COUNT; i++) {
		const char *id = published_figure[figure_column[i].number].id;
		write_format(out, "| %s | %s | %s |\n", figure_column[i].name, id, meaning(i));
	}
	write_format(out, "%s", tail);
}
