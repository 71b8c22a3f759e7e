#!/usr/bin/env bash
# A client that openapi-typescript generates keeps its types, and accepts the manual's first event.
# area: api
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# openapi-typescript does not work with later versions of TypeScript.
tools=$(realpath "$BUILD")/npm-typescript
if ! installed node npm || { [ ! -x "$tools/node_modules/.bin/tsc" ] &&
	! with_real_clock npm install --silent --no-save --no-audit --no-fund --prefix "$tools" \
		openapi-typescript@7.13.0 typescript@5.9.3; }; then
	say "missing: openapi-typescript, which npm installs, so no client was generated"
	exit 0
fi
PATH=$tools/node_modules/.bin:$PATH

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
start_api shop
curl_answers 200 GET /openapi.json
first=$(sed -n "/^cat >event.json/,/^END/p" doc/api.md | sed '1d; $d')
mkdir "$WORK/client"
cd "$WORK/client"
cp "$WORK/out" openapi.json
cat >use.ts <<END
import type { components, operations } from "./api";
type Schemas = components["schemas"];
type Body<Name extends "recordEvents" | "makeCertificate" | "makeLabels"> =
	operations[Name]["requestBody"]["content"]["application/json"];

export const first: Schemas["NewEvent"] = $first;
export const batch: Body<"recordEvents"> = [first, { ...first, date: "2026-03-02" }];
// @ts-expect-error: the origin is not one of the words.
export const wrongWord: Schemas["NewEvent"] = { kind: "received", serial: "A", origin: "Mars", donor_type: "company" };
// @ts-expect-error: the field is misspelt.
export const wrongField: Schemas["NewEvent"] = { kind: "stocked", seriall: "A", place: "shop" };

export function price(event: Schemas["FeedEvent"] | Schemas["HistoryEvent"]): number | undefined {
	// @ts-expect-error: an arrival has no price.
	if (event.kind === "received") return event.body.price_cents;
	return event.kind === "made_available" ? event.body.price_cents : undefined;
}

export const certificate: Body<"makeCertificate"> = { donor: "21310555400017", year: 2026 };
// @ts-expect-error: the devices are a list.
export const labels: Body<"makeLabels"> = { devices: "A" };
END
exits 0 openapi-typescript openapi.json -o api.ts
tsc --strict --noEmit --target es2022 --module es2022 --moduleResolution bundler use.ts ||
	fail "the generated types do not fit"
check_api_log
