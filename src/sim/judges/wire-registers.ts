// Checks RawKV responses to external programs as they are sent: each value read must come from a write that was not
// definitely overwritten before the read began. A program may run for days, so this uses bounded memory instead of the
// full search in linearizable.ts. At the memory limit, responses go unchecked rather than being flagged.

import { phrase } from '../../base/phrase.ts';
import { isInRange, type Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import type {
  KvRequest,
  KvResponse,
  RawRequest,
  RawResponse,
} from '../../tikv/raftstore/message.ts';
import type { RecordId } from '../record-id.ts';
import type { JournalRecord } from '../record.ts';
import { nodeLabel, type Finding, evictOldest } from './judge.ts';
import { isLostKey, type DataLoss } from './losses.ts';
import type { RegisterValue } from './register.ts';

/** A write to one key. Its times are journal positions, where Infinity means not yet or never. */
interface Write {
  /** The call that made the write, or empty for the key's initial value. */
  readonly call: string;
  /** Undefined if the value could be anything. */
  value: RegisterValue | undefined;
  readonly begun: number;
  /** The time by which the write had definitely taken effect. */
  ended: number;
  /** The time by which the write was definitely overwritten. `goneBy` is the record that proves it. */
  gone: number;
  goneBy: RecordId | null;
  /** The compare-and-swap that replaced this write's value, if any. At most one can succeed against each write. */
  swappedBy: RecordId | null;
}

interface Register {
  /** Reads that began before this are not checked. */
  since: number;
  writes: Write[];
  /** Whether a range delete has definitely emptied the key. Later range deletes skip it until it is used again. */
  isCleared: boolean;
}

interface Call {
  readonly request: RawRequest;
  readonly begun: number;
  readonly by: RecordId;
}

export const newRegisters = () => ({
  /** Ordered from least to most recently used. */
  keys: new Map<Bytes, Register>(),
  calls: new Map<string, Call>(),
  /** Range deletes that may still take effect. */
  ranges: new Map<string, { readonly from: Bytes; readonly to: Bytes; readonly begun: number }>(),
  /** Whether a write that may still take effect was evicted. If so, newly tracked keys cannot be checked. */
  hasForgotten: false,
});
export type Registers = ReturnType<typeof newRegisters>;

/** Keys are evicted in batches, because finding a Map's first key is slow after many deletions. */
export const REGISTERS_MAX = 11_000;
const REGISTERS_KEPT = 10_000;
const CALLS_MAX = 10_000;
const RANGES_MAX = 64;
/** How many overwritten writes, and how many writes in total, are kept per key. */
const GONE_MAX = 32;
const WRITES_MAX = 256;
/** Longer values are abbreviated to their length and both ends. A collision can hide a violation, but not cause a false one. */
const VALUE_MAX = 64;

function abbreviated(value: RegisterValue): RegisterValue {
  if (value === null || value.length <= VALUE_MAX) return value;
  // Joining makes a new string, whereas a slice would keep the whole value in memory.
  return [value.slice(0, VALUE_MAX / 2), value.length, value.slice(-VALUE_MAX / 2)].join('...');
}

const newWrite = (
  call: string,
  value: RegisterValue | undefined,
  begun: number,
  ended = Infinity,
): Write => ({ call, value, begun, ended, gone: Infinity, goneBy: null, swappedBy: null });

function registerOf(registers: Registers, key: Bytes, n: number): Register {
  const { keys } = registers;
  const known = keys.get(key);
  const register = known ?? {
    since: registers.hasForgotten ? Infinity : n,
    writes: [newWrite('', undefined, -1, -1)],
    isCleared: false,
  };
  if (known === undefined || known.isCleared) addOpenRanges(registers, key, register);
  keys.delete(key);
  keys.set(key, register);
  if (keys.size > REGISTERS_MAX) forgetOldest(registers);
  return register;
}

function addOpenRanges({ ranges }: Registers, key: Bytes, register: Register): void {
  register.isCleared = false;
  for (const [call, range] of ranges)
    if (isInRange(key, range) && !register.writes.some((write) => write.call === call))
      addWrite(register, newWrite(call, null, range.begun));
}

function forgetOldest(registers: Registers): void {
  const { keys } = registers;
  for (const [key, { since, writes }] of keys) {
    if (keys.size <= REGISTERS_KEPT) return;
    keys.delete(key);
    registers.hasForgotten ||= since === Infinity || writes.some(({ ended }) => ended === Infinity);
  }
}

/** Adds a write to the register. If that exceeds the limit, the key is no longer checked. */
function addWrite(register: Register, write: Write): void {
  if (register.since === Infinity || register.writes.push(write) <= WRITES_MAX) return;
  Object.assign(register, { since: Infinity, writes: [] });
}

/** Returns the keys and values that a request writes, except for range deletes. */
function writesOf(request: RawRequest): ReadonlyMap<Bytes, RegisterValue> {
  if ('value' in request) return new Map([[request.key, request.value]]);
  if (request.type === 'raw-delete') return new Map([[request.key, null]]);
  if (request.type === 'raw-batch-put') return new Map(request.pairs);
  return new Map(request.type === 'raw-batch-delete' ? request.keys.map((key) => [key, null]) : []);
}

export function noteCall(registers: Registers, { n, id }: JournalRecord, message: KvRequest): void {
  const { calls, ranges, keys } = registers;
  const call = `${id.node} ${message.id}`;
  const { request } = message;
  calls.set(call, { request, begun: n, by: id });
  // An evicted call's writes remain pending, as if it had never received a response.
  evictOldest(calls, CALLS_MAX);
  if (request.type === 'raw-get') registerOf(registers, request.key, n);
  if (request.type === 'raw-batch-get')
    for (const key of request.keys) registerOf(registers, key, n);
  for (const [key, value] of writesOf(request))
    addWrite(registerOf(registers, key, n), newWrite(call, abbreviated(value), n));
  if (request.type !== 'raw-delete-range' || request.space === 'txn') return;
  const range = { from: request.startKey, to: request.endKey, begun: n };
  if (ranges.size < RANGES_MAX) ranges.set(call, range);
  else registers.hasForgotten = true;
  const isRemembered = ranges.has(call);
  for (const [key, register] of keys) {
    if ((register.isCleared && isRemembered) || !isInRange(key, range)) continue;
    if (register.isCleared) addOpenRanges(registers, key, register);
    addWrite(register, newWrite(call, null, n));
  }
}

/** Ends a call, and returns the registers that it may have written. */
function endCall(registers: Registers, call: string, { request }: Call): Register[] {
  registers.calls.delete(call);
  registers.ranges.delete(call);
  if (request.type === 'raw-delete-range') {
    const range = { from: request.startKey, to: request.endKey };
    const covered: Register[] = [];
    for (const [key, register] of registers.keys)
      if (!register.isCleared && isInRange(key, range)) covered.push(register);
    return covered;
  }
  return [...writesOf(request).keys()].flatMap((key) => registers.keys.get(key) ?? []);
}

/** Records that the call definitely had no effect. */
export function noteFailure(registers: Registers, call: string): void {
  const pending = registers.calls.get(call);
  if (pending === undefined) return;
  for (const register of endCall(registers, call, pending))
    register.writes = register.writes.filter((write) => write.call !== call);
}

/** Allows any value for the keys that an unsafe recovery affected, because it may have lost confirmed writes. */
export function exemptLoss(registers: Registers, loss: DataLoss): void {
  for (const [key, register] of registers.keys) {
    if (!isLostKey(loss, 'raw', key)) continue;
    if (register.isCleared) addOpenRanges(registers, key, register);
    addWrite(register, newWrite('', undefined, -1, loss.until));
  }
}

/** Checks a store's response, which also proves that the call has taken effect by now. */
export function checkAnswer(
  registers: Registers,
  record: JournalRecord,
  { to, result, id }: KvResponse & { readonly to: string },
): Finding | null {
  const call = `${to} ${id}`;
  const pending = registers.calls.get(call);
  if (pending === undefined) return null;
  if (!result.ok) {
    if (result.error.type === 'UndeterminedResult') registers.calls.delete(call);
    else noteFailure(registers, call);
    return null;
  }
  const { response } = result;
  if (response.type === 'raw-cas' && !response.succeeded) noteFailure(registers, call);
  for (const [key, value] of readsOf(pending.request, response)) {
    const register = registers.keys.get(key);
    if (register === undefined || pending.begun < register.since) continue;
    const swaps = response.type === 'raw-cas' && response.succeeded;
    const read = { call, key, value: abbreviated(value), swaps, ...pending };
    const found = checkRead(register, read, record);
    if (found !== null) return found;
  }
  for (const register of endCall(registers, call, pending)) {
    const write = register.writes.find((each) => each.call === call);
    if (write === undefined) continue;
    write.ended = Math.min(write.ended, record.n);
    overwrite(register, (other) => other.ended < write.begun, record);
    if (pending.request.type === 'raw-delete-range')
      register.isCleared =
        write.swappedBy === null &&
        register.writes.every((each) => (each.gone === Infinity) === (each === write));
  }
  return null;
}

/** The values that a response reveals. Keys missing from a scan are ignored, since it may stop at its Region's end. */
function readsOf(
  request: RawRequest,
  response: RawResponse,
): Iterable<readonly [Bytes, RegisterValue]> {
  if (response.type === 'raw-get' && 'key' in request) return [[request.key, response.value]];
  if (response.type === 'raw-cas' && request.type === 'raw-cas')
    return [[request.key, response.succeeded ? request.previous : response.previous]];
  if (response.type === 'raw-scan') return 'keyOnly' in request ? [] : response.pairs;
  if (response.type !== 'raw-batch-get' || !('keys' in request)) return [];
  const found = new Map(response.pairs);
  return request.keys.map((key) => [key, found.get(key) ?? null] as const);
}

interface Read extends Call {
  readonly call: string;
  readonly key: Bytes;
  readonly value: RegisterValue;
  readonly swaps: boolean;
}

function checkRead(register: Register, read: Read, record: JournalRecord): Finding | null {
  const { key, value, begun, swaps } = read;
  const matching = register.writes.filter(
    (write) => write.call !== read.call && (write.value === undefined || write.value === value),
  );
  const sources = matching.filter(({ gone, swappedBy }) => gone > begun && !(swaps && swappedBy));
  const [only] = sources;
  if (only === undefined) {
    const stale = matching.at(-1);
    const store = nodeLabel(record.id.node);
    const client = nodeLabel(read.by.node);
    return {
      says:
        value === null
          ? phrase(
              '{store} told {client} that {key} was not found, but the clients’ earlier answers rule that out.',
              { store, client, key: printable(key) },
            )
          : phrase(
              '{store} told {client} that {key} was {value}, but the clients’ earlier answers rule that out.',
              { store, client, key: printable(key), value: printable(value) },
            ),
      facts: { node: record.id.node, client: read.by.node, key, value },
      witnesses: [read.by, stale?.swappedBy ?? stale?.goneBy],
    };
  }
  if (sources.length === 1) {
    Object.assign(only, { value, ended: Math.min(only.ended, record.n) });
    if (swaps) only.swappedBy = record.id;
  }
  overwrite(register, (write) => write.ended < begun && !sources.includes(write), record);
  return null;
}

/** Marks the matching writes as overwritten as of this record, and evicts the oldest overwritten ones. */
function overwrite(
  register: Register,
  isGone: (write: Write) => boolean,
  { n, id }: JournalRecord,
): void {
  for (const write of register.writes)
    if (write.gone === Infinity && isGone(write)) Object.assign(write, { gone: n, goneBy: id });
  if (register.writes.length <= GONE_MAX) return;
  const old = register.writes.filter(({ gone }) => gone !== Infinity).slice(0, -GONE_MAX);
  if (old.length === 0) return;
  register.since = Math.max(register.since, ...old.map(({ gone }) => gone));
  register.writes = register.writes.filter((write) => !old.includes(write));
}
