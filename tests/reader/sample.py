#!/usr/bin/env python3
"""Prints 100 messages and 50 paragraphs of the manual, drawn by a seed, for a test of clarity.
Messages of fewer than five words are left out, because they are labels that need their screen.
usage: sample.py SEED"""
import random
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def messages():
    catalogue = subprocess.run(['msgcat', '--no-wrap', ROOT / 'cli/fr.po'], check=True,
                               capture_output=True, encoding='utf-8').stdout
    for lines in re.findall(r'^msgid ((?:".*"\n)+)', catalogue, re.M):
        text = ''.join(line[1:-1] for line in lines.splitlines()).replace('\\"', '"')
        if len(text.split()) >= 5:
            yield text


def paragraphs():
    for page in [ROOT / 'README.md', *sorted(ROOT.glob('doc/*.md'))]:
        prose = re.sub(r'(?s)```.*?```', '', page.read_text('utf-8')).split('## En français')[0]
        heading = ''
        for text in re.split(r'\n\n+|\n(?=- |\d+\. )', prose):
            if text.startswith('#'):
                heading = text.lstrip('# ')
            elif len(text.split()) >= 20 and not text.startswith(('|', '!')):
                yield f'[{page.name}: {heading}] {" ".join(text.split())}'


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    draw = random.Random(sys.argv[1])
    for prefix, texts, count in ('M', messages(), 100), ('P', paragraphs(), 50):
        for number, text in enumerate(draw.sample(list(texts), count), 1):
            print(f'{prefix}{number}. {text}')


if __name__ == '__main__':
    main()
