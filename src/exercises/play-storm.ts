// Runs one short storm (random fault test) with a student's rule, and shrinks any violation to a minimal reproduction.

import { replay } from '../sim/replay.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { Violation } from '../sim/judges/judge.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Recording } from '../sim/recording.ts';
import { tryRecording, type HarmDetector } from '../storm/shrink/harm.ts';
import { shrink } from '../storm/shrink/shrink.ts';
import { stormKindOf } from '../storm/profiles/kinds.ts';
import type { StormProfile } from '../storm/profiles/profiles.ts';
import { profileFor } from '../storm/storm-rules.ts';
import { Storm } from '../storm/run/storm-run.ts';
import { reproductionSteps } from '../storm/shrink/reproduction-words.ts';
import type { Exercise } from './exercise.ts';
import type { ScenarioResult } from './play-scenario.ts';
import { isAboutTransactions } from './scenarios.ts';
import { RuleWitness, type RuleHarm } from './witness.ts';
import { asSentence } from '../projections/topics/wording/line.ts';

/** A storm is cut off after this many journal records. */
const RECORDS_MAX = 30_000;
/** The shrinker's budget in journal records, which amounts to a few seconds. */
const SHRINK_RECORDS = 250_000;

/**
 * Picks the fault profile for a rule. Built-in exercises get profiles without membership changes. Any other rule gets the
 * profile that is known to trigger it.
 */
function planOf(
  rule: string,
  seed: number,
): { profile: StormProfile | 'readers'; seconds: number } {
  // Only the rules of built-in exercises have names without a slash.
  if (rule.includes('/')) {
    const profile = profileFor(rule);
    const isUnsupported = profile === 'swarm' || profile === 'lost-majority';
    return { profile: isUnsupported ? 'mixed' : profile, seconds: 15 };
  }
  if (isAboutTransactions(rule))
    return { profile: rule === 'commit-key' ? 'late' : 'bank', seconds: 5 };
  return { profile: seed % 4 < 2 ? 'elections' : 'network', seconds: 8 };
}

export interface RuleStormResult {
  readonly witness: RuleWitness;
  /** The recording and the violation that it caused, or null if the run was safe. */
  readonly failed: { readonly recording: Recording; readonly harm: RuleHarm } | null;
}

export async function playStorm(
  exercise: Exercise,
  text: string,
  seed: number,
): Promise<RuleStormResult> {
  const witness = new RuleWitness(exercise);
  const stores = seed % 2 === 1 ? 3 : 5;
  const kind = stormKindOf({ seed, stores, clients: 3, ...planOf(exercise.rule, seed) });
  const violations: Violation[] = [];
  const storm = await Storm.start(seed, kind.cluster, (records) => {
    witness.take(records, violations.splice(0));
    kind.watch?.(records);
  });
  storm.recordsMax = RECORDS_MAX;
  // Use this hook to hand the storm's violations to the witness, so that it need not check the invariants again.
  storm.knownCause = (violation) => {
    violations.push(violation);
    return null;
  };
  await storm.conductor.give({ type: 'write-rule', rule: exercise.rule, text });
  while (!kind.isOver(storm) && !storm.isCutOff && witness.harm === null) await kind.act(storm);
  const harm = witness.harm ?? witness.linearizabilityViolation();
  return { witness, failed: harm && { recording: storm.conductor.recording(), harm } };
}

const detectorFor =
  (exercise: Exercise, name: string): HarmDetector =>
  () => {
    const witness = new RuleWitness(exercise);
    let hasAnswer = false;
    return {
      take(records) {
        witness.take(records);
        hasAnswer ||= records.some(({ event }) => event.type === 'client/op-ended');
      },
      check() {
        const harm =
          name === 'history' && hasAnswer ? witness.linearizabilityViolation() : witness.harm;
        hasAnswer = false;
        return harm?.name === name ? { id: name, name, text: harm.text, knownCause: null } : null;
      },
    };
  };

/** Minimizes a failing run. `onRun` is called after each attempt, and may yield to other work. */
export async function shrinkStorm(
  exercise: Exercise,
  title: string,
  failed: NonNullable<RuleStormResult['failed']>,
  onRun: () => Promise<void>,
): Promise<ScenarioResult> {
  const target = detectorFor(exercise, failed.harm.name);
  const { reproduction } = await tryRecording(failed.recording, target);
  const shrunk =
    reproduction &&
    (await shrink(reproduction, { target, limit: { records: SHRINK_RECORDS }, onProgress: onRun }));
  const { recording } = shrunk ?? failed;
  const witness = new RuleWitness(exercise);
  const onRecords = (records: readonly JournalRecord[]) => witness.take(records);
  const hash = (await replay(recording, { hosts: memoryHosts(), onRecords })).hash();
  const narrated = await reproductionSteps({ recording });
  const steps = narrated
    .filter(({ command }) => command !== 'write-rule')
    .map(({ at, records, words }) => ({
      at,
      records,
      text: asSentence(words),
      kind: 'step' as const,
    }));
  const harms = [witness.harm, witness.linearizabilityViolation()].filter((harm) => harm !== null);
  return {
    title,
    isScenario: false,
    recording,
    hash,
    steps,
    witness,
    harms,
    stall: null,
    brokeOff: null,
  };
}
