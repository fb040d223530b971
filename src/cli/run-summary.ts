// Builds the last lines of a command-line run: each Region's status, the invariant checks' verdict, and the hash.

import { finishSteps, type Steps } from '../base/steps.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { clock, commas, nodeName } from '../projections/state/format.ts';
import { statusPhrase } from '../projections/topics/status/status-words.ts';
import type { RunChecker } from './run-checker.ts';
import { culpritOf } from '../projections/topics/rules/written-words.ts';

export interface RunSummary {
  readonly regions: readonly string[];
  readonly verdict: readonly string[];
  /** True if no invariant was violated and no node hit a bug. */
  readonly isFine: boolean;
}

export const runSummaryOf = (lab: ClusterLab, checker: RunChecker): RunSummary =>
  finishSteps(summaryInSteps(lab, checker));

export function* summaryInSteps(
  { world, conductor }: ClusterLab,
  checker: RunChecker,
): Steps<RunSummary> {
  const regions = Object.keys(world.regions).map(
    (region) => `Region ${region}: ${statusPhrase(world, Number(region), conductor.now)}`,
  );
  const bugs = Object.values(world.nodes).filter((node) => node.panic !== null);
  const { lines, broken } = yield* checker.words(conductor.recording().base === undefined);
  const verdict = [
    ...bugs.map(
      ({ id, panic }) => `${nodeName(id)} stopped because of ${culpritOf(world)}: ${panic}`,
    ),
    ...lines,
    `time ${clock(conductor.now)}`,
    `records ${commas(conductor.records)}`,
    `hash ${conductor.hash()}`,
  ];
  return { regions, verdict, isFine: bugs.length === 0 && !broken };
}
