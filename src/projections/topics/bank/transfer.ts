// A transfer between accounts as steps: what each did, when, and by which log entry. Before it runs, the steps that it will
// take.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { MoveRequest } from '../../../tikv/client/request.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { regionOfKey } from '../transactions/key-home.ts';
import type { Transaction } from '../../state/mvcc.ts';
import { replicasOf } from '../cluster/questions.ts';
import type { World } from '../../state/world.ts';

/**
 * `commit`: the primary's Region. `follow`: the others, after the client had its answer. A transfer that comes second has
 * other steps: it `meets` a lock or a newer version, waits, and begins `again`.
 */
export type StepKind = 'read' | 'lock' | 'commit' | 'answer' | 'follow' | 'meet' | 'wait' | 'again';

export interface TransferStep {
  readonly kind: StepKind;
  readonly keys: readonly Bytes[];
  /** When it was done; null: not yet, or never. */
  readonly at: Micros | null;
  /** The log entry that did it; null: none, or none that is still kept. */
  readonly entry: { readonly region: RegionId; readonly index: number } | null;
  readonly state: 'done' | 'now' | 'ahead';
  /** The commit point follows this step. */
  readonly decides: boolean;
}

type Does = Extract<EntryContent, { type: 'txn' }>['does'];

/** `txn` null: a transfer that has not begun. The first key is its primary. */
export function transferSteps(
  world: World,
  accounts: readonly Bytes[],
  txn: Transaction | null,
): TransferStep[] {
  if (txn !== null && onlyReads(world, txn)) return readSteps(txn);
  const isMove = txn === null || moveOf(world, txn) !== null;
  // A transaction that is run by hand may read other keys than it writes, or none, and nobody starts it over.
  const reads = isMove ? null : readSteps({ ...txn, waits: null });
  if (txn !== null && (txn.waits !== null || txn.phase === 'failed')) {
    const behind = stepsBehind(txn, accounts);
    return reads === null
      ? behind
      : [...reads, ...behind.filter(({ kind }) => kind === 'meet' || kind === 'wait')];
  }
  const keys = txn === null || txn.buffer.length === 0 ? accounts : txn.buffer.map(([key]) => key);
  const groups = byRegion(world, keys.toSorted(), txn?.primary ?? null);
  const [first = [], ...others] = groups;
  const locked = (group: readonly Bytes[]) => latest(txn, group, ({ lockedAt }) => lockedAt);
  const gone = (group: readonly Bytes[]) =>
    latest(txn, group, ({ endedAt, end }) => (end === 'committed' ? endedAt : null));
  const done = (kind: StepKind, group: readonly Bytes[], at: Micros | null, does?: Does) => {
    const entry = at === null || txn === null || !does ? null : entryOf(world, txn, group, does);
    return { kind, keys: group, at, entry, decides: kind === 'commit' };
  };
  const answeredAt = txn?.phase === 'committed' ? txn.endedAt : null;
  const path = txn?.path ?? '2pc';
  const locks = groups.map((group, i) => ({
    ...done('lock', group, locked(group), 'prewrite'),
    decides: path === 'async' && i === groups.length - 1,
  }));
  const commit = done(
    'commit',
    first,
    txn?.committedAt ?? null,
    path === '1pc' ? 'prewrite' : 'commit',
  );
  const late = path === 'async' ? groups : others;
  const steps = [
    ...(reads ?? [done('read', keys, readAt(txn))]),
    ...{ '2pc': [...locks, commit], async: locks, '1pc': [commit] }[path],
    // Its keys are those that it does not wait for.
    done('answer', late.flat(), answeredAt),
    ...late.map((group) => done('follow', group, gone(group), 'commit')),
  ];
  const next = steps.find(({ at }) => at === null)?.kind;
  const isOn = txn !== null && (txn.endedAt === null || txn.phase === 'committed');
  return steps.map((step) => ({
    ...step,
    state: step.at !== null ? 'done' : isOn && step.kind === next ? 'now' : 'ahead',
  }));
}

/** The `move` that a transaction carries out; null if somebody runs it by hand. */
export function moveOf(world: World, txn: Transaction): MoveRequest | null {
  const { open = [], ended = [] } = world.clients[txn.client] ?? {};
  // A transfer that starts over gets a number after its name.
  const name = txn.name.replace(/-\d+$/, '');
  const asked = [...ended, ...open].findLast(
    ({ request, startedAt, endedAt }) =>
      request.type === 'move' &&
      request.name === name &&
      startedAt <= txn.begunAt &&
      (endedAt ?? Infinity) >= txn.begunAt,
  )?.request;
  return asked?.type === 'move' ? asked : null;
}

/** Nothing so far says that it will write. */
export const onlyReads = (world: World, txn: Transaction): boolean =>
  txn.buffer.length === 0 && txn.keys.length === 0 && moveOf(world, txn) === null;

function readSteps({ reads, waits }: Transaction): TransferStep[] {
  const keys = [...new Set([...reads, ...(waits === null ? [] : [waits])].map(({ key }) => key))];
  const at = waits === null ? (reads.at(-1)?.at ?? null) : null;
  const state = at === null ? 'now' : 'done';
  return keys.length === 0 ? [] : [{ kind: 'read', keys, at, entry: null, state, decides: false }];
}

function stepsBehind(txn: Transaction, accounts: readonly Bytes[]): TransferStep[] {
  const { waits, conflict } = txn;
  const met = waits ?? conflict;
  const step = (kind: StepKind, at: Micros | null, state: TransferStep['state']): TransferStep => ({
    kind,
    at,
    state,
    entry: null,
    decides: false,
    keys: met === null || kind === 'read' ? accounts : [met.key],
  });
  return [
    step('read', readAt(txn), 'done'),
    ...(met === null ? [] : [step('meet', waits?.since ?? conflict?.at ?? null, 'done')]),
    ...(waits === null ? [] : [step('wait', null, 'now')]),
    ...(met === null || txn.pessimistic
      ? []
      : [step('again', null, waits === null ? 'now' : 'ahead')]),
  ];
}

/** All that it read before it had anything to write. */
const readAt = (txn: Transaction | null): Micros | null =>
  txn === null || txn.buffer.length === 0 ? null : (txn.reads.at(-1)?.at ?? txn.begunAt);

/** Keys of one Region travel in one request; the primary's is the first. */
function byRegion(world: World, keys: readonly Bytes[], named: Bytes | null): Bytes[][] {
  const groups = new Map<RegionId | null, Bytes[]>();
  const primary = named ?? keys[0];
  const ordered = keys.toSorted((a, b) => Number(b === primary) - Number(a === primary));
  for (const key of ordered) {
    const region = regionOfKey(world, key);
    groups.set(region, [...(groups.get(region) ?? []), key]);
  }
  return [...groups.values()];
}

/** When the last of these keys got there; null: one has not. */
function latest(
  txn: Transaction | null,
  keys: readonly Bytes[],
  atOf: (row: Transaction['keys'][number]) => Micros | null,
): Micros | null {
  const ats = keys.map((name) => {
    const row = txn?.keys.find(({ key }) => key === name);
    return row === undefined ? null : atOf(row);
  });
  return ats.some((at) => at === null) ? null : Math.max(...ats.map(Number));
}

function entryOf(
  world: World,
  { startTs, keys }: Transaction,
  [key = '']: readonly Bytes[],
  does: Does,
): TransferStep['entry'] {
  const region = keys.find((row) => row.key === key)?.region;
  if (region === undefined) return null;
  for (const { log } of replicasOf(world, region)) {
    const found = log.entries.findLast(
      ({ content }) =>
        content.type === 'txn' &&
        content.does === does &&
        content.startTs === startTs &&
        content.keys.includes(key),
    );
    if (found !== undefined) return { region, index: found.index };
  }
  return null;
}
