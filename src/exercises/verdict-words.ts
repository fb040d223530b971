// Turns the test results for a student's rule into a verdict: feedback, and a failing run that shows the wrong decision.

import { filledIn, evaluateRule, type FlatRule } from '../base/flat-rule.ts';
import { paragraph, t, translatePhrase } from '../language/translate.ts';
import { capital, nodeName, series } from '../projections/state/format.ts';
import { violationHeading } from '../projections/topics/rules/violation-words.ts';
import { yesOrNo } from '../projections/topics/rules/written-words.ts';
import { recordingEnd } from '../storm/shrink/edits.ts';
import { mistakeAt } from './cases.ts';
import type { Exercise } from './exercise.ts';
import { PROGRESS_TIMEOUT, type ScenarioResult, type RuleStall } from './play-scenario.ts';
import { isAboutTransactions } from './scenarios.ts';
import type {
  WrongDecision,
  RefereeProgress,
  RuleReproduction,
  RuleReproductionStep,
  RuleVerdict,
  WrongCase,
} from './verdict.ts';
import type { RuleHarm } from './witness.ts';

export type VerdictFinding = Omit<RuleVerdict, 'progress'>;
type Words = readonly [headline: string, label: string];

const lostEntry = (): Words => [
  t('Your rule lost a committed entry.'),
  t('A committed entry is lost'),
];
const diverged = (): Words => [t('Your rule let the replicas diverge.'), t('The replicas differ')];

/** Messages for violations of the log invariants. If a client also got a wrong result, “lost write” is reported instead. */
const LOG_HARMS: Readonly<Record<string, () => Words>> = {
  'leader-completeness': lostEntry,
  'commit-stable': lostEntry,
  'log-matching': diverged,
  'state-machine-safety': diverged,
  'replica-agreement': diverged,
};

const OTHER_HARMS: Readonly<Record<string, () => Words>> = {
  'election-safety': () => [
    t('Your rule allowed two leaders in one term.'),
    t('One term has two leaders'),
  ],
  history: () => [t('Your rule let a read return old data.'), t('A read missed a confirmed write')],
  'no-lost-update': () => [t('Your rule lost an update.'), t('An update is lost')],
  'snapshot-read': () => [
    t('Your rule let a reader miss a commit.'),
    t('A read got the wrong version'),
  ],
  'one-outcome': () => [
    t('Your rule committed a rolled-back transaction.'),
    t('A transaction has two outcomes'),
  ],
};

function harmWords([first, answers]: readonly RuleHarm[]): Words {
  const { name = '', node = '' } = first ?? {};
  const store = nodeName(node);
  if (name === 'stopped')
    return [t('Your rule stopped {store}.', { store }), t('{store} stopped', { store })];
  if (answers !== undefined && name in LOG_HARMS)
    return [t('Your rule lost a confirmed write.'), t('A confirmed write is lost')];
  const words = LOG_HARMS[name] ?? OTHER_HARMS[name];
  return words?.() ?? [t('Your rule broke a promise.'), violationHeading(name)];
}

/** Describes a violation. Panic messages are always in English, and a leading client name such as `c1` is not capitalized. */
function harmText({ name, node, text, says }: RuleHarm): string {
  const sentence = text.endsWith('.') ? text : `${text}.`;
  const finding = says === undefined ? sentence : translatePhrase(says);
  if (name === 'stopped')
    return t('{store} could not go on: {finding}', { store: nodeName(node), finding });
  return /^c\d/.test(finding) ? finding : capital(finding);
}

/** Describes a stall. The text never calls the rule safe, because the stall may have kept the run from reaching a violation. */
function stallWords(stall: RuleStall): readonly [...Words, text: string] {
  const seconds = PROGRESS_TIMEOUT / 1e6;
  switch (stall.what) {
    case 'leader':
      return [
        t('With your rule, nobody can win.'),
        t('No leader for {seconds} s', { seconds }),
        t('A majority of the stores is up and connected, yet nobody is elected.'),
      ];
    case 'write':
      return [
        t('With your rule, nothing commits.'),
        t('No write for {seconds} s', { seconds }),
        t('A majority of the stores is up and connected, yet no write is confirmed.'),
      ];
    case 'read':
      return [
        t('With your rule, nobody can read.'),
        t('No read for {seconds} s', { seconds }),
        t('A majority of the stores is up and connected, yet no read is answered.'),
      ];
    case 'transaction':
      return [
        t('With your rule, transactions cannot commit.'),
        t('No commit for {seconds} s', { seconds }),
        t('Nothing competes with c3’s transaction, yet it never commits.'),
      ];
    case 'replica': {
      const store = nodeName(stall.store);
      return [
        t('With your rule, a replica never catches up.'),
        t('{store} stays behind', { store }),
        t('{store} is up and connected, yet its log stays behind.', { store }),
      ];
    }
    case 'talk':
      return [
        t('With your rule, the stores talk forever.'),
        t('Endless messages'),
        t('{store} and a peer exchanged the same messages until Loom ended it.', {
          store: nodeName(stall.store),
        }),
      ];
  }
}

/** Replaces long timestamps with small numbers in the same order, provided that the rule still gives the same answer. */
function simplified<Case extends WrongCase>(exercise: Exercise, rule: FlatRule, wrong: Case): Case {
  if (exercise.rule.includes('/') || !isAboutTransactions(exercise.rule)) return wrong;
  const stamps = Object.values(wrong.facts).filter((value) => typeof value === 'number');
  if (stamps.every((stamp) => stamp < 1e6)) return wrong;
  const rank = (stamp: number) => 2 + 2 * new Set(stamps.filter((other) => other < stamp)).size;
  const facts = Object.fromEntries(
    Object.entries(wrong.facts).map(([name, value]) => [
      name,
      typeof value === 'number' ? rank(value) : value,
    ]),
  );
  const hasSameAnswer = evaluateRule(rule, facts) === wrong.said;
  return hasSameAnswer ? { ...wrong, facts, filledIn: filledIn(rule.text, facts) } : wrong;
}

/** Selects the rule's wrong decisions that could explain a safety violation or, if `unsafe` is false, a stall. */
function suspects(
  exercise: Exercise,
  wrong: readonly WrongDecision[],
  unsafe: boolean,
): WrongDecision[] {
  const recent = wrong.slice(-2000);
  const matching = recent.filter(
    ({ facts }) => (mistakeAt(exercise, facts)?.unsafe === true) === unsafe,
  );
  return matching.length > 0 ? matching : recent;
}

function reproductionOf(
  played: ScenarioResult,
  decisions: WrongDecision[],
  ends: RuleReproductionStep[],
): RuleReproduction {
  const answers = decisions.map(({ at, seq, node, said, filledIn }): RuleReproductionStep => {
    const text = t('Your rule says {answer} on {store}: {filledIn}.', {
      answer: yesOrNo(said),
      store: nodeName(node),
      filledIn,
    });
    return { at, records: seq + 1, text, kind: 'decision' };
  });
  const steps = [...played.steps];
  for (const step of [...answers, ...ends].toSorted((a, b) => a.records - b.records)) {
    const later = steps.findIndex(({ records }) => records > step.records);
    const start = played.steps.findLast(({ records }) => records <= step.records);
    const next = played.steps[start === undefined ? 0 : played.steps.indexOf(start) + 1];
    const enclosing = played.isScenario && next === steps[later] ? next : undefined;
    // If the event happened during a scenario step, cut that step short, so that it is listed before the event.
    if (enclosing === undefined) steps.splice(later < 0 ? steps.length : later, 0, step);
    else steps.splice(later, 1, { ...enclosing, at: step.at, records: step.records - 1 }, step);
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

function withEvidence(
  exercise: Exercise,
  reproduction: RuleReproduction,
  text: string,
  postscript = '',
) {
  const { decision } = reproduction;
  const mistake = decision && mistakeAt(exercise, decision.facts);
  return {
    text: mistake === null ? text : paragraph([mistake.cost, postscript]),
    think: mistake?.think ?? exercise.hints[0] ?? null,
    wrongCase: decision && {
      facts: decision.facts,
      said: decision.said,
      filledIn: decision.filledIn,
    },
    story: reproduction,
  };
}

export function unsafeFinding(
  exercise: Exercise,
  rule: FlatRule,
  played: ScenarioResult,
): VerdictFinding {
  const { harms, witness } = played;
  const before = witness.wrongDecisions.filter(({ seq }) => seq <= (harms[0]?.seq ?? Infinity));
  const decisions = suspects(exercise, before, true).slice(-1);
  const ends = harms.map((harm): RuleReproductionStep => ({
    at: harm.at,
    records: harm.seq + 1,
    text: harmText(harm),
    kind: 'harm',
  }));
  const shown = decisions.map((decision) => simplified(exercise, rule, decision));
  const [headline, label] = harmWords(harms);
  const text = ends[0]?.text ?? '';
  const reproduction = reproductionOf(played, shown, ends);
  return { kind: 'unsafe', headline, label, ...withEvidence(exercise, reproduction, text) };
}

export function stuckFinding(
  exercise: Exercise,
  rule: FlatRule,
  played: ScenarioResult,
  stall: RuleStall,
): VerdictFinding {
  const wrong = suspects(exercise, played.witness.wrongDecisions, false);
  const lastOfEach = new Map(wrong.map((decision) => [decision.node, decision]));
  const decisions = [...lastOfEach.values()]
    .toSorted((a, b) => a.seq - b.seq)
    .map((decision) => simplified(exercise, rule, decision));
  const [headline, label, text] = stallWords(stall);
  const end = { at: recordingEnd(played.recording), records: played.witness.records, text };
  const reproduction = reproductionOf(played, decisions, [{ ...end, kind: 'harm' }]);
  return { kind: 'stuck', headline, label, ...withEvidence(exercise, reproduction, text, text) };
}

export function differsFinding(
  exercise: Exercise,
  rule: FlatRule,
  wrong: WrongCase,
): VerdictFinding {
  const { facts, said, filledIn } = simplified(exercise, rule, wrong);
  const mistake = mistakeAt(exercise, facts);
  const factList = series(exercise.facts.map(({ name }) => `${name} = ${facts[name]}`));
  const { source } = exercise;
  const answers = t('With {facts}, your rule says {yours}, and {source} says {theirs}.', {
    facts: factList,
    yours: yesOrNo(said),
    source,
    theirs: yesOrNo(!said),
  });
  return {
    kind: 'differs',
    headline: t('Loom found no harm, but your rule differs from {source}’s.', { source }),
    label: t('Differs from {source}', { source }),
    text: paragraph([answers, mistake?.cost ?? null]),
    think: mistake?.think ?? exercise.hints[0] ?? null,
    wrongCase: { facts, said, filledIn },
    story: null,
  };
}

export const rightFinding = ({ scenes: scenarios, storms }: RefereeProgress): VerdictFinding => ({
  kind: 'right',
  headline: t('Your rule holds.'),
  label: t('Solved'),
  text: t(
    'It passed {scenarios, plural, one {# scenario} other {# scenarios}} and {storms, plural, one {# storm} other {# storms}}.',
    { scenarios: scenarios.length, storms: storms.length },
  ),
  think: null,
  wrongCase: null,
  story: null,
});
