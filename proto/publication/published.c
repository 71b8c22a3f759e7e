/* What anybody may see. */
#include "proto/publication/publication.h"

const struct published published_figure[PUBLISHED_COUNT] = {
	[PUBLISHED_HOUSEHOLDS] = { "I03", true },
	[PUBLISHED_ERASED] = { "I03e", true },
	[PUBLISHED_SURE] = { "I03c", true },
	[PUBLISHED_GIVEN] = { "I03t", false },
	[PUBLISHED_DATA_LEFT] = { "I03d", false },
	[PUBLISHED_COLLECTED] = { "I01", false },
	[PUBLISHED_MADE] = { "I02", false },
	[PUBLISHED_MADE_SURE] = { "I02c", false },
	[PUBLISHED_PEOPLE] = { "I16", false },
	[PUBLISHED_WASTE] = { "I21", false },
};

/* Programs read these names, so none ever changes. */
const struct figure_column figure_column[PUBLISHED_COUNT] = {
	{ PUBLISHED_COLLECTED, "appareils_collectes", "Collectés (atelier)" },
	{ PUBLISHED_MADE, "appareils_reconditionnes", "Déclarés reconditionnés (atelier)" },
	{ PUBLISHED_MADE_SURE, "reconditionnes_confirmes", "dont testés et effacés" },
	{ PUBLISHED_GIVEN, "appareils_mis_a_disposition", "Remis, tous publics (atelier)" },
	{ PUBLISHED_HOUSEHOLDS, "remis_menages_modestes", "Remis à des ménages modestes" },
	{ PUBLISHED_SURE, "menages_modestes_confirmes", "dont testés et effacés" },
	{ PUBLISHED_DATA_LEFT, "partis_avec_donnees", "Partis avec des données" },
	{ PUBLISHED_PEOPLE, "personnes_accompagnees", "Personnes accompagnées (atelier)" },
	{ PUBLISHED_WASTE, "appareils_remis_deee", "Remis à la filière DEEE (atelier)" },
	{ PUBLISHED_ERASED, "menages_modestes_effaces", "Ménages modestes : effacement enregistré" },
};

const struct published_text published_text[PUBLISHED_COUNT] = {
	[PUBLISHED_COLLECTED] = { { "Appareils collectés", "Devices collected" },
		{ "Appareils venus de l'extérieur du réseau, comptés dans le département du premier atelier.",
		  "Devices that came from outside the network, counted in the first workshop's département." } },
	[PUBLISHED_MADE] = { { "Déclarés reconditionnés", "Declared refurbished" },
		{ "Appareils de tous types, écrans compris, qu'un atelier a déclarés prêts à être remis.",
		  "Devices of all types, including screens, that a workshop declared ready to be given." } },
	[PUBLISHED_MADE_SURE] = { { "Reconditionnés, testés et effacés", "Refurbished, tested and erased" },
		{ "Appareils déclarés reconditionnés dont les tests et l'effacement sont enregistrés "
		  "(décret n°\u00a02022-190).",
		  "Devices declared refurbished whose tests and erasure are recorded (décret n° 2022-190)." } },
	[PUBLISHED_GIVEN] = { { "Remis à des bénéficiaires", "Given to recipients" },
		{ "Appareils remis à une personne, quels que soient ses revenus, comptés là où est l'atelier.",
		  "Devices given to a person, whatever their income, counted where the workshop is." } },
	[PUBLISHED_HOUSEHOLDS] = { { "Remis à des ménages modestes (indicateur FNE, I03)",
				     "Given to low-income households (FNE indicator, I03)" },
		{ "Ordinateurs, tablettes et téléphones reconditionnés donnés, prêtés, loués ou vendus à prix "
		  "solidaire à un ménage que l'atelier a noté modeste ou précaire.",
		  "Refurbished computers, tablets and phones given, lent, rented or sold at a solidarity price "
		  "to a household that the workshop recorded as low-income or precarious." } },
	[PUBLISHED_SURE] = { { "Ménages modestes\u00a0: testés et effacés",
			       "Low-income households: tested and erased" },
		{ "Appareils remis à des ménages modestes dont les tests et l'effacement sont enregistrés.",
		  "Devices given to low-income households whose tests and erasure are recorded." } },
	[PUBLISHED_ERASED] = { { "Ménages modestes\u00a0: effacement enregistré",
				 "Low-income households: erasure recorded" },
		{ "Appareils remis à des ménages modestes dont chaque disque enregistré est effacé "
		  "ou détruit, ou qui n'en ont pas.",
		  "Devices given to low-income households whose recorded disks are all erased or "
		  "destroyed, or that have none." } },
	[PUBLISHED_DATA_LEFT] = { { "Partis sans effacement enregistré",
				    "Left without a recorded wipe" },
		{ "Appareils remis sans effacement enregistré d'un disque, ou après un effacement raté.",
		  "Devices given without a recorded wipe of a disk, or after a failed wipe." } },
	[PUBLISHED_PEOPLE] = { { "Personnes accompagnées", "People supported" },
		{ "Personnes présentes aux accompagnements des ateliers, hors professionnels.",
		  "People who attended a workshop's support sessions, excluding professionals." } },
	[PUBLISHED_WASTE] = { { "Remis à la filière des déchets", "Handed over as waste" },
		{ "Appareils remis à la filière des déchets électriques et électroniques (DEEE).",
		  "Devices handed over as waste electrical and electronic equipment (WEEE)." } },
};
