// Computes the data for the Freshness figure, which shows safe timestamps and stale reads. Each timestamp is converted to
// the time at which PD's clock showed it.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { physicalOf, tsOf, type PlainTs } from '../../../../tikv/mvcc/timestamp.ts';
import { operationStatus } from '../../../topics/clients/operation-status.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { instantOn, isAlive, replicasOf } from '../../../topics/cluster/selectors.ts';
import type { Operation } from '../../../state/clients.ts';
import { shown } from '../../../state/format.ts';
import { isVersion, valueOf, type KeyVersions } from '../../../state/mvcc.ts';
import type { Replica } from '../../../state/raft.ts';
import type { World } from '../../../state/world.ts';
import {
  regionOfKey,
  versionsNow,
  versionsOfKey,
} from '../../../topics/transactions/key-lookup.ts';
import { isStaleRead, servedAloneBy } from '../../../topics/transactions/staleness.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { isLeading } from '../../../topics/cluster/replica-state.ts';

export type FreshnessFacts = ReturnType<typeof freshnessFacts>;
export type StaleRead = ReturnType<typeof staleReadOf>;
export type ReadKind = 'leader' | 'follower' | 'stale';

/** The figure freezes at a read's start for at most this long, to show the state that the read encountered. */
const MAX_FREEZE: Micros = 2_000_000;
/** The figure stays frozen at a read's start until this long after the read has ended. */
const JUST_ENDED: Micros = 100_000;
/** A stale read is shown until this long after it has ended. */
const FORGOTTEN_AFTER: Micros = 10_000_000;

const momentOf = (world: World, ts: PlainTs): Micros =>
  instantOn(world, pdNode(world), physicalOf(tsOf(ts)) * 1000);

function kindOf({ request, served, used }: Operation): ReadKind {
  if (isStaleRead(request)) return 'stale';
  return served?.path === 'replica' && !isLeading(used?.at(-1)?.state) ? 'follower' : 'leader';
}

function staleReadOf({ world, records, now }: FigureRun, operation: Operation) {
  const { client, request, startedAt, endedAt, readTs, reads, used = [], fallback } = operation;
  const first = reads?.find(({ isStale }) => isStale);
  const end = endedAt ?? now;
  const [lock = null] = world.transactions.list.flatMap(({ startTs, met: encountered }) =>
    encountered
      .filter(({ op }) => op === operation.op)
      .map(({ key, status }) => ({ key, startTs, isRolledBack: status === 'rolled-back' })),
  );
  const during = records.slice(records.findLastIndex(({ at }) => at < startedAt) + 1);
  return {
    client,
    request,
    startedAt,
    took: end - startedAt,
    moment: readTs === undefined ? null : momentOf(world, readTs),
    status: operationStatus(operation),
    asked: fallback?.asked ?? first?.store ?? null,
    /** The safe-ts that the `asked` store reported when it rejected the read. */
    refusedAt: first?.error?.type === 'DataIsNotReady' ? first.error.safeTs : null,
    servedBy: [...new Set(used.map(({ store }) => store))],
    isAlone: servedAloneBy(operation).length > 0 && fallback === undefined,
    lock,
    hasAskedPd: during.some(
      ({ at, event }) =>
        at < end && event.type === 'pd/tso-given' && event.to === client && !event.isRoutine,
    ),
  };
}

function safeTsSeenBy({ records }: FigureRun, read: StaleRead, replica: Replica): number {
  const { store, region, safeTs } = replica;
  if (store === read.asked) return read.refusedAt ?? safeTs;
  const { event } =
    records.findLast(
      ({ at, id, event: each }) =>
        each.type === 'raftstore/safe-ts-changed' &&
        at <= read.startedAt &&
        id.node === store &&
        each.region === region,
    ) ?? {};
  // Cap the result at the current safe-ts, because a restart resets it without emitting an event.
  return event?.type === 'raftstore/safe-ts-changed' ? Math.min(event.safeTs, safeTs) : 0;
}

/** Checks whether a key's lock holds back the safe-ts. Only Put and Delete locks do. */
const isHeldBack = ({ lock }: KeyVersions): boolean =>
  lock?.lockType === 'Put' || lock?.lockType === 'Delete';

function keyOf(world: World, key: Bytes, frozenRead: StaleRead | null) {
  const rows = versionsOfKey(world, key);
  // Still show a lock that the read rolled back, because it was there when the read began.
  const encountered =
    frozenRead?.lock?.key === key && frozenRead.lock.isRolledBack ? frozenRead.lock : null;
  const startTs = (rows && isHeldBack(rows) ? rows.lock : encountered)?.startTs;
  const versions = rows?.writes
    .filter(isVersion)
    .map((write) => ({ from: momentOf(world, write.commitTs), value: valueOf(rows, write) }));
  return {
    name: shown(key),
    versions: versions?.toReversed() ?? [],
    lockedFrom: startTs === undefined ? null : momentOf(world, startTs),
    isRolledBack: encountered !== null && encountered.startTs === startTs,
  };
}

const keysRead = ({ request }: Pick<Operation, 'request'>): string =>
  JSON.stringify(request.type === 'read' ? request.keys.toSorted() : []);

/**
 * The latency of the newest successful read of each kind. Only reads with the same client and keys as `like` count,
 * because other keys may have another leader.
 */
function latenciesOf(reads: readonly Operation[], like?: Pick<Operation, 'client' | 'request'>) {
  const done = reads.filter(
    (each) =>
      each.client === like?.client &&
      keysRead(each) === keysRead(like) &&
      each.outcome?.status === 'ok',
  );
  return (['leader', 'follower', 'stale'] as const).flatMap((kind) => {
    const read = done.findLast((each) => kindOf(each) === kind);
    if (!read?.served || read.endedAt === null) return [];
    const { client, region, startedAt } = read;
    const took = read.endedAt - startedAt;
    return { kind, client, region, startedAt, store: read.served.store, took };
  });
}

/** Returns the path of a follower read, if it is the newest read and the leader has not changed since. */
function detourOf(world: World, times: ReturnType<typeof latenciesOf>) {
  const read = times.toSorted((a, b) => a.startedAt - b.startedAt).at(-1);
  if (read?.kind !== 'follower' || read.region === null) return null;
  const leaders = replicasOf(world, read.region).filter(({ role }) => role === 'leader');
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  if (leader === undefined || leader.since > read.startedAt) return null;
  return { client: read.client, follower: read.store, leader: leader.store };
}

export function freshnessFacts(run: FigureRun, options: FigureOptions) {
  const { world, now } = run;
  const reads = Object.values(world.clients)
    .flatMap(({ ended, open }) => [...ended, ...open])
    .filter(({ request, abandoned }) => request.type === 'read' && !abandoned)
    .toSorted((a, b) => a.startedAt - b.startedAt);
  const stale = reads.findLast((each) => kindOf(each) === 'stale');
  const sinceEnd = now - (stale?.endedAt ?? now);
  const showsTimes = options.show.includes('times');
  const hasRead = sinceEnd < FORGOTTEN_AFTER && !showsTimes && !options.show.includes('no-read');
  const read = stale && hasRead ? staleReadOf(run, stale) : null;
  const frozenRead = read && sinceEnd < JUST_ENDED && read.took < MAX_FREEZE ? read : null;
  // If a read spans several Regions, show the one in which it fell back to the leader.
  const wanted = read?.request.type === 'read' ? read.request.keys : [];
  const readRegion = stale?.fallback?.region ?? stale?.region;
  const readKey = wanted.find((each) => regionOfKey(world, each) === readRegion) ?? wanted[0];
  const region = (readKey === undefined ? null : regionOfKey(world, readKey)) ?? options.region;
  const rows = versionsNow(world, region).toSorted((a, b) => b.changedAt - a.changedAt);
  const marked = rows.find(({ key }) => options.highlight.includes(`key:${shown(key)}`));
  const main = readKey ?? (marked ?? rows[0])?.key;
  const [oldestLock] = rows
    .filter(isHeldBack)
    .toSorted((a, b) => tsOf(a.lock?.startTs ?? 0) - tsOf(b.lock?.startTs ?? 0));
  const times = latenciesOf(reads, read ?? reads.at(-1));
  return {
    isOn: world.settings['resolved-ts.enable'],
    now: frozenRead?.startedAt ?? now,
    read,
    /** Whether the verdict gives the value that was read. Several values would not fit. */
    tellsValue: options.standsAlone === true && wanted.length === 1,
    showsTimes,
    /** Whether the lesson step highlights the safe timestamps. If not, they are hidden while a question is pending. */
    marksSafe: options.highlight.includes('mark:safe'),
    times,
    detour: showsTimes ? detourOf(world, times) : null,
    keys: [...new Set([oldestLock?.key ?? [], main ?? []].flat())].map((key) =>
      keyOf(world, key, frozenRead),
    ),
    showsReplicas: !showsTimes && !options.show.includes('no-replicas'),
    replicas: replicasOf(world, region).map((replica) => {
      const { store, role } = replica;
      const safeTs = frozenRead ? safeTsSeenBy(run, frozenRead, replica) : replica.safeTs;
      const isUp = isAlive(world, store);
      const safeUntil = isUp && safeTs > 0 ? momentOf(world, safeTs) : null;
      return { store, isUp, leads: role === 'leader', safeUntil };
    }),
  };
}
