// Checks of new JavaScript files, for `make lint`, which sets NODE_PATH to the packages below.
// The scripts of a page are concatenated: declare shared names in "global" and "exported" comments.
import { createRequire } from "node:module"

const require = createRequire(import.meta.url)
const globals = require("globals")

export default [
	require("@eslint/js").configs.recommended,
	{
		languageOptions: { globals: globals.browser, sourceType: "script" },
		rules: {
			// French text contains no-break spaces.
			"no-irregular-whitespace": ["error", { skipRegExps: true, skipTemplates: true }],
		},
	},
	// Tests run in Node.js, and pass functions to a browser.
	{ files: ["**/*.mjs"], languageOptions: { globals: globals.node, sourceType: "module" } },
]
