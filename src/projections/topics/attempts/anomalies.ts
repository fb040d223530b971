// Names the anomaly when transactions have no serial order. Each pair of conflicting steps on a key forces an order on
// their transactions, and a cycle of such pairs rules out every order. (Adya, Liskov and O'Neil: Generalized Isolation
// Level Definitions)

import type { Bytes } from '../../../base/bytes.ts';
import type { KeyAccess } from './accesses.ts';

export interface Anomaly {
  readonly kind:
    | 'lost-update'
    | 'dirty-read'
    /** An aborted transaction's write was not undone. */
    | 'not-undone'
    | 'non-repeatable-read'
    /**
     * Like a non-repeatable read, but the reader then wrote the key, and only the application knows which of the two
     * values it used.
     */
    | 'changed-before-write'
    | 'read-skew'
    | 'phantom'
    | 'write-skew'
    | 'insert-skew'
    | 'circle';
  /** The transactions' names, with the reader first. In a cycle, each must precede the next. */
  readonly names: readonly string[];
  readonly keys: readonly Bytes[];
  /** The steps that prove the anomaly, as `TxnStep.n`. */
  readonly steps: readonly number[];
  /**
   * Whether the first of `steps` found no value. For a phantom, true means that the key was added, and false that it was
   * removed.
   */
  readonly wasMissing: boolean;
}

/** A dependency: the transaction of the first access must precede that of the second. */
type Edge = readonly [KeyAccess, KeyAccess];

function anomaly(kind: Anomaly['kind'], edges: readonly (readonly KeyAccess[])[]): Anomaly {
  const all = edges.flat();
  return {
    kind,
    names: [...new Set(all.map(({ unit }) => unit))].map(({ name }) => name),
    keys: [...new Set(all.map(({ key }) => key))],
    steps: [...new Set(all.map(({ step }) => step.n))],
    wasMissing: all[0]?.value === null,
  };
}

export function anomalyOf(accesses: readonly KeyAccess[]): Anomaly {
  // Only a transaction's last write to a key becomes a version.
  const writes = accesses
    .filter(({ type, ts }) => type === 'write' && ts !== null)
    .filter(
      (write, _i, all) =>
        write === all.findLast(({ key, ts }) => key === write.key && ts === write.ts),
    )
    .toSorted((a, b) => Number(a.ts) - Number(b.ts));
  const reads = accesses
    .filter(({ type, ts }) => type === 'read' && ts !== null)
    .filter(isCommitted);
  const sources = reads.flatMap((read): Edge[] => {
    const write = writes.findLast(
      ({ key, ts }) => key === read.key && Number(ts) <= Number(read.ts),
    );
    return write && write.unit !== read.unit ? [[write, read]] : [];
  });
  const dirty = sources.find(([write]) => !isCommitted(write));
  if (dirty !== undefined) return anomaly('dirty-read', [dirty.toReversed()]);
  const kept = writes.filter(isCommitted);
  const overtaken = [...reads, ...kept].flatMap((first) =>
    kept
      .filter(
        ({ key, unit, ts }) =>
          key === first.key && unit !== first.unit && Number(ts) > Number(first.ts),
      )
      .filter(({ value }) => first.type === 'write' || value !== first.value)
      .map((write): Edge => [first, write]),
  );
  const cycles = shortestCycles([...overtaken, ...sources]).map((edges) =>
    anomaly(kindOf(edges, accesses), edges),
  );
  const named = RANKING.flatMap((kind) => cycles.filter((cycle) => cycle.kind === kind))[0];
  const left = writes.findLast(
    (write) => !isCommitted(write) && write === writes.findLast(({ key }) => key === write.key),
  );
  return named ?? (left ? anomaly('not-undone', [[left]]) : anomaly('circle', []));
}

const isCommitted = ({ unit }: KeyAccess): boolean => unit.status === 'committed';

const RANKING: readonly Anomaly['kind'][] = [
  'lost-update',
  'changed-before-write',
  'write-skew',
  'insert-skew',
  'phantom',
  'read-skew',
  'non-repeatable-read',
  'dirty-read',
  'circle',
];

/** Finds the shortest dependency cycles. Each cycle is listed once for every edge at which it can start. */
function shortestCycles(edges: readonly Edge[]): Edge[][] {
  // Keep one edge per pair of transactions when searching for longer cycles, because only two-edge cycles map to named
  // anomalies.
  const distinct = edges.filter(
    (edge) =>
      edge === edges.find(([from, to]) => from.unit === edge[0].unit && to.unit === edge[1].unit),
  );
  const longer = (paths: readonly Edge[][], by: readonly Edge[]): Edge[][] =>
    paths.flatMap((path) =>
      by
        .filter(
          ([from, to]) =>
            from.unit === path.at(-1)?.[1].unit && path.every(([, seen]) => seen.unit !== to.unit),
        )
        .map((edge) => [...path, edge]),
    );
  const isClosed = (path: readonly Edge[]): boolean => path[0]?.[0].unit === path.at(-1)?.[1].unit;
  let cycles = longer(
    edges.map((edge) => [edge]),
    edges,
  ).filter(isClosed);
  for (let paths = distinct.map((edge) => [edge]); cycles.length === 0 && paths.length > 0;) {
    paths = longer(paths, distinct);
    cycles = paths.filter(isClosed);
  }
  return cycles;
}

/** Checks whether a scan missed a key that the other transaction inserted. */
const isMissed = ([read]: Edge): boolean => read.step.does === 'scan' && read.value === null;

function kindOf(
  [out, back, third]: readonly Edge[],
  accesses: readonly KeyAccess[],
): Anomaly['kind'] {
  if (out === undefined || back === undefined || third || out[0].type !== 'read') return 'circle';
  const [read, change] = out;
  const [theirs, own] = back;
  const onKey = accesses.filter(({ unit, key }) => unit === read.unit && key === read.key);
  const writesKey = onKey.some(({ type }) => type === 'write');
  if (theirs.type === 'read') {
    const isShared = accesses.some(
      ({ type, unit, key }) => type === 'write' && unit === theirs.unit && key === own.key,
    );
    if (writesKey || isShared) return 'circle';
    return isMissed(out) || isMissed(back) ? 'insert-skew' : 'write-skew';
  }
  if (own.type === 'write') {
    if (theirs !== change || own.step.n < read.step.n) return 'circle';
    const hasSeen = onKey.some(
      ({ type, step, ts }) =>
        type === 'read' && step.n < own.step.n && Number(ts) >= Number(change.ts),
    );
    return hasSeen ? 'changed-before-write' : 'lost-update';
  }
  if (own === read) return 'dirty-read';
  if (own.key !== read.key) return 'read-skew';
  if (own.value === read.value) return 'circle';
  const areScans = read.step.does === 'scan' && own.step.does === 'scan';
  return areScans && (read.value === null || own.value === null)
    ? 'phantom'
    : 'non-repeatable-read';
}
