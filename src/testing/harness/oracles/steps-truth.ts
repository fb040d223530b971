// Derives the requests and results of a run's transactions from its journal and recording alone. It shares no code with
// the table of steps, which `steps-oracle.ts` checks against it.
//
// `n` and `endN` are the journal indexes at which something began and ended. `endN` is Infinity until then.

import type { Mark } from '../../../sim/mark.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Recording } from '../../../sim/recording.ts';
import type { ClientOutcome, ClientRequest, TxnMode } from '../../../tikv/client/request.ts';
import { StoredTruth } from './steps-truth-stores.ts';

/** One step of a transaction, such as a read or a commit. `does` is its kind, and `got` has the values it read. */
export interface OracleStatement {
  readonly txn: Txn;
  readonly does: string;
  readonly calls: Call[];
  readonly n: number;
  endN: number;
  keys: readonly string[];
  /** Set once the client has buffered the write. */
  written?: string | null;
  got?: Map<string, string | null> | undefined;
  readTs?: number;
  failure?: ClientOutcome;
}

/** A transaction. A read outside any transaction is treated as an unnamed one. */
export interface Txn {
  readonly client: string;
  readonly n: number;
  readonly mark: Mark | undefined;
  readonly mode: TxnMode;
  readonly statements: OracleStatement[];
  name: string;
  startTs: number | null;
  endN: number;
  end: string | null;
}

interface Call {
  /** The index in the recording of the user action that made this call. */
  readonly action: number;
  readonly op: number;
  readonly request: ClientRequest;
  readonly mark: Mark | undefined;
}

interface ClientState {
  readonly client: string;
  waiting: Call[];
  running: Call | null;
  txn: Txn | null;
}

const STATEMENT_KINDS: Partial<Record<ClientRequest['type'], string>> = {
  read: 'read',
  'txn-get': 'read',
  'txn-scan': 'scan',
  'txn-put': 'write',
  'txn-delete': 'delete',
  insert: 'insert',
  lock: 'lock',
  commit: 'commit',
  rollback: 'rollback',
};

function keysIn(request: ClientRequest): readonly string[] {
  if (request.type === 'move') return [request.from, request.to];
  return 'key' in request ? [request.key] : 'keys' in request ? request.keys : [];
}

export class StepsTruth {
  readonly records: JournalRecord[] = [];
  readonly txns: Txn[] = [];
  readonly stored = new StoredTruth();
  readonly deaths: { readonly n: number; readonly client: string }[] = [];
  /** The journal records for commands, and for requests that encountered a lock. */
  readonly commands: JournalRecord[] = [];
  readonly meetings: JournalRecord[] = [];
  /** The client of each plain write, by start timestamp. */
  readonly writers = new Map<number, string>();
  readonly #marks = new Map<number | null, Pick<Call, 'mark' | 'action'>>();
  readonly #clients = new Map<string, ClientState>();
  readonly #statements = new Map<number, OracleStatement>();
  #read = 0;

  /** Reads the records that are new since the last call. */
  catchUp({ commands }: Recording): void {
    for (const record of this.records.slice(this.#read)) {
      const { event, n } = record;
      this.stored.take(record);
      if (event.type === 'command/given') {
        const given = commands.slice(0, this.commands.push(record));
        const action = given.findLastIndex(({ mark }) => !mark?.continues);
        this.#marks.set(event.op, { mark: given.at(-1)?.mark, action });
      } else if (event.type === 'node/killed') {
        for (const txn of this.txns)
          if (txn.client === event.node && txn.end === null)
            Object.assign(txn, { end: 'died', endN: n });
        this.#clients.delete(event.node);
        this.deaths.push({ n, client: event.node });
      } else if (event.type === 'client/lock-met' || event.type === 'txn/lock-wait-started')
        this.meetings.push(record);
      else if (event.type === 'client/autocommit-begun')
        this.writers.set(event.startTs, record.id.node);
      else if (event.type.startsWith('client/')) this.#hear(record);
    }
    this.#read = this.records.length;
  }

  #hear({ n, id: { node: client }, event }: JournalRecord): void {
    const state = this.#clients.get(client) ?? { client, waiting: [], running: null, txn: null };
    this.#clients.set(client, state);
    const { running, txn } = state;
    if (event.type === 'client/op-started') {
      const { type } = event.request;
      if (type in STATEMENT_KINDS || type === 'begin' || type === 'move')
        this.#queue(state, { ...event, ...this.#marks.get(event.op)! });
    } else if (event.type === 'client/op-ended') {
      const statement = this.#statements.get(event.op);
      if (statement) recordOutcome(statement, n, event.request, event.outcome);
      const own = running?.op === event.op ? txn : statement?.txn;
      if (own?.startTs === null) Object.assign(own, { end: event.outcome.status, endN: n });
      if (running?.op === event.op) state.running = null;
    } else if (running && 'op' in event && event.op === running.op) {
      if (txn) this.#progress(txn, running, n, event);
      else if (event.type === 'client/backed-off' && event.kind === 'txnRestart')
        this.#serve(state, running, n);
    }
    if (state.txn?.end) state.txn = null;
    while (state.running === null && state.waiting.length > 0)
      this.#serve(state, state.waiting.shift()!, n);
  }

  #queue(state: ClientState, call: Call): void {
    const statement = state.txn?.statements.at(-1);
    if (statement && isCallOf(call, statement)) addCall(statement, call);
    state.waiting.push(call);
  }

  #serve(state: ClientState, call: Call, n: number): void {
    const { request, mark } = call;
    const isStandaloneRead = request.type === 'read' && (state.txn === null || request.at !== null);
    const begins = request.type === 'begin' || request.type === 'move';
    if (!isStandaloneRead) state.running = call;
    if (!isStandaloneRead && begins !== (state.txn === null)) return;
    if (isStandaloneRead || begins)
      this.txns.push({
        client: state.client,
        n,
        mark,
        mode: begins ? request : {},
        statements: [],
        name: begins ? (request.name ?? '') : '',
        startTs: null,
        endN: Infinity,
        end: null,
      });
    const txn = isStandaloneRead || begins ? this.txns.at(-1)! : state.txn!;
    if (begins) state.txn = txn;
    const ofMove = txn.mode.pessimistic ? 'lock' : 'read';
    const does =
      mark?.step?.does ?? (request.type === 'move' ? ofMove : STATEMENT_KINDS[request.type]);
    if (does === undefined) return;
    const last = txn.statements.at(-1);
    const statement = last && isCallOf(call, last) ? last : this.#add(txn, does, call, n);
    addCall(statement, call);
    for (const next of state.waiting) if (isCallOf(next, statement)) addCall(statement, next);
    statement.endN = Infinity;
    this.#statements.set(call.op, statement);
  }

  #add(txn: Txn, does: string, call: Call, n: number): OracleStatement {
    const statement: OracleStatement = { txn, does, calls: [call], n, endN: Infinity, keys: [] };
    txn.statements.push(statement);
    this.#statements.set(call.op, statement);
    return statement;
  }

  #progress(txn: Txn, call: Call, n: number, event: JournalRecord['event']): void {
    if (call.request.type === 'move') this.#move(txn, call, n, event);
    const last = txn.statements.at(-1)!;
    if (event.type === 'client/txn-begun')
      Object.assign(txn, { name: event.name, startTs: event.startTs });
    else if (event.type === 'client/read-ts-chosen') last.readTs = event.readTs;
    else if (event.type === 'client/txn-buffered') last.written = event.value;
    else if (event.type === 'client/txn-ended') {
      Object.assign(txn, { end: event.status, endN: n });
      last.endN = n;
    }
  }

  /**
   * Tracks a transfer. Its reads are taken from the stores' events, as an independent check on the table of steps, which
   * infers them from the transfer's writes.
   */
  #move(txn: Txn, call: Call, n: number, event: JournalRecord['event']): void {
    const first = txn.statements[0]!;
    const isCommitting = txn.statements.at(-1)?.does === 'commit';
    if (event.type === 'client/txn-buffered') {
      first.endN = Math.min(first.endN, n);
      first.got ??= new Map(first.keys.map((key) => [key, this.sourcesOf(first, key)[0]!.value]));
      Object.assign(this.#add(txn, 'write', call, n), { keys: [event.key], endN: n });
    } else if (event.type === 'client/txn-prewriting' && !isCommitting)
      this.#add(txn, 'commit', call, n);
    else if (event.type === 'client/txn-ended' && !isCommitting) {
      first.endN = Math.min(first.endN, n);
      this.#add(txn, 'rollback', call, n);
    }
  }

  /**
   * Returns the versions that a read saw, or none if it read its own write. There may be several if one client ran
   * concurrent reads outside a transaction.
   */
  sourcesOf(statement: OracleStatement, key: string): ReturnType<StoredTruth['visible']>[] {
    const { txn, n, endN, calls, keys } = statement;
    const { stored } = this;
    const earlier = txn.statements.slice(0, txn.statements.indexOf(statement));
    if (earlier.some((each) => each.written !== undefined && each.keys[0] === key)) return [];
    const locks = calls.some(({ request }) => request.type === 'lock' || request.type === 'move');
    if (locks && txn.mode.pessimistic && keys.includes(key)) {
      const lock = stored.locks.findLast(
        (each) => each.key === key && each.startTs === txn.startTs && each.n < endN,
      );
      // Read committed does not lock a missing key, so no lock tells when during the statement it was read.
      return (lock === undefined ? [n, endN] : [lock.n]).map((at) => stored.newestBefore(key, at));
    }
    const reads = stored.reads.filter((read) => read.key === key && read.n < endN);
    const readTs = statement.readTs ?? txn.startTs;
    if (readTs === null)
      return reads.flatMap((read) => (read.n > n && read.by === txn.client ? read.source : []));
    // Fall back to the version visible at `readTs`, because a scan emits no event for keys that it does not find.
    return [
      reads.findLast((read) => read.readTs === readTs)?.source ?? stored.visible(key, readTs),
    ];
  }
}

const isCallOf = ({ mark, action }: Call, { calls }: OracleStatement): boolean =>
  mark?.step !== undefined && calls[0]?.action === action;

function addCall(statement: OracleStatement, call: Call): void {
  if (!statement.calls.includes(call)) statement.calls.push(call);
  if (statement.keys.length === 0) statement.keys = keysIn(call.request);
}

function recordOutcome(
  own: OracleStatement,
  n: number,
  request: ClientRequest,
  outcome: ClientOutcome,
): void {
  own.endN = n;
  if (outcome.status !== 'ok') return void (own.failure ??= outcome);
  if (!['read', 'lock', 'scan'].includes(own.does)) return;
  const { result } = outcome;
  const asked = keysIn(request).map((key) => [key, null] as const);
  if (result.type === 'get') own.got = new Map([[asked[0]![0], result.value]]);
  else if ('pairs' in result) own.got = new Map<string, string | null>([...asked, ...result.pairs]);
  else if (result.type === 'lock' && result.values.length > 0) own.got = new Map(result.values);
}

/** Returns the values that a read observed for these keys. For a scan, that includes which keys in its range are absent. */
export function learned(
  { got, calls, endN, failure }: OracleStatement,
  keys: readonly string[],
): [string, string | null][] {
  const scan = calls.map(({ request }) => request).find((request) => request.type === 'txn-scan');
  const covers = (key: string): boolean =>
    scan ? key >= scan.from && (scan.to === '' || key < scan.to) : got?.has(key) === true;
  return got && endN < Infinity && !failure
    ? keys.filter(covers).map((key) => [key, got.get(key) ?? null])
    : [];
}

/** One transaction, or a named group of steps that a client ran without a transaction (mode `none`). */
export interface OracleUnit {
  readonly txns: [Txn, ...Txn[]];
  endN: number;
  /** Whether the unit counts as committed. */
  isKept: boolean;
}

/** Whether Loom issued the transaction itself, as it does for setup. */
export const isHidden = ({ mark }: Txn): boolean => mark?.role !== undefined;

export function oracleUnitsOf({ txns, deaths, stored }: StepsTruth): OracleUnit[] {
  const units: OracleUnit[] = [];
  const loose = new Map<string, OracleUnit>();
  for (const txn of txns) {
    const { client, name, mark, n } = txn;
    const step =
      txn.statements
        .flatMap(({ calls }) => calls)
        .findLast((call) => call.mark?.step?.group === name)?.mark?.step ?? mark?.step;
    const before = name === '' || isHidden(txn) ? undefined : loose.get(client);
    const open = before && before.endN > n ? before : undefined;
    const continuesGroup = step?.mode === 'none' && open?.txns[0].name === name;
    const unit: OracleUnit = continuesGroup ? open : { txns: [txn], endN: txn.endN, isKept: false };
    if (continuesGroup) unit.txns.push(txn);
    else units.push(unit);
    if (open && !continuesGroup) Object.assign(open, { endN: n - 1, isKept: true });
    if (step?.mode === 'none' && step.does !== 'commit' && step.does !== 'rollback') {
      unit.endN = deaths.find((death) => death.client === client && death.n > n)?.n ?? Infinity;
      loose.set(client, unit);
    } else {
      unit.endN = txn.endN;
      unit.isKept = txn.end === 'committed' || stored.commits.has(txn.startTs);
    }
  }
  return units;
}
