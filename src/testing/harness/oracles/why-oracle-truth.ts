// Reconstructs what really happened in a run from its complete journal: operations and their calls, writers, locks,
// leaders and faults. It shares no code with `projections`, so that it can check them.
//
// Times are in microseconds, and `n` is a record's index in the journal.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import type { RecordId } from '../../../sim/record-id.ts';
import { isPlain, type ClientRequest } from '../../../tikv/client/request.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { isOfLoad, type JournalEventOf } from './journal-facts.ts';
import type { RecordOf } from '../../../sim/judges/record-of.ts';
import { States } from './why-oracle-states.ts';

/** `to` is Infinity until the span has ended. */
export interface OracleSpan {
  readonly from: number;
  to: number;
}

/**
 * Maps each check's failure message to whether the check passed. A key therefore says the opposite of its condition:
 * `{ 'it was late': at <= deadline }` reports “it was late” only if `at` is past the deadline.
 */
export type Checks = Readonly<Record<string, boolean>>;

export const overlap = (a: OracleSpan, b: OracleSpan): boolean => a.from < b.to && b.from < a.to;
export const within = (inner: OracleSpan, outer: OracleSpan): boolean =>
  outer.from <= inner.from && inner.to <= outer.to;

/** A message's time in flight, from when it was sent until it arrived or was lost. */
export interface Hop extends OracleSpan {
  readonly sent: JournalEventOf<'network/sent'>;
  isDelivered: boolean;
}

/** A request to a store. Its span ends when the response arrives or the client gives up. */
export interface OracleCall extends OracleSpan {
  readonly op: OracleOp;
  readonly region: number;
  readonly store: string;
  readonly request: Hop;
  answer: Hop | null;
  /** The name of the error that the store returned. */
  error: string | null;
  proposedAt: number | null;
  readonly reads: RecordOf<'raftstore/read-served'>[];
  /** The store's role when it refused the call. */
  refusedAs: string | null;
  /** The locks that blocked this call, whether it was rejected or had to wait in the store's queue. */
  readonly blocks: (OracleSpan & { readonly key: string; readonly lockTs: unknown })[];
}

/** A client operation, such as a put or a commit, with the calls that it made. `op` is its id. */
export interface OracleOp extends OracleSpan {
  readonly op: number;
  readonly client: string;
  readonly request: ClientRequest;
  /** When the operation left the client's queue. */
  began: number;
  readonly calls: OracleCall[];
  readonly backoffs: (OracleSpan & JournalEventOf<'client/backed-off'>)[];
  readonly transactions: Set<unknown>;
}

export interface OracleWrite {
  readonly value: string | null;
  readonly region: number;
  readonly index: number;
  readonly op: number | null;
  readonly startTs: unknown;
  /** False for a range deletion that covered the key while it had no value. */
  readonly isChange: boolean;
}

/** The period during which a transaction held a lock. `ops` lists the operations that wrote the lock, and when. */
export interface LockPeriod extends OracleSpan {
  readonly startTs: unknown;
  readonly ops: { readonly op: number; readonly at: number }[];
}

export interface LeaderPeriod extends OracleSpan {
  readonly store: string;
  readonly term: number;
}

/** One client's state. `running` is the operation that blocks those in `queue`. */
interface Session {
  running: OracleOp | null;
  readonly queue: OracleOp[];
  /** The operations whose requests are about to be sent, in send order. */
  readonly routed: OracleOp[];
  startTs: number | null;
}

const nameOf = ({ node, n }: RecordId): string => `${node}#${n}`;
const open = (from: number): OracleSpan => ({ from, to: Infinity });

function add<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  if (lists.get(key)?.push(value) === undefined) lists.set(key, [value]);
}

function close(span: OracleSpan | null | undefined, at: number): void {
  if (span?.to === Infinity) span.to = at;
}

export class GroundTruth {
  readonly records: JournalRecord[] = [];
  readonly operations = new Map<number, OracleOp>();
  /** Keyed by the id of the record that sent the message. */
  readonly hops = new Map<string, Hop>();
  /** The periods during which each key was locked. Prewriting or renewing a lock does not start a new period. */
  readonly locks = new Map<string, LockPeriod[]>();
  /** The periods of leadership in each Region, in order of election. */
  readonly reigns = new Map<number, LeaderPeriod[]>();
  readonly states = new States();
  /** The intervals in which each command's faults were active, keyed by the command's journal index. */
  readonly faults = new Map<number, (OracleSpan & { readonly on: string })[]>();
  /** The intervals of each outage, under keys such as `pause s1` and `cut s1 s2`. */
  readonly outages = new Map<string, OracleSpan[]>();
  readonly #byType = new Map<string, JournalRecord[]>();
  readonly #sessions = new Map<string, Session>();
  /** The call that each store served most recently. */
  readonly #lastServed = new Map<string, OracleCall | undefined>();
  /** The lock waits, keyed by store and wait token. */
  readonly #lockWaits = new Map<string, OracleSpan>();
  /** Keyed by client and call id. */
  readonly #calls = new Map<string, OracleCall>();
  /** Keyed by Region, index and term. */
  readonly #contents = new Map<string, EntryContent>();
  readonly #proposers = new Map<string, OracleCall>();
  readonly #applied = new Set<string>();
  /** For each store, the changes made by the entry that it is applying. */
  readonly #changes = new Map<string, LoomEvent[]>();
  /**
   * Every applied write, oldest first. Each has a `covers` predicate instead of a key, because range deletions affect
   * many keys.
   */
  readonly #writes: (Omit<OracleWrite, 'isChange'> & {
    readonly space: string;
    readonly covers: (key: string) => boolean;
    readonly isRange: boolean;
  })[] = [];
  readonly #longValues = new Map<string, string>();
  /** The journal index of the most recent command. */
  #command = -1;

  all<Type extends LoomEvent['type']>(type: Type) {
    return (this.#byType.get(type) ?? []) as RecordOf<Type>[];
  }

  /** Returns the message that record `n` sent, if any. */
  hopAt(n: number): Hop | undefined {
    const record = this.records[n];
    return record && this.hops.get(nameOf(record.id));
  }

  /** Whether this operation is a read that has succeeded. */
  hasRead(op: number): boolean {
    const { request, outcome } =
      this.all('client/op-ended').find(({ event }) => event.op === op)?.event ?? {};
    return outcome?.status === 'ok' && /get|scan|read/.test(request?.type ?? '');
  }

  /** Every applied write of a key, oldest first. */
  writesOf(space: 'raw' | 'txn', key: string): OracleWrite[] {
    return this.#writes
      .filter((write) => write.space === space && write.covers(key))
      .map((write, i, all) => ({
        ...write,
        isChange: !write.isRange || (all[i - 1]?.value ?? null) !== null,
      }));
  }

  /** Processes the records that are new since the last call. */
  follow(journal: readonly JournalRecord[]): this {
    for (const record of journal.slice(this.records.length)) {
      this.records.push(record);
      add(this.#byType, record.event.type, record);
      this.#takeOperations(record);
      this.#takeMessages(record);
      this.#takeEntries(record);
      this.#takeLeaders(record);
      this.#takeFaults(record);
      this.#takeHandling(record);
      this.states.take(record);
    }
    return this;
  }

  #takeOperations({ at, id: { node }, event }: JournalRecord): void {
    if (event.type === 'node/killed' || event.type === 'node/destroyed') {
      this.#sessions.delete(event.node);
      for (const op of this.operations.values()) if (op.client === event.node) close(op, at);
    }
    if (!event.type.startsWith('client/') || !('op' in event) || event.op === null) return;
    const session = this.#sessions.get(node) ?? {
      running: null,
      queue: [],
      routed: [],
      startTs: null,
    };
    this.#sessions.set(node, session);
    if (event.type === 'client/op-started') this.#start(session, node, event, at);
    const op = this.operations.get(event.op);
    if (op === undefined) return;
    if (event.type === 'client/txn-begun') session.startTs = event.startTs;
    if (event.type === 'client/txn-ended') session.startTs = null;
    if ('startTs' in event) op.transactions.add(event.startTs);
    if (event.type === 'client/routed') session.routed.push(op);
    if (event.type === 'client/backed-off') backOff(op, event, at);
    if (event.type !== 'client/op-ended') return;
    close(op, at);
    if (session.running === op) session.running = null;
    while (session.running === null && session.queue.length > 0)
      this.#begin(session, session.queue.shift()!, at);
  }

  #start(
    session: Session,
    client: string,
    event: JournalEventOf<'client/op-started'>,
    at: number,
  ): void {
    const { op, request } = event;
    const lists = { calls: [], backoffs: [], transactions: new Set() };
    const started = { ...open(at), op, client, request, began: Infinity, ...lists };
    this.operations.set(op, started);
    if (isOfLoad(op) && isPlain(request)) started.began = at;
    else if (session.running === null) this.#begin(session, started, at);
    else session.queue.push(started);
  }

  /** Starts an operation. Only transactional requests block the client's next request. */
  #begin(session: Session, op: OracleOp, at: number): void {
    const { request } = op;
    op.began = at;
    if (isPlain(request) || request.type === 'gc') return;
    if (request.type === 'read' && (request.at !== null || session.startTs === null)) return;
    if (request.type === 'read' && request.read?.type === 'stale') return;
    session.running = op;
  }

  #takeMessages({ at, id, event }: JournalRecord): void {
    if (event.type === 'network/delivered' || event.type === 'network/lost') {
      const hop = this.hops.get(nameOf(event.sent));
      if (hop?.to !== Infinity) return;
      hop.to = at;
      hop.isDelivered = event.type === 'network/delivered';
      const { to, message } = hop.sent;
      if (hop.isDelivered && (message.type === 'kv-response' || message.type === 'txn-response'))
        close(this.#calls.get(`${to} ${message.id}`), at);
    }
    if (event.type === 'raftstore/read-served')
      this.#lastServed.set(id.node, this.#calls.get(`${event.client} ${event.request}`));
    // Attribute the wait to the call that the store just served, because older calls may be waiting for the same lock.
    if (event.type === 'txn/lock-wait-started') {
      const block = { ...event, ...open(at) };
      const calls = this.#lockingCalls(id.node, event);
      (calls.find((call) => call === this.#lastServed.get(id.node)) ?? calls.at(-1))?.blocks.push(
        block,
      );
      this.#lockWaits.set(`${id.node} ${event.token}`, block);
    }
    if (event.type === 'txn/lock-wait-ended')
      close(this.#lockWaits.get(`${id.node} ${event.token}`), at);
    if (event.type !== 'network/sent') return;
    const hop = { ...open(at), sent: event, isDelivered: false };
    this.hops.set(nameOf(id), hop);
    const { message } = event;
    const op = 'context' in message ? this.#sessions.get(event.from)?.routed.shift() : undefined;
    if (op !== undefined && 'context' in message) {
      const where = { region: message.context.regionId, store: event.to };
      const rest = {
        answer: null,
        error: null,
        proposedAt: null,
        reads: [],
        refusedAs: null,
        blocks: [],
      };
      const call = { ...open(at), op, ...where, request: hop, ...rest };
      op.calls.push(call);
      this.#calls.set(`${event.from} ${message.id}`, call);
    }
    this.#takeAnswer(hop);
  }

  #takeHandling(record: JournalRecord): void {
    const { at, n, event } = record;
    if (event.type !== 'raftstore/read-served' && event.type !== 'raftstore/request-refused')
      return;
    const call = this.#calls.get(`${event.client} ${event.request}`);
    if (call === undefined) return;
    if (event.type === 'raftstore/read-served') call.reads.push({ ...record, event });
    else call.refusedAs ??= this.states.of({ ...call, at, n });
  }

  #lockingCalls(store: string, { startTs, key }: { startTs: unknown; key: string }) {
    return [...this.#calls.values()].filter(({ request: { sent, isDelivered } }) => {
      const asked = sent.message.type === 'txn-request' ? sent.message.request : null;
      if (!isDelivered || sent.to !== store || asked?.type !== 'acquire-pessimistic-lock')
        return false;
      return asked.startTs === startTs && asked.keys.some((each) => each.key === key);
    });
  }

  #takeAnswer(hop: Hop): void {
    const { to, message } = hop.sent;
    if (message.type !== 'kv-response' && message.type !== 'txn-response') return;
    const call = this.#calls.get(`${to} ${message.id}`);
    if (call?.to !== Infinity) return;
    const { result } = message;
    call.answer = hop;
    for (const block of call.blocks) close(block, hop.from);
    if (!result.ok) call.error = result.error.type;
    else if (result.response.type === 'refused') call.error = result.response.errors[0]?.kind ?? '';
    for (const { key, startTs } of locksIn(result))
      call.blocks.push({ key, lockTs: startTs, from: hop.from, to: hop.from });
  }

  #takeEntries({ at, id: { node }, event }: JournalRecord): void {
    if (event.type === 'raftstore/entries-taken')
      for (const { index, term, content } of event.entries)
        this.#contents.set(`${event.region} ${index} ${term}`, content);
    if (event.type === 'raftstore/proposed') {
      const call = this.#calls.get(`${event.client} ${event.request}`);
      if (call === undefined) return;
      call.proposedAt ??= at;
      this.#proposers.set(`${event.region} ${event.index} ${event.term}`, call);
    }
    if (/^mvcc\/.*-(written|removed|deleted)/.test(event.type)) add(this.#changes, node, event);
    if (event.type !== 'raftstore/applied') return;
    const { region, index, term } = event;
    const name = `${region} ${index} ${term}`;
    const changes = this.#changes.get(node) ?? [];
    this.#changes.delete(node);
    // Count an entry only when the first replica applies it, because that is when it takes effect.
    if (this.#applied.has(name) || event.refused) return;
    this.#applied.add(name);
    const op = this.#proposers.get(name)?.op ?? null;
    const entry = { region, index, op: op?.op ?? null };
    this.#applyRaw(entry, this.#contents.get(name));
    for (const change of changes) this.#applyTxn(entry, change, at);
  }

  #write(entry: Entry, key: string, value: string | null, startTs: unknown = null): void {
    const space = startTs === null ? 'raw' : 'txn';
    const covers = (each: string) => each === key;
    this.#writes.push({ ...entry, space, value, startTs, covers, isRange: false });
  }

  #applyRaw(entry: Entry, content: EntryContent | undefined): void {
    if (content?.type === 'put' || content?.type === 'cas')
      this.#write(entry, content.key, content.value);
    if (content?.type === 'delete') this.#write(entry, content.key, null);
    if (content?.type === 'batch')
      for (const [key, value] of content.writes) this.#write(entry, key, value);
    if (content?.type !== 'delete-range') return;
    const covers = (key: string) => isInRange(key, content);
    const { space } = content;
    this.#writes.push({ ...entry, space, value: null, startTs: null, covers, isRange: true });
  }

  #applyTxn(entry: Entry, change: LoomEvent, at: number): void {
    if (change.type === 'mvcc/value-written')
      this.#longValues.set(`${change.key} ${change.startTs}`, change.value);
    if (change.type === 'mvcc/write-written' && ['Put', 'Delete'].includes(change.writeType)) {
      const { key, startTs, shortValue, writeType, overlappedRollback } = change;
      const value = shortValue ?? this.#longValues.get(`${key} ${startTs}`) ?? '';
      // Skip duplicates: a rollback that overlaps a commit's timestamp rewrites the existing commit record.
      if (!overlappedRollback || !this.writesOf('txn', key).some((old) => old.startTs === startTs))
        this.#write(entry, key, writeType === 'Put' ? value : null, startTs);
    }
    if (change.type === 'mvcc/lock-removed') close(this.locks.get(change.key)?.at(-1), at);
    if (change.type === 'mvcc/range-deleted')
      for (const [key, periods] of this.locks)
        if (isInRange(key, change)) close(periods.at(-1), at);
    if (change.type !== 'mvcc/lock-written') return;
    const { key, startTs } = change;
    const newest = this.locks.get(key)?.at(-1);
    if (newest?.to !== Infinity || newest.startTs !== startTs) {
      close(newest, at);
      add(this.locks, key, { ...open(at), startTs, ops: [] });
    }
    if (entry.op !== null && this.operations.get(entry.op)?.transactions.has(startTs))
      this.locks.get(key)?.at(-1)?.ops.push({ op: entry.op, at });
  }

  #takeLeaders({ at, id: { node }, event }: JournalRecord): void {
    const depose = (store: string, reigns: readonly LeaderPeriod[] = []): void => {
      for (const reign of reigns) if (reign.store === store) close(reign, at);
    };
    switch (event.type) {
      case 'raft/became-leader':
        return add(this.reigns, event.region, { ...open(at), store: node, term: event.term });
      case 'raft/became-follower':
      case 'raftstore/peer-destroyed':
        return depose(node, this.reigns.get(event.region));
      case 'raftstore/region-merged':
        return depose(node, this.reigns.get(event.source.id));
      case 'node/killed':
      case 'node/destroyed':
        return depose(event.node, [...this.reigns.values()].flat());
      default:
    }
  }

  #takeFaults({ n, at, event }: JournalRecord): void {
    if (event.type === 'command/given') this.#command = n;
    for (const [on, isFault] of faultChangesOf(event, this.outages)) {
      close(this.outages.get(on)?.at(-1), at);
      if (!isFault) continue;
      const fault = { ...open(at), on };
      add(this.outages, on, fault);
      // Attribute a delayed kill to its `kill-at` command, which may have been issued long before the client died.
      const trap = this.all('command/given').findLast(
        ({ event: { command } }) => command.type === 'kill-at' && on === `down ${command.node}`,
      );
      const isGiven = this.records[this.#command]?.at === at;
      add(this.faults, isGiven ? this.#command : (trap?.n ?? -1), fault);
    }
  }
}

function backOff(op: OracleOp, event: JournalEventOf<'client/backed-off'>, at: number): void {
  const { error, waitMs } = event;
  op.backoffs.push({ ...event, from: at, to: at + waitMs * 1000 });
  const unanswered = op.calls.filter(
    ({ to, store }) => to === Infinity && 'node' in error && store === error.node,
  );
  // Match the error to a call: a timeout belongs to the oldest pending call, and `unreachable` to the newest one that was
  // lost.
  const call =
    error.type === 'unreachable'
      ? unanswered.findLast(({ request }) => request.to <= at && !request.isDelivered)
      : unanswered[0];
  close(call, at);
  if (call !== undefined) call.error = error.type;
}

type Entry = Pick<OracleWrite, 'region' | 'index' | 'op'>;

const isInRange = (key: string, { from, to }: { from: string; to: string }): boolean =>
  from <= key && (to === '' || key < to);

/** Recursively collects the `KeyIsLocked` errors in a response. */
function locksIn(part: unknown): { key: string; startTs: unknown }[] {
  if (typeof part !== 'object' || part === null) return [];
  const { kind, key, lockVersion } = part as Record<string, unknown>;
  return kind === 'KeyIsLocked'
    ? [{ key: String(key), startTs: lockVersion }]
    : Object.values(part).flatMap(locksIn);
}

/** The faults that an event begins (true) or ends (false). */
function faultChangesOf(
  event: LoomEvent,
  known: ReadonlyMap<string, unknown>,
): [string, boolean][] {
  switch (event.type) {
    case 'node/killed':
    case 'node/destroyed':
      return [
        [`down ${event.node}`, true],
        [`pause ${event.node}`, false],
      ];
    case 'node/booted':
      return [[`down ${event.node}`, false]];
    case 'node/paused':
    case 'node/resumed':
      return [[`pause ${event.node}`, event.type === 'node/paused']];
    case 'network/cut':
    case 'network/healed':
      return [[`cut ${event.from} ${event.to}`, event.type === 'network/cut']];
    case 'network/link-set':
      return [[`link ${event.from} ${event.to}`, true]];
    case 'disk/fault-set':
      return [[`disk ${event.node}`, event.fault.type !== 'none']];
    case 'command/given': {
      const { command } = event;
      if (command.type === 'hold-kind')
        return [[`hold ${command.kind} ${command.from} ${command.to}`, true]];
      if (command.type === 'release-kind')
        return [[`hold ${command.kind} ${command.from} ${command.to}`, false]];
      if (command.type !== 'release' || command.message !== null) return [];
      return [...known.keys()].filter((on) => on.startsWith('hold ')).map((on) => [on, false]);
    }
    default:
      return [];
  }
}
