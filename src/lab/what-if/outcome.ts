// Reads one history's journal and collects the results that the “What if” view compares: operations, elections,
// snapshots and violated invariants.

import { foldRecord } from '../../projections/fold/fold.ts';
import { snapshotNeedOf } from '../../projections/state/activity.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { isSetup } from '../../sim/mark.ts';
import { isRecord } from '../../base/plain.ts';

/** A client operation that a command requested. */
export interface RequestedOp {
  /** An id that is the same in both histories, unlike the operation's number, which shifts when a request is left out. */
  readonly id: string;
  readonly client: NodeId;
  readonly request: ClientRequest;
  readonly startedAt: Micros;
  /** Null while the operation is pending. */
  endedAt: Micros | null;
  /** `abandoned` means that the client died before the operation ended. */
  outcome: ClientOutcome | 'abandoned' | null;
}

export interface HistoryOutcome {
  readonly world: World;
  readonly operations: readonly RequestedOp[];
  /** The number of workload operations that succeeded (`ok`) and that did not (`other`). */
  readonly load: { readonly ok: number; readonly other: number };
  /** The number of elections won since the histories diverged. */
  readonly elections: number;
  /** The stores that replaced a log of theirs with a snapshot since the histories diverged. */
  readonly restored: readonly NodeId[];
  /** The names of the violated invariants, in order of violation. */
  readonly broken: readonly string[];
}

export const operationId = (at: Micros, command: Command): string =>
  `${at} ${JSON.stringify(command, sortedKeys)}`;

const sortedKeys = (_: string, value: unknown): unknown =>
  isRecord(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value;

const DEATHS: readonly string[] = ['node/killed', 'node/destroyed', 'node/panicked'];

export class OutcomeReader {
  readonly world: World;
  readonly #fork: Micros;
  readonly #idOf: (at: Micros, command: Command) => string;
  readonly #judges = new InvariantMonitor();
  readonly #operations = new Map<number, RequestedOp>();
  readonly #idCounts = new Map<string, number>();
  readonly #load = { ok: 0, other: 0 };
  readonly #broken = new Set<string>();
  readonly #restored = new Set<NodeId>();
  #elections = 0;

  constructor(world: World, fork: Micros, idOf = operationId) {
    this.world = world;
    this.#fork = fork;
    this.#idOf = idOf;
  }

  /** Returns an independent reader for the other history. Call it before the fork, while no election or snapshot counts. */
  branch(idOf: typeof operationId): OutcomeReader {
    const copy = new OutcomeReader(keepWorld(this.world), this.#fork, idOf);
    copy.#judges.loadCopy(this.#judges.save());
    for (const [op, requested] of this.#operations) copy.#operations.set(op, { ...requested });
    for (const [id, count] of this.#idCounts) copy.#idCounts.set(id, count);
    for (const name of this.#broken) copy.#broken.add(name);
    Object.assign(copy.#load, this.#load);
    return copy;
  }

  take(record: JournalRecord): void {
    foldRecord(this.world, record);
    for (const { name } of this.#judges.observe([record])) this.#broken.add(name);
    const { at, event } = record;
    if (event.type === 'raft/became-leader' && at >= this.#fork) this.#elections += 1;
    else if (event.type === 'raft/snapshot-restored' && at >= this.#fork)
      this.#noteSnapshot(record.id.node, event.region);
    else if (event.type === 'command/given' && !isSetup(record))
      this.#begin(at, event.command, event.op);
    else if (event.type === 'client/op-ended') this.#end(at, event.op, event.outcome);
    else if ('node' in event && DEATHS.includes(event.type))
      for (const [op, { client, outcome }] of this.#operations)
        if (client === event.node && outcome === null) this.#end(at, op, 'abandoned');
  }

  /** A new replica always starts from a snapshot, so that one is no news. */
  #noteSnapshot(store: NodeId, region: RegionId): void {
    if (snapshotNeedOf(this.world.snapshotNeeds, store, region)?.type !== 'new')
      this.#restored.add(store);
  }

  #begin(at: Micros, command: Command, op: number | null): void {
    if (command.type !== 'request' || op === null) return;
    const id = this.#idOf(at, command);
    const duplicates = this.#idCounts.get(id) ?? 0;
    this.#idCounts.set(id, duplicates + 1);
    const { client, request } = command;
    const open = { startedAt: at, endedAt: null, outcome: null };
    this.#operations.set(op, { id: `${id} ${duplicates}`, client, request, ...open });
  }

  #end(at: Micros, op: number, outcome: ClientOutcome | 'abandoned'): void {
    const requested = this.#operations.get(op);
    if (requested !== undefined) Object.assign(requested, { endedAt: at, outcome });
    else if (isLoadOp(op) && outcome !== 'abandoned')
      this.#load[outcome.status === 'ok' ? 'ok' : 'other'] += 1;
  }

  outcome(): HistoryOutcome {
    return {
      world: this.world,
      operations: [...this.#operations.values()],
      load: this.#load,
      elections: this.#elections,
      restored: [...this.#restored].toSorted(),
      broken: [...this.#broken],
    };
  }
}
