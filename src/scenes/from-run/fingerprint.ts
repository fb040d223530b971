// Summarizes a cluster's state without times or ids, so that a generated lesson can be compared with its source run.

import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import type { Narration } from '../../projections/explanations/narrator/narration.ts';
import type { KeyVersions } from '../../projections/state/mvcc.ts';
import { isUserOpIn } from '../../projections/state/samples.ts';
import type { World } from '../../projections/state/world.ts';
import { unitsOf } from '../../projections/topics/attempts/units.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { hasLoad, leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { LessonDryRun } from './dry-run.ts';

/** How much a difference in each aspect counts. Each weight exceeds all the later ones combined. */
const WEIGHTS = {
  keys: 512,
  violations: 256,
  nodes: 128,
  regions: 64,
  steps: 32,
  answers: 16,
  replicas: 8,
  leaders: 4,
  locks: 2,
  headline: 1,
  // Ignore the data once a workload has run, because its writes depend on exact timing and cannot be reproduced.
  loadedKeys: 0,
} as const;

export type FingerprintAspect = keyof typeof WEIGHTS;

export interface Fingerprint extends Readonly<Record<FingerprintAspect, unknown>> {
  readonly leaders: {
    /** Each Region's start key, and the store that leads it. */
    readonly ofRegions: readonly (readonly [Bytes, NodeId | null])[];
    readonly ofPd: NodeId | null;
  };
}

export function fingerprintOf(
  dryRun: LessonDryRun,
  narration: Narration = dryRun.narration(),
): Fingerprint {
  const { world, conductor } = dryRun.lab;
  const regions = mapRegions(world);
  const hadLoad = conductor.commands.some(({ command }) => command.type === 'load');
  const keys = {
    raw: regions.flatMap(({ id }) => world.regions[id]?.data ?? []),
    transactional: versionsNow(world).flatMap(committedPair),
  };
  return {
    keys: hadLoad ? null : keys,
    loadedKeys: hadLoad ? keys : null,
    violations: dryRun.violations.length > 0,
    nodes: Object.values(world.nodes).map(({ id, status }) => [
      id,
      status,
      Boolean(world.clients[id]?.load),
    ]),
    regions: regions.map(({ region }) => region.startKey),
    steps: conductor.commands.some(({ mark }) => mark?.step) && !hadLoad ? stepsIn(world) : null,
    answers: answersIn(world, hadLoad),
    replicas: regions.map(({ voters }) => voters.toSorted()),
    leaders: {
      ofRegions: regions.map(({ id, region }) => [
        region.startKey,
        leaderOf(world, id)?.store ?? null,
      ]),
      ofPd: pdLeader(world),
    },
    locks: hasLoad(world) ? [] : heldLocks(world).map(({ key }) => key),
    headline: [
      narration.kind,
      narration.pace === 'rest',
      narration.claims.flatMap((claim) => (claim.type === 'traffic' ? [claim.limit?.type] : [])),
    ],
  };
}

function committedPair({ key, writes, values }: KeyVersions): [Bytes, Bytes][] {
  const newest = writes.find(({ writeType }) => writeType === 'Put' || writeType === 'Delete');
  if (newest?.writeType !== 'Put') return [];
  const long = values.find(({ startTs }) => startTs === newest.startTs);
  return [[key, newest.shortValue ?? long?.value ?? '']];
}

/** Summarizes the transaction steps that the user has run and their results, leaving out timestamps. */
const stepsIn = (world: World): unknown => [
  unitsOf(world)
    .filter(({ isSetup }) => !isSetup)
    .map(({ status, attempts }) => [
      status,
      attempts.flatMap(({ steps }) =>
        steps.map(({ does, values, failure, endN }) => [does, values, !failure, endN === null]),
      ),
    ]),
  heldLocks(world).map(({ isExpired }) => isExpired),
];

/** For each client, returns the number of open user requests and the outcome of the last one. */
function answersIn(world: World, hadLoad: boolean): unknown {
  const isUserOp = isUserOpIn(world);
  return Object.values(world.clients).map(({ open, ended }) => {
    // Ignore outcomes after a workload, because its requests push the user's out of the list of finished requests.
    const outcome = hadLoad ? null : ended.findLast(isUserOp)?.outcome;
    const result = outcome?.status === 'ok' ? outcome.result : {};
    return [open.filter(isUserOp).length, outcome?.status ?? null, valueRead(result)];
  });
}

function valueRead(result: object): unknown {
  if ('value' in result) return result.value;
  return 'pairs' in result ? result.pairs : null;
}

export const differences = (a: Fingerprint, b: Fingerprint): FingerprintAspect[] =>
  (Object.keys(WEIGHTS) as FingerprintAspect[]).filter(
    (aspect) => !equalPlain(a[aspect], b[aspect]),
  );

/** The aspects that change without user action: Regions, replicas, leaders, and the headline that describes them. */
const HOUSEKEEPING: readonly FingerprintAspect[] = ['regions', 'replicas', 'leaders', 'headline'];

export const differInHousekeepingOnly = (a: Fingerprint, b: Fingerprint): boolean =>
  differences(a, b).every((aspect) => HOUSEKEEPING.includes(aspect));

export const distance = (a: Fingerprint, b: Fingerprint): number =>
  differences(a, b).reduce((sum, aspect) => sum + WEIGHTS[aspect], 0);

/** The largest fingerprint distance that still counts as a match. At this distance, only the status headline differs. */
export const CLOSE_ENOUGH: number = WEIGHTS.headline;
