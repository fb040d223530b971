// Detects the harm (the failure) that a shrinking reproduction must preserve, and runs a recording until it appears.

import { isTrue } from '../../base/expression-interpreter.ts';
import { ClusterLab } from '../../lab/lab.ts';
import { t, translatePhrase } from '../../language/translate.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { OperationHistory } from '../../sim/judges/operation-history.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import { rebase } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { knownCauseOf, type KnownCause } from '../run/storm-run.ts';

export interface ReproducedHarm {
  /** An invariant's id such as `inv:R1`, or one of `history` (not linearizable), `bug` (a panic) and `condition`. */
  readonly id: string;
  readonly name: string;
  readonly text: string;
  readonly knownCause: KnownCause | null;
}

/** A recording that ends where its failure appears. Replaying it produces `hash`. */
export interface Reproduction {
  readonly recording: Recording;
  readonly hash: string;
  readonly harm: ReproducedHarm;
}

/** Watches a single run for the failure. */
interface HarmWatcher {
  take(records: readonly JournalRecord[]): void;
  /** Checks for the failure after each window of virtual time. An expensive check may be skipped unless `isEnd` is set. */
  check(conductor: Conductor, isEnd: boolean): ReproducedHarm | null;
}

/** Creates the watcher for one run of a recording. */
export type HarmDetector = (recording: Recording) => HarmWatcher;

const harmOf = (id: string, name: string, text: string): ReproducedHarm => ({
  id,
  name,
  text,
  knownCause: null,
});

/** Detects a violated invariant or a node panic. */
export const violationDetector =
  (isWanted: (harm: ReproducedHarm) => boolean): HarmDetector =>
  () => {
    const monitor = new InvariantMonitor();
    let found: ReproducedHarm | null = null;
    const offer = (harm: ReproducedHarm): void => {
      if (found === null && isWanted(harm)) found = harm;
    };
    return {
      take(records) {
        for (const each of monitor.observe(records))
          offer({
            ...harmOf(each.judge, each.name, translatePhrase(each.says)),
            knownCause: knownCauseOf(each),
          });
        for (const { event } of records)
          if (event.type === 'node/panicked') {
            const { node, message } = event;
            const text = t('{node} stopped with a bug: {message}', { node, message });
            offer(harmOf('bug', 'no-bug', text));
          }
      },
      check: () => found,
    };
  };

/** Detects raw reads and writes whose results are not linearizable. */
export const notLinearizable: HarmDetector = ({ base }) => {
  const operationHistory = new OperationHistory();
  let endedOperations = 0;
  let nextCheckAtCount = 1;
  return {
    take(records) {
      operationHistory.observe(records);
      for (const { event } of records) if (event.type === 'client/op-ended') endedOperations += 1;
    },
    check(_conductor, isEnd) {
      if (endedOperations < nextCheckAtCount && !isEnd) return null;
      // Each check reads the whole operation history, so check less often as the history grows.
      nextCheckAtCount = endedOperations + 1 + Math.floor(endedOperations / 8);
      const fromEmpty = base === undefined;
      const order = checkLinearizable(operationHistory.entries(), { fromEmpty });
      if (order.verdict !== 'violated') return null;
      return harmOf('history', 'linearizability', translatePhrase(order.says));
    },
  };
};

const CONDITION_EVERY: Micros = 50_000;

/** Detects when all the conditions are true. One that cannot be evaluated (it may name a removed store) counts as false. */
export const conditions =
  (expressions: readonly string[]): HarmDetector =>
  ({ base }) => {
    const lab = new ClusterLab({ loom: 'shrink', build: '' });
    if (base !== undefined) lab.begin(base);
    const holds = (text: string): boolean => {
      const found = lab.evaluate(text);
      return found.ok && isTrue(found.value);
    };
    let nextCheckAt = 0;
    return {
      take: (records) => lab.take(records),
      check(conductor, isEnd) {
        if (conductor.now < nextCheckAt && !isEnd) return null;
        nextCheckAt = conductor.now + CONDITION_EVERY;
        lab.attach(conductor);
        // Untranslated: only the command line uses conditions as the failure to preserve.
        return expressions.every(holds)
          ? harmOf('condition', 'condition', expressions.join(' and '))
          : null;
      },
    };
  };

/**
 * Detects the same failure again. Both the invariant and the known cause must match, so that shrinking cannot drift to a
 * flaw that real TiKV also has.
 */
export const sameHarm = ({ id, knownCause }: ReproducedHarm): HarmDetector =>
  id === 'history'
    ? notLinearizable
    : violationDetector((harm) => harm.id === id && harm.knownCause === knownCause);

/** Ends a run early. */
class Stopped extends Error {
  override readonly name = 'Stopped';
}

export interface ShrinkAttempt {
  /** Null if the failure did not occur. */
  readonly reproduction: Reproduction | null;
  /** The number of records that the run produced. */
  readonly records: number;
}

/** Issues the recording's commands at their times, until the failure appears or the journal has `recordsMax` records. */
export async function tryRecording(
  recording: Recording,
  detector: HarmDetector,
  recordsMax = Infinity,
): Promise<ShrinkAttempt> {
  const watcher = detector(recording);
  let attempt: ShrinkAttempt = { reproduction: null, records: 0 };
  const isOver = (conductor: Conductor, isEnd: boolean): boolean => {
    const harm = watcher.check(conductor, isEnd);
    const { records } = conductor;
    if (harm === null && !isEnd && records < recordsMax) return false;
    const reproduction = harm && { recording: conductor.recording(), hash: conductor.hash(), harm };
    attempt = { reproduction, records };
    return true;
  };
  try {
    const { conductor } = await rebase(recording, null, {
      onRecords: (records) => watcher.take(records),
      betweenWindows(running) {
        if (isOver(running, false)) throw new Stopped();
        return null;
      },
    });
    isOver(conductor, true);
  } catch (error) {
    if (!(error instanceof Stopped)) throw error;
  }
  return attempt;
}

/** Returns the recording up to its first failure, or null. Violations of unknown cause come before known TiKV flaws. */
export async function firstHarm(recording: Recording): Promise<Reproduction | null> {
  const unknown = violationDetector(({ knownCause }) => knownCause === null);
  for (const detector of [unknown, violationDetector(() => true), notLinearizable]) {
    const { reproduction } = await tryRecording(recording, detector);
    if (reproduction !== null) return reproduction;
  }
  return null;
}
