// Every rule that the course teaches really decides: with its predicate negated, a run that teaches it does something else.

import { expect, test, vi } from 'vitest';
import { builtInExercises } from '../exercises/catalog.ts';
import type { RuleScenario } from '../exercises/exercise.ts';
import { scenariosOf } from '../exercises/scenarios.ts';
import { startInMemory } from '../lab/in-memory.ts';
import type { Lab } from '../lab/lab.ts';
import { playScene } from '../scenes/play-scene.ts';
import { ruleLinkOf, rulesSwitchedBy } from '../scenes/rule-link.ts';
import type { Scene, Step } from '../scenes/scene-format.ts';
import { rulesSwitchedIn } from '../scenes/step-decision.ts';
import { bindValues, waitFor } from '../scenes/step-parts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { ALL_RULES, ruleById } from '../tikv/node/all-rules.ts';
import type { Rule } from '../tikv/rules/rule.ts';
import { readBuiltIn } from './read-built-in.ts';

type Listener = (record: JournalRecord) => void;

interface Run {
  readonly teaches: readonly string[];
  readonly play: (listener: Listener) => Promise<void>;
}

const rulesOfStep = ({ ask, do: lines, try: tried }: Step): string[] => [
  ...[(ask && ruleLinkOf(ask))?.rule ?? []].flat(),
  ...(ask?.options ?? []).flatMap(({ world }) => world?.script ?? []).flatMap(rulesOfStep),
  ...rulesSwitchedIn([
    ...lines,
    ...(tried?.do ?? []),
    ...(tried?.handles ?? []).flatMap((handle) => handle.do),
  ]),
];

const rulesOfScene = ({ cluster, script, challenge }: Scene): string[] => [
  ...cluster.mutations.flatMap(rulesSwitchedBy),
  ...script.flatMap(rulesOfStep),
  ...(challenge?.rules ?? []).flatMap(({ rule }) => rulesSwitchedBy(rule)),
];

/** A rule that is switched off ignores its predicate, so these runs leave every rule on. */
async function runLines(lab: Lab, lines: readonly string[]): Promise<void> {
  for (const line of lines) if (rulesSwitchedIn([line]).length === 0) await lab.run(line);
}

/** With every rule on, a story's harm never comes. So this plays on after a wait has run out. */
async function playWithAllRules(scene: Scene, listener: Listener): Promise<void> {
  const { lab } = await playScene(
    { ...scene, cluster: { ...scene.cluster, mutations: [] }, challenge: null },
    { steps: 0, onRecord: (_, record) => listener(record) },
  );
  for (const step of scene.script) {
    await runLines(lab, step.do);
    await waitFor(lab, step.until, step.within);
    await bindValues(lab, step.bind, {});
  }
  await runLines(lab, [...(scene.challenge?.solution[0] ?? []), 'wait 2s']);
}

async function playScenario(
  { stores, settings = {}, script }: RuleScenario,
  listener: Listener,
): Promise<void> {
  const lab = await startInMemory({
    cluster: { stores, clients: 3, settings },
    onRecords: (records) => records.forEach((record) => listener(record)),
  });
  await runLines(lab, [...script.split('\n'), 'wait 2s']);
}

const RUNS: readonly Run[] = [
  ...readBuiltIn().map((scene): Run => ({
    teaches: rulesOfScene(scene),
    play: (listener) => playWithAllRules(scene, listener),
  })),
  ...builtInExercises().flatMap((exercise) =>
    scenariosOf(exercise).map((scenario): Run => ({
      teaches: ALL_RULES.filter((rule) => rule.holds && rule.exercise?.name === exercise.rule).map(
        ({ id }) => id,
      ),
      play: (listener) => playScenario(scenario, listener),
    })),
  ),
];

const COMPARED = new Set([
  'command/given',
  'network/sent',
  'disk/write-started',
  'client/op-ended',
]);
const ONLY_REPORTED = new Set(['verdict', 'verdicts', 'facts']);

const behaviorOf = ({ at, id, event }: JournalRecord): string =>
  JSON.stringify([at, id.node, event], (field, value: unknown) =>
    ONLY_REPORTED.has(field) ? undefined : value,
  );

/** A negated rule may loop without writing a record, so the number of its calls is limited too. */
const CALLS_MAX = 1_000_000;

class RunsDiverged extends Error {}

/**
 * Whether the first difference between the two runs is a message, a disk write or a result. A command does not count,
 * because a script may wait for something that is only reported. Neither does a crash, which may be a mere assertion.
 */
async function isChangedByNegating(rule: Rule<never>, { play }: Run): Promise<boolean> {
  const usual: JournalRecord[] = [];
  await play((record) => void (COMPARED.has(record.event.type) && usual.push(record)));
  const { holds } = rule;
  let calls = 0;
  let next = 0;
  let isChanged = false;
  const spy = vi.spyOn(rule, 'holds').mockImplementation((facts) => {
    if (++calls > CALLS_MAX) throw new RunsDiverged();
    return !holds(facts);
  });
  try {
    await play((record) => {
      if (record.event.type === 'node/panicked') throw new RunsDiverged();
      if (!COMPARED.has(record.event.type)) return;
      const expected = usual[next++];
      if (expected !== undefined && behaviorOf(expected) === behaviorOf(record)) return;
      isChanged = [expected, record].every(
        (each) => each !== undefined && each.event.type !== 'command/given',
      );
      throw new RunsDiverged();
    });
  } catch (error) {
    if (!(error instanceof RunsDiverged)) throw error;
  } finally {
    spy.mockRestore();
  }
  return isChanged;
}

async function decides(id: string, runs: readonly Run[]): Promise<boolean> {
  const rule = ruleById(id);
  if (rule?.holds === undefined) throw new Error(`${id} has no predicate`);
  for (const run of runs) if (await isChangedByNegating(rule, run)) return true;
  return false;
}

const runsTeaching = (id: string): Run[] => RUNS.filter(({ teaches }) => teaches.includes(id));

test.each([...new Set(RUNS.flatMap(({ teaches }) => teaches))])(
  'negating %s changes what the cluster does',
  async (id) => {
    expect(await decides(id, runsTeaching(id))).toBe(true);
  },
);

test('every exercise stands for a declared rule', () => {
  const linked = ALL_RULES.map((rule) => rule.holds && rule.exercise?.name);
  expect(linked).toEqual(expect.arrayContaining(builtInExercises().map(({ rule }) => rule)));
});

test('a run that never asks a rule does not count as changed', async () => {
  expect(await decides('txn/deadlock', runsTeaching('raft/election-timeout'))).toBe(false);
});
