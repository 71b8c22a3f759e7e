/* The definitions of the figures. */
#include "proto/indicators/indicators.h"

#define AT_WORKSHOP (ALONG_TIME | ALONG_WORKSHOP)
#define FROM_ORIGIN (AT_WORKSHOP | ALONG_ORIGIN)
#define EVERYWHERE (FROM_ORIGIN | ALONG_DESTINATION)

const struct figure figures[] = {
	{ "I01", "Devices collected", "Appareils collectés", UNIT_COUNT,
	  MEASURE_COLLECTED, 0, 0, FROM_ORIGIN,
	  "Devices that entered the network from outside, counted once per passage through the "
	  "network, at the first workshop that received them.",
	  "Appareils venus de l'extérieur du réseau, comptés une fois par passage, dans le "
	  "premier atelier qui les a reçus." },
	{ "I02", "Devices declared refurbished", "Appareils déclarés reconditionnés", UNIT_COUNT,
	  MEASURE_REFURBISHED, 0, 0, FROM_ORIGIN,
	  "Devices of any type, including screens, that were declared refurbished. Each counts "
	  "once, in the first month at whose end its declaration held.",
	  "Appareils de tous types, écrans compris, déclarés reconditionnés. Chacun compte une fois, "
	  "dans le premier mois à la fin duquel sa déclaration restait valable." },
	{ "I02c", "Of these confirmed: tested and erased",
	  "Dont confirmés : testés et effacés", UNIT_COUNT,
	  MEASURE_REFURBISHED_CONFIRMED, 0, 0, FROM_ORIGIN,
	  "Devices of I02 whose recorded tests, repairs and wipes show that they may be called "
	  "refurbished (décret n° 2022-190).",
	  "Appareils d'I02 dont les tests, réparations et effacements enregistrés montrent qu'ils peuvent "
	  "être dits reconditionnés (décret n° 2022-190)." },
	{ "I02e", "Of these with a recorded erasure", "Dont effacement enregistré", UNIT_COUNT,
	  MEASURE_REFURBISHED_ERASED, 0, 0, FROM_ORIGIN,
	  "Devices of I02 on which no data is left according to the records, whatever their test "
	  "results.",
	  "Appareils d'I02 où il ne reste pas de données d'après ce qui est enregistré, quels que soient "
	  "leurs tests." },
	{ "I02f", "Of these with complete tests", "Dont tests complets", UNIT_COUNT,
	  MEASURE_REFURBISHED_TESTED, 0, 0, FROM_ORIGIN,
	  "Devices of I02 whose functions were all tested and work, whatever the state of their "
	  "disks.",
	  "Appareils d'I02 dont toutes les fonctions ont été testées et marchent, quoi qu'on sache de leurs "
	  "disques." },
	{ "I02xd", "Left out of I02: data on a disk", "Hors I02 : données sur un disque", UNIT_COUNT,
	  MEASURE_LAPSED_DATA, 0, 0, FROM_ORIGIN,
	  "Devices declared refurbished while a disk still held data, and not declared again after "
	  "the wipe.",
	  "Déclarés reconditionnés alors qu'un disque portait des données, et pas de nouveau après son "
	  "effacement." },
	{ "I02xf", "Left out of I02: failed afterwards", "Hors I02 : échec par la suite", UNIT_COUNT,
	  MEASURE_LAPSED_FAILED, 0, 0, FROM_ORIGIN,
	  "Devices declared refurbished that failed a test or an audit later in the same month, and "
	  "were not declared again.",
	  "Déclarés reconditionnés avant un test ou un audit en échec du même mois, et pas de nouveau "
	  "depuis." },
	{ "I03", "Declared given to low-income households (FNE)",
	  "Déclarés remis à des ménages modestes (FNE)", UNIT_COUNT,
	  MEASURE_FNE, 0, 0, EVERYWHERE,
	  "Desktops, laptops, tablets and smartphones declared refurbished and given, lent, rented "
	  "or sold at a solidarity price to a low-income or precarious household.",
	  "Ordinateurs, tablettes et smartphones déclarés reconditionnés qu'un ménage modeste ou "
	  "précaire a reçus : dons, prêts, locations et ventes solidaires." },
	{ "I03e", "Of these with a recorded erasure", "Dont effacement enregistré", UNIT_COUNT,
	  MEASURE_FNE_ERASED, 0, 0, EVERYWHERE,
	  "Devices of I03 that have no disk, or whose disks are all recorded as erased or "
	  "destroyed without doubt.",
	  "Appareils d'I03 dont chaque disque est enregistré comme effacé ou détruit sans aucun doute, ou qui "
	  "n'en ont pas." },
	{ "I03f", "Of these with complete tests", "Dont tests complets", UNIT_COUNT,
	  MEASURE_FNE_TESTED, 0, 0, EVERYWHERE,
	  "Devices of I03 whose functions were all tested and work.",
	  "Appareils d'I03 dont toutes les fonctions ont été testées et marchent." },
	{ "I03c", "Of these confirmed: tested and erased",
	  "Dont confirmés : testés et effacés", UNIT_COUNT,
	  MEASURE_FNE_CONFIRMED, 0, 0, EVERYWHERE,
	  "Devices of I03 that may be called refurbished according to the records, and that left "
	  "without data.",
	  "Appareils d'I03 qui peuvent être dits reconditionnés d'après ce qui est enregistré, et partis "
	  "sans données." },
	{ "I03xr", "Left out of I03: not declared refurbished",
	  "Hors I03 : pas déclarés reconditionnés", UNIT_COUNT, MEASURE_OUT_MADE, 0, 0, EVERYWHERE,
	  "Computers and phones that a low-income household received without a valid declaration "
	  "as refurbished, or at the market price.",
	  "Ordinateurs et téléphones qu'un ménage modeste a reçus sans déclaration de "
	  "reconditionnement valable, ou au prix du marché." },
	{ "I03xt", "Left out of I03: other devices", "Hors I03 : autres appareils", UNIT_COUNT,
	  MEASURE_OUT_TYPE, 0, 0, EVERYWHERE,
	  "Devices that a low-income household received and that are not computers, tablets or "
	  "smartphones.",
	  "Appareils reçus par un ménage modeste qui ne sont ni des ordinateurs, ni des tablettes, "
	  "ni des smartphones." },
	{ "I03xp", "Left out of I03: incomplete", "Hors I03 : remises incomplètes", UNIT_COUNT,
	  MEASURE_OUT_PUBLIC, 0, 0, EVERYWHERE,
	  "Hand-overs that may count in I03, but lack the recipient's situation, the type of "
	  "device or the kind of hand-over.",
	  "Remises qui pourraient compter dans I03, mais sans la situation du bénéficiaire, le type "
	  "d'appareil ou le mode de remise." },
	{ "I03t", "Made available in all", "Remis au total", UNIT_COUNT,
	  MEASURE_DISTRIBUTED, 0, 0, EVERYWHERE,
	  "Devices handed over to a final user of any kind, excluding those given to public bodies "
	  "or intermediaries.",
	  "Appareils remis à un bénéficiaire, quels que soient ses revenus. Les remises à un "
	  "organisme public ou à un intermédiaire ne comptent pas." },
	{ "I03d", "Made available without a recorded wipe",
	  "Remis sans effacement enregistré", UNIT_COUNT,
	  MEASURE_DATA_LEFT, 0, 0, EVERYWHERE,
	  "Devices of I03t that left without a recorded erasure: a wipe was missing, failed or in "
	  "doubt, or no disk was recorded.",
	  "Appareils d'I03t partis sans effacement enregistré : effacement absent, échoué ou douteux, "
	  "ou aucun disque enregistré." },
	{ "I03q", "Share in priority districts (QPV)", "Part en quartier prioritaire (QPV)",
	  UNIT_PERCENT, MEASURE_PRIORITY, MEASURE_PRIORITY_KNOWN, 0, EVERYWHERE,
	  "Devices given in a priority district, as a share of the devices of I03t for which this "
	  "is recorded.",
	  "Part des appareils remis en quartier prioritaire, parmi ceux d'I03t dont le quartier "
	  "est précisé." },
	{ "I03qu", "Left out of I03q: district not said", "Hors I03q : quartier non précisé",
	  UNIT_COUNT, MEASURE_PRIORITY_UNKNOWN, 0, 0, EVERYWHERE,
	  "Devices of I03t for which it is not recorded whether they were given in a priority "
	  "district.",
	  "Appareils d'I03t dont on ne sait pas s'ils ont été remis en quartier prioritaire." },
	{ "I03n", "Requests met", "Demandes satisfaites", UNIT_COUNT,
	  MEASURE_NEEDS_MET, 0, 0, AT_WORKSHOP,
	  "Hand-overs that answer a household's request, whenever that request was made.",
	  "Remises qui répondent à la demande d'un ménage, quelle que soit la date de la demande." },
	{ "I03r", "Requests received", "Demandes reçues", UNIT_COUNT,
	  MEASURE_NEEDS, 0, 0, AT_WORKSHOP,
	  "Requests of households that were recorded.",
	  "Demandes de ménages enregistrées." },
	/* 2 million over 2023-2027, about 400,000 a year */
	{ "I04", "Progress towards the FNE target", "Avancement FNE", UNIT_PERCENT,
	  MEASURE_FNE_PROGRAMME, 0, 2000000, EVERYWHERE,
	  "I03 from 2023 to 2027, as a share of the programme's target of 2 million devices.",
	  "I03 de 2023 à 2027, sur les 2 millions d'appareils du programme." },
	{ "I05", "Solidarity rate", "Taux solidaire", UNIT_PERCENT,
	  MEASURE_SOLIDARITY, MEASURE_DISTRIBUTED, 0, EVERYWHERE,
	  "Gifts and sales at a solidarity price, as a share of I03t.",
	  "Dons et ventes à prix solidaire, sur I03t." },
	{ "I05m", "Solidarity rate: median of structures",
	  "Taux solidaire : médiane des structures", UNIT_PERCENT,
	  MEASURE_SOLIDARITY_MEDIAN, MEASURE_SOLIDARITY_BASE, 0, EVERYWHERE,
	  "The median of the solidarity rates of all structures, each with the same weight.",
	  "Le taux solidaire de la structure médiane, chaque structure pesant autant." },
	{ "I06", "Reuse rate (flow)", "Taux de réemploi (flux)", UNIT_PERCENT,
	  MEASURE_REFURBISHED, MEASURE_COLLECTED, 0, FROM_ORIGIN,
	  "I02 divided by I01 for the same period.", "I02 sur I01 de la même période." },
	{ "I07", "Reuse rate (cohort of known fate)",
	  "Taux de réemploi (cohorte au devenir connu)", UNIT_PERCENT,
	  MEASURE_FATE + FATE_DISTRIBUTED, MEASURE_FATE_KNOWN, 0, FROM_ORIGIN,
	  "Devices made available, as a share of the devices collected in the period whose fate is "
	  "known.",
	  "Part des appareils remis, parmi ceux collectés dans la période dont le devenir est connu." },
	{ "I08d", "Fate: made available", "Devenir : remis", UNIT_COUNT,
	  MEASURE_FATE + FATE_DISTRIBUTED, 0, 0, FROM_ORIGIN,
	  "Devices collected in the period that have been made available. The I08 values of all "
	  "fates add up to I01.",
	  "Collectés dans la période, et remis. La somme de tous les I08 est égale à I01." },
	{ "I08s", "Fate: in stock", "Devenir : en stock", UNIT_COUNT,
	  MEASURE_FATE + FATE_STOCK, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and declared refurbished, stored or reserved.",
	  "Collectés dans la période, et déclarés reconditionnés, rangés ou réservés." },
	{ "I08p", "Fate: dismantled for parts", "Devenir : démonté pour pièces", UNIT_COUNT,
	  MEASURE_FATE + FATE_PARTS, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and dismantled.", "Collectés dans la période, et démontés." },
	{ "I08w", "Fate: waste (WEEE)", "Devenir : DEEE", UNIT_COUNT,
	  MEASURE_FATE + FATE_WEEE, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and handed over as waste.",
	  "Collectés dans la période, et remis à la filière DEEE." },
	{ "I08r", "Fate: refused at intake", "Devenir : refusé à l'entrée", UNIT_COUNT,
	  MEASURE_FATE + FATE_REFUSED, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and refused by the workshop.",
	  "Collectés dans la période, et refusés par l'atelier." },
	{ "I08l", "Fate: lost or stolen", "Devenir : perdu ou volé", UNIT_COUNT,
	  MEASURE_FATE + FATE_LOST, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and reported lost or stolen.",
	  "Collectés dans la période, et déclarés perdus ou volés." },
	{ "I08u", "Fate: under way", "Devenir : en cours", UNIT_COUNT,
	  MEASURE_FATE + FATE_UNDERWAY, 0, 0, FROM_ORIGIN,
	  "Collected in the period, and still being worked on or in transfer.",
	  "Collectés dans la période, encore en atelier ou en transfert." },
	{ "I09", "Same department from collection to destination",
	  "Même département de la collecte à la destination", UNIT_PERCENT,
	  MEASURE_ALL_HERE, MEASURE_ALL_KNOWN, 0, EVERYWHERE,
	  "Solidarity distributions that stayed in the workshop's département, as a share of those "
	  "whose origin and destination are known.",
	  "Parmi les remises solidaires dont l'origine et la destination sont connues, "
	  "celles restées dans le département de l'atelier." },
	{ "I09c", "Collected in the department of the workshop",
	  "Collecté dans le département de l'atelier", UNIT_PERCENT,
	  MEASURE_COLLECTED_HERE, MEASURE_ORIGIN_KNOWN, 0, EVERYWHERE,
	  "Like I09, but considering only the origin.", "Comme I09, mais en ne tenant compte que de l'origine." },
	{ "I09d", "Given in the department of the workshop",
	  "Remis dans le département de l'atelier", UNIT_PERCENT,
	  MEASURE_GIVEN_HERE, MEASURE_GOAL_KNOWN, 0, EVERYWHERE,
	  "Like I09, but considering only the destination.",
	  "Comme I09, mais en ne tenant compte que de la destination." },
	{ "I09u", "Left out of I09: origin or destination unknown",
	  "Hors I09 : origine ou destination inconnue", UNIT_COUNT,
	  MEASURE_PLACE_UNKNOWN, 0, 0, EVERYWHERE,
	  "Solidarity distributions whose origin or destination is not recorded.",
	  "Remises solidaires dont l'origine ou la destination n'est pas enregistrée." },
	{ "I10", "Structures that mostly give in their department",
	  "Structures qui donnent surtout dans leur département", UNIT_PERCENT,
	  MEASURE_STRUCTURES_LOCAL, MEASURE_STRUCTURES, 0, EVERYWHERE,
	  "Structures with at least half of their solidarity distributions in their own département, "
	  "out of those whose destinations are known.",
	  "Structures dont au moins la moitié des remises solidaires restent dans leur "
	  "département, sur celles aux destinations connues." },
	{ "I11", "Technical cost of a refurbished device", "Coût technique par reconditionné",
	  UNIT_EUROS, MEASURE_COST_TECHNICAL, MEASURE_REFURBISHED_COSTED, 0, AT_WORKSHOP,
	  "Costs of collection, labour, parts and licences, divided by the devices refurbished by "
	  "the structures that recorded such costs.",
	  "Collecte, main-d'œuvre, pièces et licences, rapportées aux appareils reconditionnés des "
	  "structures qui ont enregistré ces coûts." },
	{ "I12", "Whole cost of a device made available", "Coût complet par appareil remis",
	  UNIT_EUROS, MEASURE_COST_ALL, MEASURE_DISTRIBUTED_COSTED, 0, AT_WORKSHOP,
	  "All costs except subsidies, divided by the devices made available by the structures "
	  "that recorded costs.",
	  "Tous les coûts hors subventions, rapportés aux remises des structures qui ont "
	  "enregistré des coûts." },
	{ "I12s", "Subsidies", "Subventions", UNIT_EUROS, MEASURE_SUBSIDY, 0, 0, AT_WORKSHOP,
	  "Subsidies as recorded.", "Subventions enregistrées." },
	{ "I13", "Days from collection to distribution: median",
	  "Jours de la collecte à la remise : médiane", UNIT_DAYS,
	  MEASURE_DELAY_MEDIAN, MEASURE_DELAY_MEDIAN_BASE, 0, EVERYWHERE,
	  "Median number of whole days from collection to distribution, for the devices made "
	  "available in the period.",
	  "Délai médian entre la collecte et la remise, pour les appareils remis dans la période." },
	{ "I13p", "Days from collection to distribution: 9 of 10 within",
	  "Jours de la collecte à la remise : 9 sur 10 en", UNIT_DAYS,
	  MEASURE_DELAY_P90, MEASURE_DELAY_BASE, 0, EVERYWHERE,
	  "The number of days from collection within which nine in ten devices were made "
	  "available.",
	  "Délai entre la collecte et la remise que neuf appareils sur dix n'ont pas dépassé." },
	{ "I13x", "Days from collection to distribution: the longest",
	  "Jours de la collecte à la remise : le plus long", UNIT_DAYS,
	  MEASURE_DELAY_LONGEST, MEASURE_DELAY_BASE, 0, EVERYWHERE,
	  "The longest time from collection to distribution, for the devices made available in the "
	  "period.",
	  "Le plus long délai entre la collecte et la remise, pour les appareils remis dans la période." },
	{ "I14", "Minutes of work on a refurbished device",
	  "Minutes de travail par reconditionné", UNIT_MINUTES,
	  MEASURE_WORK_MINUTES, MEASURE_REFURBISHED_TIMED, 0, AT_WORKSHOP,
	  "Minutes recorded with costs and repairs, divided by the devices refurbished by the "
	  "structures that recorded minutes.",
	  "Minutes enregistrées avec les coûts et réparations, rapportées aux appareils reconditionnés "
	  "des structures qui en ont enregistré." },
	{ "I15", "Made available with a commitment", "Remises avec code du bénéficiaire",
	  UNIT_COUNT, MEASURE_COMMITTED, 0, 0, EVERYWHERE,
	  "Distributions that carry the code of a beneficiary (trac beneficiary).",
	  "Remises qui portent le code d'un bénéficiaire (trac beneficiary)." },
	{ "I16", "People supported", "Personnes accompagnées", UNIT_COUNT,
	  MEASURE_PEOPLE, 0, 0, AT_WORKSHOP,
	  "Participants in recorded training sessions, excluding sessions for staff.",
	  "Personnes présentes aux accompagnements enregistrés, hors professionnels." },
	{ "I16h", "Hours of support", "Heures d'accompagnement", UNIT_HOURS,
	  MEASURE_PEOPLE_MINUTES, 0, 0, AT_WORKSHOP,
	  "Hours of recorded training sessions, excluding sessions for staff.",
	  "Heures des accompagnements enregistrés, hors professionnels." },
	{ "I17", "Staff and prescribers trained", "Professionnels et prescripteurs formés", UNIT_COUNT,
	  MEASURE_STAFF, 0, 0, AT_WORKSHOP,
	  "People at trainings for staff and prescribers.",
	  "Personnes aux formations de professionnels et de prescripteurs." },
	{ "I18", "Satisfaction (1 to 5)", "Satisfaction (1 à 5)", UNIT_SCORE,
	  MEASURE_SCORES, MEASURE_ANSWERS, 0, AT_WORKSHOP,
	  "The mean of all satisfaction scores.", "La moyenne de toutes les réponses." },
	{ "I18p", "Satisfied (4 or 5)", "Satisfaits (4 ou 5)", UNIT_PERCENT,
	  MEASURE_ANSWERS_GOOD, MEASURE_ANSWERS, 0, AT_WORKSHOP,
	  "Satisfaction scores of 4 or 5, as a share of all scores.",
	  "Réponses de 4 ou 5, sur toutes les réponses." },
	{ "I19", "Made available with a recorded erasure",
	  "Remis avec un effacement enregistré", UNIT_PERCENT,
	  MEASURE_ERASED, MEASURE_DISTRIBUTED, 0, EVERYWHERE,
	  "Devices of I03t that have no disk, or whose disks are all recorded as erased or "
	  "destroyed without doubt.",
	  "Appareils d'I03t dont chaque disque est enregistré comme effacé ou détruit sans aucun doute, "
	  "ou qui n'en ont pas." },
	{ "I20", "CO2e avoided", "Émissions évitées (CO2e)", UNIT_KG, MEASURE_CARBON, 0, 0, EVERYWHERE,
	  "I03t multiplied by the emissions avoided when a refurbished device of that type "
	  "replaces a new one (laptop 54.9 kg; smartphone 25.5 kg). A loan that ends in the month "
	  "in which it began earns nothing, and the next hand-over counts instead. Source: "
	  CARBON_SOURCE ".",
	  "I03t fois le facteur de chaque type d'appareil, pour un reconditionné au lieu d'un neuf "
	  "(ordinateur portable 54,9 kg ; smartphone 25,5 kg). Un prêt terminé dans le mois où il "
	  "a commencé ne compte pas : la remise suivante compte à sa place. Source : "
	  CARBON_SOURCE "." },
	{ "I20c", "Devices with a factor of CO2e", "Appareils ayant un facteur d'émission", UNIT_PERCENT,
	  MEASURE_CARBON_KNOWN, MEASURE_DISTRIBUTED, 0, EVERYWHERE,
	  "The part of I03t that I20 covers. Other types of device have no emission factor from a "
	  "reliable source.",
	  "La part d'I03t que couvre I20 ; les autres types n'ont pas de facteur de source fiable." },
	{ "I21", "Devices handed over as waste (WEEE)", "Appareils remis à la filière DEEE",
	  UNIT_COUNT, MEASURE_WEEE, 0, 0, AT_WORKSHOP,
	  "Devices handed over as waste, counted once per passage through the network.",
	  "Appareils remis à la filière DEEE, comptés une fois par passage dans le réseau." },
	{ "I21k", "Weight handed over as waste (WEEE)", "Poids remis à la filière DEEE", UNIT_KG,
	  MEASURE_WEEE_GRAMS, 0, 0, AT_WORKSHOP,
	  "The weight handed over as waste, pallets included. What was not weighed is left out.",
	  "Poids remis à la filière DEEE, palettes comprises. Ce qui n'a pas été pesé est exclu." },
	{ "I23", "Given to low-income households per 10000 inhabitants",
	  "Remis à des ménages modestes pour 10 000 habitants", UNIT_COUNT,
	  MEASURE_FNE, 0, 0, FROM_ORIGIN | NEEDS_PEOPLE,
	  "I03 by département of destination, compared with its population and its digital "
	  "fragility index (IFN), which trac indicators --population FILE reads from your files.",
	  "I03 par département de destination, à côté de ses habitants et de son indice de fragilité "
	  "numérique (IFN), que trac indicators --population FICHIER lit dans vos fichiers." },
	{ "I24d", "Donors named", "Donateurs nommés", UNIT_COUNT, MEASURE_DONORS, 0, 0, FROM_ORIGIN,
	  "Distinct donors named in the collections of the period.",
	  "Donateurs différents que nomment les collectes de la période." },
	{ "I24c", "Types of donors without a name", "Types de donateurs sans nom", UNIT_COUNT,
	  MEASURE_DONOR_TYPES, 0, 0, FROM_ORIGIN,
	  "Distinct types of donor, such as company, in collections that name no donor.",
	  "Types de donateurs (entreprise, par exemple) des collectes sans nom de donateur." },
	{ "I24p", "Active prescribers", "Prescripteurs actifs", UNIT_COUNT,
	  MEASURE_PRESCRIBERS, 0, 0, EVERYWHERE,
	  "Distinct prescribers, or types of prescriber, that referred a household.",
	  "Prescripteurs différents, ou types de prescripteurs, qui ont orienté un ménage." },
	{ "I25", "Mean solidarity price", "Prix solidaire moyen", UNIT_EUROS,
	  MEASURE_PRICE, MEASURE_PRICED, 0, EVERYWHERE,
	  "The total of the sales at a solidarity price, divided by their number.",
	  "Prix des ventes solidaires, rapportés à leur nombre." },
	{ "I25b", "Sold above the cap of the price", "Vendus au-dessus du plafond de prix", UNIT_COUNT,
	  MEASURE_OVER_CAP, 0, 0, EVERYWHERE,
	  "Devices given by a public body and sold above the cap of décret n° 2022-1413.",
	  "Appareils donnés par une personne publique et vendus au-dessus du plafond du décret n° "
	  "2022-1413." },
	{ "I26", "Gifts among the devices collected", "Dons parmi les appareils collectés",
	  UNIT_PERCENT, MEASURE_GIVEN, MEASURE_ACQUIRED_KNOWN, 0, FROM_ORIGIN,
	  "Donated devices, as a share of the devices of I01 recorded as either donated or bought "
	  "(field acquired).",
	  "Part des dons, parmi les appareils d'I01 enregistrés comme donnés ou achetés (champ "
	  "acquired)." },
	{ "I26u", "Left out of I26: not said how acquired", "Hors I26 : mode d'acquisition non précisé",
	  UNIT_COUNT, MEASURE_ACQUIRED_UNKNOWN, 0, 0, FROM_ORIGIN,
	  "Devices of I01 for which it is not recorded whether they were donated or bought.",
	  "Appareils d'I01 dont on ne sait pas s'ils ont été donnés ou achetés." },
	{ "I27", "Returned to after-sales within a year",
	  "Revenus au service après-vente dans l'année", UNIT_PERCENT,
	  MEASURE_AFTER_SALES, MEASURE_HANDOVERS, 0, AT_WORKSHOP,
	  "Permanent hand-overs in the period after which the device came back for repair within "
	  "365 days.",
	  "Remises définitives de la période après lesquelles l'appareil est revenu en réparation sous "
	  "365 jours." },
	{ "I28", "Ready in stock now", "Reconditionnés encore en stock aujourd'hui", UNIT_COUNT,
	  MEASURE_STOCK, 0, 0, ALONG_WORKSHOP,
	  "Devices at a workshop that are declared refurbished, and need no wipe, repair, new test "
	  "or unlocking. Each counts for the workshop that has it.",
	  "Appareils à l'atelier, déclarés reconditionnés, qui n'attendent ni effacement, ni "
	  "réparation, ni nouveau test, ni déverrouillage. Chacun compte pour l'atelier où il se "
	  "trouve." },
	{ "I28a", "Days in stock: median", "Jours en stock : médiane", UNIT_DAYS,
	  MEASURE_STOCK_MEDIAN, MEASURE_STOCK_BASE, 0, ALONG_WORKSHOP,
	  "Median number of days for which the devices in stock have been ready.",
	  "Nombre médian de jours depuis lesquels les appareils en stock sont prêts." },
	{ "I29", "Workshops that report", "Ateliers qui déclarent", UNIT_PERCENT,
	  MEASURE_WORKSHOPS_REPORTING, MEASURE_WORKSHOPS, 0, 0,
	  "Workshops with at least one event on this node, as a share of the admitted workshops. "
	  "Hubs and the authority are not counted.",
	  "Part des ateliers admis dont ce nœud a au moins un événement. Les hubs et l'autorité "
	  "ne comptent pas." },
	{ "I30", "Eligible cost (SIEG)", "Coûts éligibles (SIEG)", UNIT_EUROS,
	  MEASURE_COST_BEFORE_TAX, 0, 0, AT_WORKSHOP,
	  "Costs before tax, excluding subsidies. Select one contract with --agreement. Costs "
	  "recorded with tax are in I30t.",
	  "Coûts hors taxes, sans les subventions. Choisissez un contrat avec --agreement. Les coûts "
	  "saisis TTC sont dans I30t." },
	{ "I30t", "Costs recorded with tax", "Coûts saisis TTC", UNIT_EUROS,
	  MEASURE_COST_WITH_TAX, 0, 0, AT_WORKSHOP | NEEDS_NAME,
	  "Costs whose amount includes tax, excluding subsidies. They are not part of I30.",
	  "Coûts dont le montant comprend les taxes, sans les subventions. Ils ne sont pas dans I30." },
	{ "I31", "Weight reused", "Poids réemployé", UNIT_KG,
	  MEASURE_WEIGHED_GRAMS, 0, 0, AT_WORKSHOP | NEEDS_NAME,
	  "The recorded weight of the devices of I03t.", "Le poids enregistré des appareils d'I03t." },
	{ "I31c", "Made available with a known weight", "Remis avec un poids connu",
	  UNIT_COUNT, MEASURE_WEIGHED, 0, 0, AT_WORKSHOP | NEEDS_NAME,
	  "The devices of I03t that I31 covers.", "Les appareils d'I03t que couvre I31." },
	{ "I32", "Arrivals in stock", "Entrées en stock", UNIT_COUNT,
	  MEASURE_ARRIVED, 0, 0, AT_WORKSHOP | NEEDS_NAME,
	  "Each time that a device came into a workshop: from a donor, from another workshop, or "
	  "back from a user.",
	  "Chaque entrée d'un appareil dans un atelier : collecte, envoi d'un autre atelier ou "
	  "retour." },
	{ "I33", "Departures from stock", "Sorties de stock", UNIT_COUNT,
	  MEASURE_DEPARTED, 0, 0, AT_WORKSHOP | NEEDS_NAME,
	  "Each time that a device left a workshop, in any way. Without a period, I32 minus I33 is "
	  "the number of devices at the workshops.",
	  "Chaque sortie d'un appareil d'un atelier, quelle qu'en soit la raison. Sans période, I32 "
	  "moins I33 donne le nombre d'appareils dans les ateliers." },
	{ .id = NULL },
};
