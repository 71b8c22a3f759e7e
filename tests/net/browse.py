#!/usr/bin/python3
"""Gives files to the page /verify in a real Chromium, as a user does, and prints what it answers:
"FILE yes", "partly" or "no", and its sentences.

usage: browse.py PAGE VKEY FILE...    FILE may be several, joined by "+": they are given together
VKEY is typed if the page knows no key. PAGE may end with "#" and what a scanned code has there.
"""
import base64
import json
import os
import subprocess
import sys
import tempfile

# The page without a way out: Chromium looks for updates else.
CHROMIUM = ['chromium', '--headless', '--disable-gpu', '--no-first-run', '--enable-logging=stderr',
            '--disable-background-networking', '--disable-component-update', '--disable-sync',
            '--host-resolver-rules=MAP * ~NOTFOUND']

SCRIPT = '''
<script>
const until = async (is) => { while (!is()) await new Promise((done) => setTimeout(done, 1)); };
(async () => {
	await until(() => !$("files").disabled || $("trust").open);
	if ($("files").disabled) {
		$("key").value = VKEY;
		$("key").dispatchEvent(new Event("change"));
		await until(() => !$("files").disabled);
	}
	for (const given of CASES) {
		const list = new DataTransfer();
		for (const [name, text] of given)
			list.items.add(new File([fromLatin(atob(text))], name));
		$("files").files = list.files;
		$("files").dispatchEvent(new Event("change"));
		await until(() => $("answers").ariaBusy === "false");
		const answer = document.querySelector("[data-answer]")?.dataset.answer ?? "nothing";
		console.log(`ANSWER ${answer} ${$("answers").innerText.replaceAll("\\n", " ")}` +
			` heard: ${$("state").textContent}`);
	}
	console.log("END");
})();
</script>
'''


def read(path):
    with open(path, 'rb') as file:
        return [os.path.basename(path), base64.b64encode(file.read()).decode()]


def main():
    page, vkey, *cases = sys.argv[1:]
    page, _, code = page.partition('#')
    with open(page, encoding='utf-8') as file:
        html = file.read()
    given = [[read(path) for path in case.split('+')] for case in cases]
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, 'page.html')
        with open(path, 'w', encoding='utf-8') as file:
            file.write(html + SCRIPT.replace('VKEY', json.dumps(vkey))
                       .replace('CASES', json.dumps(given)))
        sandbox = os.environ['CHROMIUM_SANDBOX'].split()
        with subprocess.Popen(CHROMIUM + sandbox + [f'--user-data-dir={folder}/user', f'file://{path}#{code}'],
                              stderr=subprocess.PIPE, text=True) as browser:
            answered = 0
            for line in browser.stderr:
                if '"ANSWER ' in line:
                    answer, text = line.split('"ANSWER ')[1].split(' ', 1)
                    print(cases[answered], answer, text.rsplit('", source:')[0], flush=True)
                    answered += 1
                if '"END"' in line:
                    break
            browser.terminate()
            browser.stderr.read()     # until its last process has ended, which may still write
    if answered < len(cases):
        sys.exit(f'{page}: {answered} of {len(cases)} files were answered')


main()
