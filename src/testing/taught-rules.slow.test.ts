// Checks that every rule in the course has an effect: negating its predicate changes the behavior of a run that teaches
// it.

import { expect, test, vi } from 'vitest';
import { builtInExercises } from '../exercises/catalog.ts';
import type { RuleScenario } from '../exercises/exercise.ts';
import { scenariosOf } from '../exercises/scenarios.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { playScene } from '../scenes/play-scene.ts';
import { ruleLinkOf, rulesSwitchedBy } from '../scenes/rule-link.ts';
import type { Scene, SceneStep } from '../scenes/scene-format.ts';
import { rulesSwitchedIn } from '../scenes/step-decision.ts';
import { bindValues, waitFor } from '../scenes/step-parts.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Recording } from '../sim/recording.ts';
import { ALL_RULES, ruleById } from '../tikv/node/all-rules.ts';
import type { Rule } from '../tikv/rules/rule.ts';
import { readBuiltIn } from '../lessons/read-built-in.ts';

interface Run {
  readonly teaches: readonly string[];
  readonly record: () => Promise<Recording>;
}

const rulesOfStep = ({ ask, do: lines, try: tried }: SceneStep): string[] => [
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

/** Runs the lines, except those that disable a rule, because negating a disabled rule would have no effect. */
async function runLines(lab: ClusterLab, lines: readonly string[]): Promise<void> {
  for (const line of lines) if (rulesSwitchedIn([line]).length === 0) await lab.run(line);
}

/** Plays a scene with every rule on. It continues after timeouts, because a lesson may wait for a bug that now never happens. */
async function playWithAllRules(scene: Scene): Promise<Recording> {
  const { lab } = await playScene(
    { ...scene, cluster: { ...scene.cluster, mutations: [] }, challenge: null },
    { steps: 0 },
  );
  for (const step of scene.script) {
    await runLines(lab, [...(step.setup ?? []), ...step.do]);
    await waitFor(lab, step.until, step.within);
    await bindValues(lab, step.bind, {});
  }
  await runLines(lab, [...(scene.challenge?.solution[0] ?? []), 'wait 2s']);
  return lab.conductor.recording();
}

async function playScenario({ stores, settings = {}, script }: RuleScenario): Promise<Recording> {
  const lab = await startInMemory({
    cluster: { stores, clients: 3, settings },
  });
  await runLines(lab, [...script.split('\n'), 'wait 2s']);
  return lab.conductor.recording();
}

/**
 * A run that exercises `leader-counts-persisted`. In the challenges, the leader's disk always finishes before a follower
 * responds, so only a leader without followers shows the rule's effect.
 */
const LONE_LEADER: Run = {
  teaches: ['raft/leader-counts-persisted'],
  record: () => playScenario({ title: 'One store', stores: 1, script: 'wait 3s\nput ann 1' }),
};

/**
 * A run that exercises `primary-decides`. A client evaluates that rule only at an expired lock on a secondary key. The
 * lesson that states the rule reads before the lock expires, but the next lesson reads afterward.
 */
const EXPIRED_SECONDARY: Run = {
  teaches: ['txn/primary-decides'],
  record: () => playWithAllRules(readBuiltIn().find(({ id }) => id === 'txn-client-dies')!),
};

const RUNS: readonly Run[] = [
  LONE_LEADER,
  EXPIRED_SECONDARY,
  ...readBuiltIn().map((scene): Run => ({
    teaches: rulesOfScene(scene),
    record: () => playWithAllRules(scene),
  })),
  ...builtInExercises().flatMap((exercise) =>
    scenariosOf(exercise).map((scenario): Run => ({
      teaches: ALL_RULES.filter((rule) => rule.holds && rule.exercise?.name === exercise.rule).map(
        ({ id }) => id,
      ),
      record: () => playScenario(scenario),
    })),
  ),
];

const COMPARED = new Set(['network/sent', 'disk/write-started', 'client/op-ended']);
const ONLY_REPORTED = new Set(['verdict', 'verdicts', 'facts']);

const behaviorOf = ({ at, id, event }: JournalRecord): string =>
  JSON.stringify([at, id.node, event], (field, value: unknown) =>
    ONLY_REPORTED.has(field) ? undefined : value,
  );

/** Thrown to end a replay early. */
class Stopped extends Error {}

/**
 * Replays a run's commands at their recorded times. Rerunning the script instead could change the behavior, because its
 * waits might end at other times. Stops when `goesOn` returns false, or on a crash, which may be just a failed assertion.
 * Returns whether it reached the end.
 */
async function replay(
  { seed, cluster, commands, end }: Recording,
  goesOn: (behavior: string) => boolean,
): Promise<boolean> {
  const onRecords = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      const { type } = record.event;
      if (type === 'node/panicked' || (COMPARED.has(type) && !goesOn(behaviorOf(record))))
        throw new Stopped();
    }
  };
  try {
    const lab = await startInMemory({ seed, cluster, onRecords });
    for (const { at, command } of commands) {
      await lab.pass(at - lab.conductor.now);
      await lab.give(command);
    }
    await lab.pass((end?.at ?? 0) - lab.conductor.now);
    return true;
  } catch (error) {
    if (error instanceof Stopped) return false;
    throw error;
  }
}

/** Also limit how often a negated rule is called, because it may cause a loop that writes no journal records. */
const CALLS_MAX = 200_000;

async function isChangedByNegating(rule: Rule<never>, run: Run): Promise<boolean> {
  const recording = await run.record();
  const usual: string[] = [];
  await replay(recording, (behavior) => usual.push(behavior) > 0);
  const { holds } = rule;
  let calls = 0;
  const spy = vi.spyOn(rule, 'holds').mockImplementation((facts) => {
    if (++calls > CALLS_MAX) throw new Stopped();
    return !holds(facts);
  });
  let seen = 0;
  let isSame = true;
  const hasEnded = await replay(
    recording,
    (behavior) => (isSame = behavior === usual[seen++]),
  ).finally(() => spy.mockRestore());
  return !isSame || (hasEnded && seen < usual.length);
}

async function affectsAnyRun(id: string, runs: readonly Run[]): Promise<boolean> {
  const rule = ruleById(id);
  if (rule?.holds === undefined) throw new Error(`${id} has no predicate`);
  for (const run of runs) if (await isChangedByNegating(rule, run)) return true;
  return false;
}

const runsTeaching = (id: string): Run[] => RUNS.filter(({ teaches }) => teaches.includes(id));

test.each([...new Set(RUNS.flatMap(({ teaches }) => teaches))])(
  'negating %s changes the cluster’s behavior',
  async (id) => {
    expect(await affectsAnyRun(id, runsTeaching(id))).toBe(true);
  },
);

test('every exercise corresponds to a declared rule', () => {
  const linked = ALL_RULES.map((rule) => rule.holds && rule.exercise?.name);
  expect(linked).toEqual(expect.arrayContaining(builtInExercises().map(({ rule }) => rule)));
});

test('negating a rule that a run never evaluates does not count as a change', async () => {
  expect(await affectsAnyRun('txn/deadlock', runsTeaching('raft/election-timeout'))).toBe(false);
});
