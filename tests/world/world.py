#!/usr/bin/python3 -B
"""Simulates a workshop whose true state is known, and compares it with what trac reports.

A seed gives a story of two or three computers in which up to three mishaps strike. Three users play
each story against a real node: one leaves questions waiting, one answers truthfully, and one
accepts the proposed answer. The exit status is 0 if all of the following hold:

- No violation. In a violation, a computer holds data and the delivered files and events show it,
  yet trac show calls it erased, trac proof counts it, or it has left without an alarm. An alarm for
  a repaired computer that went back to its owner is a violation, too. A question that waits is no
  excuse; a wrong answer is.
- Usefulness. In stories without mishaps, at least 98 % of the clean computers with complete
  evidence count as erased.
- No more questions than version 0.3.0 asked, for the seed ranges that it was measured on.

Not simulated: several nodes, phones, PDF certificates, and wipes that a person types.
"""
from __future__ import annotations

import argparse
import os
import shutil
import signal
import sys
import tempfile
from collections import Counter, defaultdict
from pathlib import Path

from mishaps import MISHAPS
from play import Play, node
from story import USERS, Story

SEEDS_PER_NODE = 3
USEFULNESS_LEAST = .98
# The questions that version 0.3.0 (94e7e1c0) asks the three users, with all mishaps. Any change to
# the stories changes them. To measure them, give the programs of that version (see
# tests/lib/released.sh) and run: world.py BIN_DIR --count-questions --seeds 0:1000
RELEASED_QUESTIONS = {range(0, 18): 99, range(0, 300): 1661, range(0, 1000): 5586}


class Results:
    """The counts of all stories that were played."""

    def __init__(self) -> None:
        # by whether a mishap struck ("with", "without"), and by user
        self.counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
        # stories by mishap, by "alone" or "combined", and by whether they have a violation
        self.stories: dict[str, Counter[tuple[str, bool]]] = defaultdict(Counter)

    def total(self, group: str = "") -> Counter[str]:
        return sum((n for (one, _), n in self.counts.items() if group in ("", one)), Counter())

    def print(self) -> None:
        def useful(n: Counter[str]) -> str:
            return (f"{100 * n['erased'] / max(n['clean'], 1):.1f} % ({n['erased']}/{n['clean']}), "
                    f"{100 * n['questions'] / max(n['devices'], 1):.0f} questions per 100 devices")
        print(f"\n{'stories with a violation':24} {'alone':>9} {'combined':>9}")
        for name, n in sorted(self.stories.items()):
            print(f"{name:24}", *(f"{n[how, True]:5}/{n[how, True] + n[how, False]:<3}"
                                  for how in ("alone", "combined")))
        for (group, user), c in sorted(self.counts.items()):
            print(f"{group} mishaps, {user} user: {c['violations']} violations; erased {useful(c)}")
        c = self.total()
        print(f"safety: {c['violations']} violations in {c['devices']} devices (apart: "
              f"{c['wrong_answers']} after wrong answers, {c['unknowable']} that no file shows); "
              f"usefulness without mishaps {useful(self.total('without'))}; "
              f"with mishaps {useful(self.total('with'))}; {c['questions']} questions")

    def failures(self, questions_most: int | None) -> list[str]:
        total, plain = self.total(), self.total("without")
        demands = {
            "there are violations": not total["violations"],
            "too few clean devices count as erased":
                plain["erased"] >= USEFULNESS_LEAST * plain["clean"],
            f"version 0.3.0 asks only {questions_most} questions":
                questions_most is None or total["questions"] <= questions_most,
            "no clean device was examined": questions_most is None or plain["clean"] > 0}
        return [failure for failure, holds in demands.items() if not holds]


def play_seeds(seeds: range, pool: list[str], work: Path, args: argparse.Namespace) -> Results:
    results = Results()
    for first in range(0, len(seeds), SEEDS_PER_NODE):
        with node(args.binaries.resolve(), work / f"node{first}") as trac:
            for seed in seeds[first:first + SEEDS_PER_NODE]:
                found: list[str] = []
                play = None
                for user in USERS:
                    if not play or play.asked:  # without a question all users do the same
                        story = Story(seed, user, pool)
                        if args.count_questions:
                            story.reduce_to_questions()
                        play = Play(trac, story, user, work / f"{seed}-{user}",
                                    args.show is not None)
                    results.counts["with" if story.struck else "without", user] += play.counts
                    found += [f"{user} user: {text}" for text in play.violations.values()]
                struck = sorted(story.struck) or ["(none)"]
                how = "alone" if len(struck) == 1 else "combined"
                for name in struck:
                    results.stories[name][how, bool(found)] += 1
                if found:
                    print(f"seed {seed} [{' '.join(struck)}] {found[0]}", flush=True)
                if args.count_questions and range(seeds.start, seed + 1) in RELEASED_QUESTIONS:
                    print(f"{seeds.start}:{seed + 1}: {results.total()['questions']} questions",
                          flush=True)
        if not args.keep and args.show is None:
            for path in work.iterdir():
                shutil.rmtree(path) if path.is_dir() else path.unlink()
    return results


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binaries", metavar="BIN_DIR", type=Path, help="contains trac and tracd")
    parser.add_argument("--seeds", metavar="A:B", default="0:300", help="from A to B - 1")
    parser.add_argument("--mishaps", metavar="LIST", help="draw from these only: a,b,c or none")
    parser.add_argument("--first", metavar="N", type=int, help="draw from the first N mishaps only")
    parser.add_argument("--keep", metavar="DIR", help="keep the files and nodes in this directory")
    parser.add_argument("--show", metavar="SEED", type=int, help="print a story, keep its files")
    parser.add_argument("--count-questions", action="store_true",
                        help="only count the questions; also works with version 0.3.0")
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the node, too
    pool = [n for n in args.mishaps.split(",") if n != "none"] if args.mishaps else list(MISHAPS)
    pool = pool[:args.first]
    if set(pool) - MISHAPS.keys():
        parser.error(f"the mishaps are: {', '.join(MISHAPS)}")
    show = args.show is not None
    seeds = range(args.show, args.show + 1) if show else range(*map(int, args.seeds.split(":")))
    if args.keep:
        os.makedirs(args.keep, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="world-") as scratch:
        work = tempfile.mkdtemp(prefix="world-", dir=args.keep) if show or args.keep else scratch
        results = play_seeds(seeds, pool, Path(work).resolve(), args)
    if args.count_questions:
        print(f"{results.total()['questions']} questions")
        return 0
    results.print()
    is_partial = args.mishaps or args.first
    failures = results.failures(None if is_partial else RELEASED_QUESTIONS.get(seeds))
    for failure in failures:
        print(f"FAILED: {failure}")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
