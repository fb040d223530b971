// Reads and writes Protocol Buffers. Two tables describe the messages, and also give them their TypeScript types.
//
// A field is written as its number and its kind: a message, an enum, or one of these, with `[]` for a list.
//   bytes    a string with one code unit per byte, as in the engine
//   uint     a number, capped at 2^53 − 1 when read
//   id       a bigint, exactly as it was sent
//   ts       a timestamp, shifted between the program's clock and Loom's
//   encoded  a nested message that is kept as raw bytes
//   hint     read and dropped, because it cannot change Loom's response
//   lacked   an option that Loom lacks: setting it refuses the request
// A field that is not in the table refuses the request too, except in the messages listed in `ENVELOPES`.

import protobuf from 'protobufjs/minimal.js';
import type { Bytes } from '../../../base/bytes.ts';
import { NONE } from '../../../base/lists.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { KV_ENUMS, KV_MESSAGES } from './kv-messages.ts';
import { PD_ENUMS, PD_MESSAGES } from './pd-messages.ts';

export const MESSAGES = { ...KV_MESSAGES, ...PD_MESSAGES } as const;
export const ENUMS = { ...KV_ENUMS, ...PD_ENUMS } as const;

type Messages = typeof MESSAGES;
type Enums = typeof ENUMS;
export type MessageName = keyof Messages;

interface Scalars {
  bool: boolean;
  bytes: Bytes;
  string: string;
  uint: number;
  int: number;
  id: bigint;
  encoded: Uint8Array;
}

type KindOf<Field> = Field extends `${number} ${infer Kind}` ? Kind : never;
type Simple<Kind> = Kind extends keyof Scalars
  ? Scalars[Kind]
  : Kind extends keyof Enums
    ? Enums[Kind][number]
    : never;
type Read<Kind> = Kind extends `${infer Item}[]`
  ? readonly Read<Item>[]
  : Kind extends MessageName
    ? Decoded<Kind>
    : Kind extends 'ts'
      ? number
      : Simple<Kind>;
type Written<Kind> = Kind extends `${infer Item}[]`
  ? readonly Written<Item>[]
  : Kind extends MessageName
    ? Encodable<Kind>
    : Kind extends 'ts'
      ? PlainTs
      : Simple<Kind>;

/** A decoded message, with defaults for missing fields. Timestamps use the simulation's clock (see `BEFORE_START`). */
export type Decoded<Name extends MessageName> = {
  readonly [Field in keyof Messages[Name]]: Read<KindOf<Messages[Name][Field]>>;
};
export type Encodable<Name extends MessageName> = {
  readonly [Field in keyof Messages[Name]]?: Written<KindOf<Messages[Name][Field]>> | null;
};

/** Thrown for a well-formed request that Loom will not serve. The message is for the program's author. */
export class RequestRefusal extends Error {}
/** Thrown when the bytes are not a valid message of the expected type. */
export class MalformedMessage extends Error {}

/** Every timestamp from before the playground started is mapped to this value, which is older than any MVCC version. */
export const BEFORE_START = 1;

/** These messages may have unknown fields, because each client release adds some for tracing, accounting or priorities. */
const ENVELOPES: ReadonlySet<string> = new Set([
  'Context',
  'RequestHeader',
  'tikvpb.BatchCommandsRequest',
]);
export const LIST_ITEMS_MAX = 1_000_000;
const U64_MAX = 2n ** 64n - 1n;
const VARINT = 0;
const DELIMITED = 2;

export interface WireField {
  readonly name: string;
  readonly number: number;
  readonly kind: string;
  readonly isList: boolean;
  readonly wireType: number;
}

const isMessage = (kind: string): kind is MessageName => Object.hasOwn(MESSAGES, kind);
const enumNamesOf = (kind: string): readonly string[] | undefined => ENUMS[kind as keyof Enums];

function fieldOf([name, text]: [string, string]): WireField {
  const [number = '', type = ''] = text.split(' ');
  const kind = type.replace('[]', '');
  const isDelimited = isMessage(kind) || ['bytes', 'string', 'encoded'].includes(kind);
  const wireType = isDelimited ? DELIMITED : VARINT;
  return { name, number: Number(number), kind, isList: kind !== type, wireType };
}

const FIELDS = new Map(
  Object.entries(MESSAGES).map(([name, fields]) => {
    const list = Object.entries<string>(fields).map(fieldOf);
    return [name, { list, byNumber: new Map(list.map((field) => [field.number, field])) }];
  }),
);

export const fieldsOf = (name: MessageName): readonly WireField[] => FIELDS.get(name)!.list;

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, (c) => `_${c.toLowerCase()}`);

export const unsupported = (what: string): RequestRefusal =>
  new RequestRefusal(`Loom does not support ${what}.`);

type Reader = protobuf.Reader;
type UntypedMessage = Record<string, unknown>;

function bigintOf(reader: Reader): bigint {
  const { low, high } = reader.uint64();
  return (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
}

const longOf = (value: bigint): protobuf.Long => ({
  low: Number(value & 0xffff_ffffn) | 0,
  high: Number(value >> 32n) | 0,
  unsigned: true,
});

const bufferOf = (bytes: Uint8Array): Buffer =>
  Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

/** Skips a field, and returns whether it had a value other than its default. */
function skipIsSet(reader: Reader, wireType: number): boolean {
  if (wireType === VARINT) return bigintOf(reader) !== 0n;
  if (wireType === DELIMITED) return reader.bytes().length > 0;
  if (wireType !== 1 && wireType !== 5) throw new RangeError(`wire type ${wireType} is not in use`);
  reader.skipType(wireType);
  return true;
}

/** Appends a list item, up to a limit. The message size limit is not enough, because decoded items take far more memory. */
function append(items: unknown[], item: unknown): void {
  if (items.push(item) > LIST_ITEMS_MAX)
    throw new RequestRefusal(`A list in a message may have at most ${LIST_ITEMS_MAX} items.`);
}

export class Codec {
  /** A default instance of each message type. Decoded messages share these, so they must not be modified. */
  readonly #defaultMessages = new Map<MessageName, UntypedMessage>();
  readonly shift: bigint;

  /** `shift` is the offset between the clients' timestamps and the simulation's. */
  constructor(shift: bigint) {
    this.shift = shift;
  }

  /** Decodes a message. @throws MalformedMessage or RequestRefusal. */
  decode<Name extends MessageName>(name: Name, bytes: Uint8Array): Decoded<Name> {
    try {
      return this.#read(name, bytes) as Decoded<Name>;
    } catch (error) {
      if (error instanceof RequestRefusal) throw error;
      throw new MalformedMessage(`This is not a valid ${name}: ${(error as Error).message}.`);
    }
  }

  encode<Name extends MessageName>(name: Name, message: Encodable<Name>): Buffer {
    const writer = protobuf.Writer.create();
    this.#write(name, message, writer);
    return bufferOf(writer.finish());
  }

  /** Converts one of Loom's timestamps to the value that client programs see. */
  outward(ts: PlainTs): bigint {
    if (ts === 'max' || ts === Infinity) return U64_MAX;
    return ts === 0 ? 0n : BigInt(ts) + this.shift;
  }

  #inward(ts: bigint): number {
    if (ts === 0n) return 0;
    return ts === U64_MAX ? Infinity : Math.max(BEFORE_START, Number(ts - this.shift));
  }

  #read(name: MessageName, bytes: Uint8Array): UntypedMessage {
    const { byNumber } = FIELDS.get(name)!;
    const reader = protobuf.Reader.create(bufferOf(bytes));
    const message = { ...this.#defaultMessage(name) };
    while (reader.pos < reader.len) {
      // A tag holds the field's number, and its wire type in the lowest three bits.
      const tag = reader.uint32();
      const number = tag >>> 3;
      const wireType = tag & 7;
      if (number === 0) throw new RangeError('a field has the number 0');
      const field = byNumber.get(number);
      if (field === undefined) {
        if (skipIsSet(reader, wireType) && !ENVELOPES.has(name))
          throw unsupported(`field ${number} of ${name}`);
      } else if (field.kind === 'hint') skipIsSet(reader, wireType);
      else if (field.kind !== 'lacked') this.#readField(reader, field, wireType, message);
      else if (skipIsSet(reader, wireType))
        throw unsupported(`the option ${snakeCase(field.name)} of ${name}`);
    }
    return message;
  }

  #defaultMessage(name: MessageName): UntypedMessage {
    let blank = this.#defaultMessages.get(name);
    if (blank === undefined) {
      blank = Object.fromEntries(
        fieldsOf(name).map((field) => [
          field.name,
          field.isList ? NONE : this.#defaultOf(field.kind),
        ]),
      );
      this.#defaultMessages.set(name, blank);
    }
    return blank;
  }

  #readField(reader: Reader, field: WireField, wireType: number, message: UntypedMessage): void {
    if (field.isList && message[field.name] === NONE) message[field.name] = [];
    const items = message[field.name] as unknown[];
    if (wireType === field.wireType) {
      const value = this.#readValue(reader, field.kind);
      if (field.isList) append(items, value);
      else message[field.name] = value;
      return;
    }
    if (!field.isList || wireType !== DELIMITED)
      throw new RangeError(`${snakeCase(field.name)} has the wrong wire type`);
    const packed = protobuf.Reader.create(reader.bytes());
    while (packed.pos < packed.len) append(items, this.#readValue(packed, field.kind));
  }

  #readValue(reader: Reader, kind: string): unknown {
    switch (kind) {
      case 'bytes':
        return bufferOf(reader.bytes()).toString('latin1');
      case 'string':
        return bufferOf(reader.bytes()).toString();
      case 'encoded':
        return reader.bytes();
      case 'uint': {
        const { low, high } = reader.uint64();
        return Math.min((high >>> 0) * 2 ** 32 + (low >>> 0), Number.MAX_SAFE_INTEGER);
      }
      case 'int':
        return Number(BigInt.asIntN(64, bigintOf(reader)));
      case 'bool':
        return bigintOf(reader) !== 0n;
      case 'id':
        return bigintOf(reader);
      case 'ts':
        return this.#inward(bigintOf(reader));
    }
    if (isMessage(kind)) return this.#read(kind, reader.bytes());
    const number = bigintOf(reader);
    const name = enumNamesOf(kind)?.[Number(number)];
    if (name === undefined) throw unsupported(`the value ${number} of ${kind}`);
    return name;
  }

  #defaultOf(kind: string): unknown {
    if (kind === 'bytes' || kind === 'string') return '';
    if (kind === 'bool') return false;
    if (kind === 'id') return 0n;
    return isMessage(kind) ? this.#defaultMessage(kind) : (enumNamesOf(kind)?.[0] ?? 0);
  }

  #write(name: MessageName, message: UntypedMessage, writer: protobuf.Writer): void {
    for (const field of fieldsOf(name)) {
      const value = message[field.name];
      if (value === undefined || value === null) continue;
      if (!field.isList) this.#writeValue(writer, field, value);
      else for (const item of value as unknown[]) this.#writeValue(writer, field, item);
    }
  }

  #writeValue(
    writer: protobuf.Writer,
    { number, kind, wireType }: WireField,
    value: unknown,
  ): unknown {
    writer.uint32((number << 3) | wireType);
    switch (kind) {
      case 'bytes':
        return writer.bytes(Buffer.from(value as Bytes, 'latin1'));
      case 'string':
        return writer.string(value as string);
      case 'encoded':
        return writer.bytes(value as Uint8Array);
      case 'uint':
      case 'int':
        return writer.int64(value as number);
      case 'bool':
        return writer.bool(value as boolean);
      case 'id':
        return writer.uint64(longOf(value as bigint));
      case 'ts':
        return writer.uint64(longOf(this.outward(value as PlainTs)));
    }
    if (!isMessage(kind)) return writer.uint32(enumNamesOf(kind)?.indexOf(value as string) ?? 0);
    this.#write(kind, value as UntypedMessage, writer.fork());
    return writer.ldelim();
  }
}

/** Reads a message that has exactly one field, such as a batched command. Returns null for any other message. */
export function onlyField(message: Uint8Array): { number: number; bytes: Uint8Array } | null {
  try {
    const reader = protobuf.Reader.create(message);
    const tag = reader.uint32();
    const bytes = reader.bytes();
    return (tag & 7) === DELIMITED && reader.pos === reader.len
      ? { number: tag >>> 3, bytes }
      : null;
  } catch {
    return null;
  }
}

export const asOnlyField = (number: number, bytes: Uint8Array): Uint8Array =>
  protobuf.Writer.create()
    .uint32((number << 3) | DELIMITED)
    .bytes(bytes)
    .finish();
