// The events of devices that were at the workshop before a test begins.
import { day } from "./actions.mjs"

const FUNCTIONS = "power display keyboard pointer storage memory battery sound wireless ports charger".split(" ")
const LATITUDE = { brand: "Dell", model: "Latitude 5490", cpu: "Core i5-8350U", year: 2018, memory_bytes: "8GiB" }

// A laptop that was received, identified, wiped, tested and declared, `offset` days from now.
export const ready = (serial, offset, hardware = LATITUDE, arrival = {}) => [
	["09:00", { kind: "received", origin: "external", donor_type: "company", device_type: "laptop", ...arrival }],
	["10:00", { kind: "identified", device_type: "laptop", medium: `SSD${serial}:ssd:256GB`, ...hardware }],
	["16:00", { kind: "data_erased", "medium.serial": `SSD${serial}`, "medium.type": "ssd", level: "purge",
		technique: "block_erase", tool: "nwipe", verification: "full", result: "success" }],
	["17:00", { kind: "tested", grid: "standard", grid_version: 1, functions_expected: FUNCTIONS.length,
		results: FUNCTIONS.map(name => `${name}:success`) }],
	["17:30", { kind: "refurbished_declared", warranty_months: 12 }],
].map(([time, event]) => ({ ...event, serial, maker: hardware.brand, date: `${day(offset)} ${time}` }))

// The same, but it still holds its donor's data.
export const unwiped = (...device) => ready(...device).slice(0, 2)
