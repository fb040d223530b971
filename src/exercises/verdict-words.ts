// Turns what the referee found into a verdict: its sentences, and the story with the moment of the wrong answer.

import { filledIn, ruleSays, type FlatRule } from '../base/flat-rule.ts';
import { capital, nodeName, plural } from '../projections/state/format.ts';
import { brokenWords } from '../projections/words/broken-words.ts';
import { yesOrNo } from '../projections/words/written-words.ts';
import { endOf } from '../storm/story-edits.ts';
import { mistakeAt } from './cases.ts';
import type { Exercise } from './exercise.ts';
import { PATIENCE, type Played, type Stall } from './play-scene.ts';
import { isAboutTransactions } from './scenes.ts';
import type {
  Decision,
  RefereeProgress,
  RuleStory,
  RuleStoryStep,
  RuleVerdict,
  WrongCase,
} from './verdict.ts';
import type { RuleHarm } from './witness.ts';

export type Finding = Omit<RuleVerdict, 'progress'>;
type Words = readonly [headline: string, label: string];

const sentence = (text: string): string =>
  (/^c\d/.test(text) ? text : capital(text)).replace(/([^.])$/, '$1.');

const LOST_ENTRY: Words = ['Your rule lost a committed entry.', 'A committed entry is lost'];
const DIVERGED: Words = ['Your rule let the replicas diverge.', 'The replicas differ'];
const HARM_WORDS: Readonly<Record<string, Words>> = {
  'leader-completeness': LOST_ENTRY,
  'commit-stable': LOST_ENTRY,
  'log-matching': DIVERGED,
  'state-machine-safety': DIVERGED,
  'replica-agreement': DIVERGED,
  'election-safety': ['Your rule allowed two leaders in one term.', 'One term has two leaders'],
  history: ['Your rule let a read return old data.', 'A read missed a confirmed write'],
  'no-lost-update': ['Your rule lost an update.', 'An update is lost'],
  'snapshot-read': ['Your rule let a reader miss a commit.', 'A read got the wrong version'],
  'one-outcome': [
    'Your rule committed a rolled-back transaction.',
    'A transaction has two outcomes',
  ],
};

function harmWords([first, answers]: readonly RuleHarm[]): Words {
  const { name = '', node = '' } = first ?? {};
  if (name === 'stopped')
    return [`Your rule stopped ${nodeName(node)}.`, `${nodeName(node)} stopped`];
  const words = HARM_WORDS[name] ?? ['Your rule broke a promise.', brokenWords(name)];
  const isLost = answers !== undefined && (words === LOST_ENTRY || words === DIVERGED);
  return isLost ? ['Your rule lost a confirmed write.', 'A confirmed write is lost'] : words;
}

const harmText = ({ name, node, text }: RuleHarm): string =>
  sentence(name === 'stopped' ? `${nodeName(node)} could not go on: ${text}` : text);

function stallWords(stall: Stall): readonly [...Words, text: string] {
  const time = `${PATIENCE / 1e6} s`;
  const yet = 'A majority of the stores is up and connected, yet';
  const safe = 'Your rule is safe, but';
  switch (stall.what) {
    case 'leader':
      return [`${safe} nobody can win.`, `No leader for ${time}`, `${yet} nobody is elected.`];
    case 'write':
      return [`${safe} nothing commits.`, `No write for ${time}`, `${yet} no write is confirmed.`];
    case 'read':
      return [`${safe} nobody can read.`, `No read for ${time}`, `${yet} no read is answered.`];
    case 'transaction': {
      const text = 'Nothing competes with c3’s transaction, yet it never commits.';
      return [`${safe} transactions cannot commit.`, `No commit for ${time}`, text];
    }
    case 'replica': {
      const text = `${nodeName(stall.store)} is up and connected, yet its log stays behind.`;
      return [`${safe} a replica never catches up.`, `${nodeName(stall.store)} stays behind`, text];
    }
    case 'talk': {
      const text = `${nodeName(stall.store)} and a peer exchanged the same messages until Loom ended it.`;
      return [`${safe} the stores talk forever.`, 'Endless messages', text];
    }
  }
}

/** Timestamps have nine digits or more. Their ranks are easier to read, and are used if the rule answers them alike. */
function readable<Case extends WrongCase>(exercise: Exercise, rule: FlatRule, wrong: Case): Case {
  if (exercise.rule.includes('/') || !isAboutTransactions(exercise.rule)) return wrong;
  const stamps = Object.values(wrong.facts).filter((value) => typeof value === 'number');
  if (stamps.every((stamp) => stamp < 1e6)) return wrong;
  const rank = (stamp: number) => 2 + 2 * new Set(stamps.filter((other) => other < stamp)).size;
  const facts = Object.fromEntries(
    Object.entries(wrong.facts).map(([name, is]) => [name, typeof is === 'number' ? rank(is) : is]),
  );
  const isAlike = ruleSays(rule, facts) === wrong.said;
  return isAlike ? { ...wrong, facts, filledIn: filledIn(rule.text, facts) } : wrong;
}

/** The wrong answers that can explain a harm, or those that can explain a stall. */
function suspects(exercise: Exercise, wrong: readonly Decision[], unsafe: boolean): Decision[] {
  const recent = wrong.slice(-2000);
  const fitting = recent.filter(
    ({ facts }) => (mistakeAt(exercise, facts)?.unsafe === true) === unsafe,
  );
  return fitting.length > 0 ? fitting : recent;
}

function storyOf(played: Played, decisions: Decision[], ends: RuleStoryStep[]): RuleStory {
  const said = decisions.map(({ at, seq, node, said, filledIn }): RuleStoryStep => {
    const text = `Your rule says ${yesOrNo(said)} on ${nodeName(node)}: ${filledIn}.`;
    return { at, records: seq + 1, text, kind: 'decision' };
  });
  const steps = [...played.steps];
  for (const step of [...said, ...ends].toSorted((a, b) => a.records - b.records)) {
    const later = steps.findIndex(({ records }) => records > step.records);
    const start = played.steps.findLast(({ records }) => records <= step.records);
    const next = played.steps[start === undefined ? 0 : played.steps.indexOf(start) + 1];
    const around = played.isScene && next === steps[later] ? next : undefined;
    // The step during which it happened is its cause, so that one ends just before.
    if (around === undefined) steps.splice(later < 0 ? steps.length : later, 0, step);
    else steps.splice(later, 1, { ...around, at: step.at, records: step.records - 1 }, step);
  }
  const { title, recording, hash } = played;
  return {
    title,
    recording,
    hash,
    steps: steps.filter(({ text }) => text !== ''),
    decision: decisions.at(-1) ?? null,
    decisions,
  };
}

function withEvidence(exercise: Exercise, story: RuleStory, text: string, sequel = '') {
  const { decision } = story;
  const mistake = decision && mistakeAt(exercise, decision.facts);
  return {
    text: mistake === null ? text : `${mistake.cost} ${sequel}`.trim(),
    think: mistake?.think ?? exercise.hints[0] ?? null,
    wrongCase: decision && {
      facts: decision.facts,
      said: decision.said,
      filledIn: decision.filledIn,
    },
    story,
  };
}

export function unsafe(exercise: Exercise, rule: FlatRule, played: Played): Finding {
  const { harms, witness } = played;
  const before = witness.wrong.filter(({ seq }) => seq <= (harms[0]?.seq ?? Infinity));
  const decisions = suspects(exercise, before, true).slice(-1);
  const ends = harms.map((harm): RuleStoryStep => ({
    at: harm.at,
    records: harm.seq + 1,
    text: harmText(harm),
    kind: 'harm',
  }));
  const shown = decisions.map((decision) => readable(exercise, rule, decision));
  const [headline, label] = harmWords(harms);
  const text = ends[0]?.text ?? '';
  return {
    kind: 'unsafe',
    headline,
    label,
    ...withEvidence(exercise, storyOf(played, shown, ends), text),
  };
}

export function stuck(exercise: Exercise, rule: FlatRule, played: Played, stall: Stall): Finding {
  const wrong = suspects(exercise, played.witness.wrong, false);
  const lastOfEach = new Map(wrong.map((decision) => [decision.node, decision]));
  const decisions = [...lastOfEach.values()]
    .toSorted((a, b) => a.seq - b.seq)
    .map((decision) => readable(exercise, rule, decision));
  const [headline, label, text] = stallWords(stall);
  const end = { at: endOf(played.recording), records: played.witness.records, text };
  const story = storyOf(played, decisions, [{ ...end, kind: 'harm' }]);
  return { kind: 'stuck', headline, label, ...withEvidence(exercise, story, text, text) };
}

export function differs(exercise: Exercise, rule: FlatRule, wrong: WrongCase): Finding {
  const { facts, said, filledIn } = readable(exercise, rule, wrong);
  const mistake = mistakeAt(exercise, facts);
  const where = exercise.facts.map(({ name }) => `${name} = ${facts[name]}`).join(', ');
  const answers = `your rule says ${yesOrNo(said)}, and ${exercise.source} says ${yesOrNo(!said)}`;
  return {
    kind: 'differs',
    headline: `Loom found no harm, but your rule differs from ${exercise.source}’s.`,
    label: `Differs from ${exercise.source}`,
    text: `With ${where}, ${answers}. ${mistake?.cost ?? ''}`.trim(),
    think: mistake?.think ?? exercise.hints[0] ?? null,
    wrongCase: { facts, said, filledIn },
    story: null,
  };
}

export const right = ({ scenes, storms }: RefereeProgress): Finding => ({
  kind: 'right',
  headline: 'Your rule holds.',
  label: 'Solved',
  text: `It passed ${plural(scenes.length, 'scene')} and ${plural(storms.length, 'storm')}.`,
  think: null,
  wrongCase: null,
  story: null,
});
