<?php
/*
 * Imports CSV files as GLPI's plugin for data injection does at its default settings, by its own classes,
 * unchanged: glpi_plugin.php PLUGIN INVENTORY.json FILE.csv... PLUGIN is the folder of the plugin, which is
 * not part of this project. What its classes ask of GLPI is answered here from the inventory, which has the
 * form of glpi.py and is written again. The first column of each file finds the device.
 */

namespace Safe {
	function preg_match($p, $s, &$m = null) { return \preg_match($p, $s, $m); }
	function preg_replace($p, $r, $s) { return \preg_replace($p, $r, $s); }
}

namespace Glpi\Features {
	trait AssignableItem {}
}

namespace {
	$CFG_GLPI = array_fill_keys(["document_types", "infocom_types", "contract_types", "networkport_types",
		"ticket_types"], []);
	$inventory = json_decode(file_get_contents($argv[2]), true);

	function __($text, $domain = '') { return $text; }
	function isPluginItemType($type) { return false; }
	function isForeignKeyField($field) { return (bool) preg_match('/_id$|_id_/', $field); }
	function getItemTypeForTable($table) { return $table === 'glpi_states' ? 'State' : 'Computer'; }
	function getTableForItemType($type) { return 'glpi_' . strtolower($type) . 's'; }
	function getEntitiesRestrictCriteria(...$any) { return []; }

	class Toolbox {
		static function ucfirst($text) { return ucfirst($text); }
		static function hasTrait($class, $trait) { return false; }
	}
	class Session { static function getPluralNumber() { return 2; } }

	/* An item of GLPI, which is a row of the inventory. */
	class CommonDBTM {
		public $fields = [], $dohistory = false;
		static function getTable($class = null) { return getTableForItemType(static::class); }
		static function getTypeName($count = 0) { return static::class; }
		function getType() { return static::class; }
		function getEmpty() {}
		function isEntityAssign() { return false; }
		function maybeDeleted() { return false; }
		function maybeTemplate() { return false; }
		function maybeDynamic() { return false; }
		function update($input) {
			global $inventory;
			foreach ($inventory['Computer'] as &$row)
				if ($row['id'] == $input['id'])
					$row = array_merge($row, array_intersect_key($input, $row));
			return true;
		}
		/* is only asked of what the plugin did not find, and would add */
		function getFromDB($id) {
			global $file, $row;
			throw new Exception("$file: not in GLPI: " . json_encode($row));
		}
	}
	class CommonDropdown extends CommonDBTM { function canCreate() { return true; } }
	class CommonTreeDropdown extends CommonDropdown {
		function findID($input) {
			global $inventory;
			foreach ($inventory['State'] as $state)
				if ($state['completename'] === $input['completename'])
					return $state['id'];
			return -1;
		}
	}
	class State extends CommonTreeDropdown {}
	class Computer extends CommonDBTM {}
	class CommonDBRelation extends CommonDBTM {}
	class CommonDevice extends CommonDBTM {}
	class User extends CommonDBTM {}
	class Group extends CommonDBTM {}

	/* The columns of computers that the files have; number, field, name and table as in GLPI. */
	class Search {
		static function getOptions($type) {
			$own = ['table' => 'glpi_computers', 'datatype' => 'string'];
			return [5 => $own + ['field' => 'serial', 'linkfield' => 'serial', 'name' => 'Serial number'],
				6 => $own + ['field' => 'otherserial', 'linkfield' => 'otherserial',
					'name' => 'Inventory number'],
				16 => $own + ['field' => 'comment', 'linkfield' => 'comment', 'name' => 'Comments'],
				31 => ['table' => 'glpi_states', 'field' => 'completename', 'linkfield' => 'states_id',
					'name' => 'Status', 'datatype' => 'dropdown']];
		}
	}

	class Rows implements Countable {
		function __construct(private $rows) {}
		function count(): int { return count($this->rows); }
		function current() { return $this->rows[0]; }
	}
	/* MySQL compares without case. */
	class DBmysql {
		function request($query) {
			global $inventory;
			return new Rows(array_values(array_filter($inventory['Computer'], fn($row) => array_reduce(
				array_keys($query['WHERE']), fn($all, $field) => $all
					&& !strcasecmp((string) $row[$field], (string) $query['WHERE'][$field]), true))));
		}
	}
	$DB = new DBmysql();

	foreach (['injectioninterface', 'commoninjectionlib', 'computerinjection', 'injectiontype'] as $class)
		require "$argv[1]/inc/$class.class.php";

	/* As the page for the columns proposes them; people choose "Status" for "state" themselves. */
	function field_of($title) {
		foreach ((new PluginDatainjectionComputerInjection())->getOptions('Computer') as $option)
			if (PluginDatainjectionInjectionType::isEqual($option, ['name' => $title]))
				return $option['linkfield'];
		return $title === 'state' ? 'states_id' : throw new Exception("nobody knows the column $title");
	}

	$yes = array_fill_keys(['ip', 'mac', 'integer', 'yes', 'bool', 'string', 'right_r', 'right_rw', 'interface',
		'auth_method'], true);
	foreach (array_slice($argv, 3) as $file) {
		$in = fopen($file, 'r');
		$fields = array_map('field_of', fgetcsv($in, 0, ';'));
		while (($row = fgetcsv($in, 0, ';')) !== false) {
			$values = array_combine($fields, array_map('trim', $row));
			$done = (new PluginDatainjectionComputerInjection())->addOrUpdateObject(
				['Computer' => $values + ['entities_id' => 0]], ['entities_id' => 0, 'optional_data' => [],
				'checks' => $yes + ['date' => 'yyyy-mm-dd', 'float' => 0, 'port_unicity' => 0],
				'formats' => ['date_format' => 'yyyy-mm-dd', 'float_format' => 0],
				'mandatory_fields' => ['Computer' => [$fields[0] => 1]],
				'rights' => ['add_dropdown' => 0, 'overwrite_notempty_fields' => 1, 'can_add' => 1,
					'can_update' => 1, 'can_delete' => false, 'replace_multiline_value' => 0]]);
			if ($done['status'] != PluginDatainjectionCommonInjectionLib::SUCCESS)
				throw new Exception("$file: " . json_encode([$row, $done]));
		}
	}
	file_put_contents($argv[2], json_encode($inventory));
}
