// Encodes the command in a log entry, which consists of the proposer's epoch and the changes to make. The format is
// compact, so that messages and entries are about as large as TiKV's. (kvproto: raft_cmdpb.proto RaftCmdRequest)

import { detached, type Bytes } from '../../base/bytes.ts';
import { assert, must } from '../../base/assert.ts';
import { CFS, type Cf, type KvOp, type WriteBatch } from '../kv/engine.ts';
import { decodeConfChange } from '../raft/conf-change.ts';
import { onceForEntry, type Entry } from '../raft/entry.ts';
import { adminSummary, decodeAdmin, encodeAdmin, type AdminCommand } from './admin-command.ts';
import { byte, ByteReader, sized, varint } from './byte-codec.ts';
import type { EntryContent } from './event.ts';
import { keyOfBound } from './key-space.ts';
import { decodeRawKey, decodeRawValue } from './raw-codec.ts';
import type { RegionEpoch } from './region.ts';

export interface RaftCommand {
  readonly epoch: RegionEpoch;
  readonly ops: WriteBatch;
  /** If this is set, the entry is an admin command and `ops` is empty. */
  readonly admin?: AdminCommand;
}

const KINDS = ['put', 'delete', 'delete-range'] as const;
const TO_THE_END = 0;
const BOUNDED = 1;

export function encodeCommand(command: RaftCommand): Bytes {
  const { epoch, ops } = command;
  let out = varint(epoch.confVer) + varint(epoch.version) + varint(ops.length);
  for (const op of ops) out += encodeOp(op);
  return command.admin === undefined ? out : out + encodeAdmin(command.admin);
}

function encodeOp(op: KvOp): Bytes {
  const head = byte(KINDS.indexOf(op.type)) + byte(CFS.indexOf(op.cf));
  if (op.type === 'put') return head + sized(op.key) + sized(op.value);
  if (op.type === 'delete') return head + sized(op.key);
  const end = op.to === null ? byte(TO_THE_END) : byte(BOUNDED) + sized(op.to);
  return head + sized(op.from) + end;
}

export function decodeCommand(data: Bytes): RaftCommand {
  const reader = new ByteReader(data);
  const epoch = { confVer: reader.varint(), version: reader.varint() };
  const ops: KvOp[] = [];
  for (let count = reader.varint(); count > 0; count--) ops.push(decodeOp(reader));
  const admin = ops.length === 0 && !reader.done ? decodeAdmin(reader) : undefined;
  assert(reader.done, 'a log entry goes on after its command');
  return admin === undefined ? { epoch, ops } : { epoch, ops, admin };
}

function decodeOp(reader: ByteReader): KvOp {
  const type = KINDS[reader.byte()];
  const cf = CFS[reader.byte()] as Cf;
  assert(type !== undefined && cf !== undefined, 'a log entry holds an unknown change');
  if (type === 'put') return { type, cf, key: detached(reader.sized()), value: reader.sized() };
  if (type === 'delete') return { type, cf, key: detached(reader.sized()) };
  const from = reader.sized();
  return { type, cf, from, to: reader.byte() === BOUNDED ? reader.sized() : null };
}

/** Decodes an entry's command. A membership change stores the command in its context field. */
export const commandOf = onceForEntry((entry) =>
  decodeCommand(
    entry.entryType === 'EntryNormal' ? entry.data : (decodeConfChange(entry).context ?? ''),
  ),
);

/** Describes an entry in terms of the user's keys and values. `describe` handles transactional write batches. */
export function contentOf(
  entry: Entry,
  describe: (ops: WriteBatch) => EntryContent | null = () => null,
): EntryContent {
  if (entry.data === '' && entry.entryType === 'EntryNormal') return { type: 'empty' };
  const { ops, admin } = commandOf(entry);
  if (admin !== undefined)
    return { type: 'admin', command: admin.type, detail: adminSummary(admin) };
  return describe(ops) ?? rawContent(ops);
}

type DeletedRange = Extract<EntryContent, { type: 'delete-range' }>;

/** Returns the range of user keys that a batch deletes, or null if the batch does something else. */
export function deletedRange([op]: WriteBatch): DeletedRange | null {
  if (op?.type !== 'delete-range') return null;
  const { space, key } = must(keyOfBound(op.from), 'the first key of a deleted range');
  return { type: 'delete-range', space, from: key, to: keyOfBound(op.to ?? '')?.key ?? '' };
}

function rawContent(ops: WriteBatch): EntryContent {
  const writes: [Bytes, Bytes | null][] = [];
  for (const op of ops) {
    const key = op.type === 'put' ? decodeRawKey(op.key) : null;
    if (op.type === 'put' && key !== null) writes.push([detached(key), decodeRawValue(op.value)]);
  }
  const [first] = writes;
  if (first === undefined) return deletedRange(ops) ?? { type: 'admin', command: 'write' };
  if (writes.length > 1) return { type: 'batch', writes };
  const [key, value] = first;
  return value === null ? { type: 'delete', key } : { type: 'put', key, value };
}
