// Reads and writes recordings. Input from a file, link or paste is either accepted in full, or refused with the error's
// location and a suggested fix. Output is canonical, so equal recordings have identical text.

import { type Mark, MODES, ROLES, STEP_KINDS, type StepMark } from '../../sim/mark.ts';
import * as v from 'valibot';
import { compareBytes } from '../../base/bytes.ts';
import { isPlain, type Plain, isRecord } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import {
  CLIENTS_MAX,
  STORE_NUMBER_MAX,
  STORES_AT_START,
  type ClusterConfig,
} from '../../sim/cluster-config.ts';
import { compareKeys } from '../../sim/input-key.ts';
import {
  RECORDING_FORMAT,
  SEED_MAX,
  type Recording,
  type TimedCommand,
} from '../../sim/recording.ts';
import { nodesOf } from '../../sim/commands/all.ts';
import { nodesOfCluster } from '../../sim/simulation.ts';
import { settingsProblem, type SettingChanges } from '../../tikv/config.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { COMMANDS } from '../commands/all.ts';
import { bytes, count, inputKey, labels, listOf, node, time, integer } from '../commands/atoms.ts';
import { edition, rule } from '../commands/settings.ts';
import { problemWords, fieldOf } from '../syntax/field-path.ts';
import { readShape } from '../syntax/schema-problem.ts';
import type { RefusalKind, Refused } from '../verbs/refusals.ts';
import { distance } from '../commands/network.ts';
import { DISTANCES_MAX } from '../../sim/geography.ts';
import { latencyProblem } from '../../sim/commands/network.ts';

/** Longer input is rejected before parsing. The size of a live cluster's recording is limited in gate.ts. */
const TEXT_LENGTH_MAX = 256 * 1024 * 1024;

/** Either a successful result or an error. */
export type Read<T> = ({ readonly ok: true } & T) | Refused;

/** Creates an error result. `kind` defaults to invalid input, the most common case. */
export const refuse = (reason: string, kind: RefusalKind = 'bad-input'): Refused => ({
  ok: false,
  kind,
  reason,
});

/** A recording and the journal hash stored in its file. The hash is null in files from early versions. */
export interface RecordingFile {
  readonly recording: Recording;
  readonly hash: string | null;
}

/** Parses and validates a recording, given as JSON text or as data. */
export function readRecording(given: unknown): Read<RecordingFile> {
  if (typeof given === 'string' && given.length > TEXT_LENGTH_MAX)
    return refuse(
      t('The recording has {length} characters, and Loom reads at most {most}.', {
        length: given.length,
        most: TEXT_LENGTH_MAX,
      }),
    );
  const text = typeof given === 'string' ? given : textOfData(given);
  if (text === null) return refuse(t('This is not a recording: it is not plain data.'));
  const parsed = parseJson(text);
  if (!parsed.ok) return parsed;
  const { value } = parsed;
  const format = fieldOf(value, 'format');
  if (format !== RECORDING_FORMAT) return refuse(formatProblem(format));
  const newer = newerEditionProblem(value);
  if (newer !== null) return refuse(newer);
  const checked = readShape(RecordingSchema, value);
  if (!checked.ok) return refuse(problemWords(checked.problem, value));
  const { hash = null, ...recording } = checked.value;
  const reason = consistencyProblem(recording);
  return reason === null ? { ok: true, recording, hash } : refuse(reason);
}

/** Serializes data to text first, so that text and data inputs get the same validation. */
function textOfData(given: unknown): string | null {
  try {
    return JSON.stringify(given) ?? null;
  } catch {
    return null;
  }
}

/** Parses JSON that a word processor or email may have mangled. If that fails, throws the error for the original text. */
export function parseSaved(saved: string): unknown {
  const text = saved.trim();
  try {
    return JSON.parse(text);
  } catch (error) {
    // Try to repair the text. If that changes a key or a value, the recording's hash will reveal it.
    const joined = text.replace(/[\r\n]/g, '');
    const compact = joined.replace(/"(?:[^"\\]|\\.)*"|\s/g, (part) =>
      part.length > 1 ? part : '',
    );
    try {
      return JSON.parse(
        text.includes('"') ? compact : joined.replace(/[“”„]/g, '"').replace(/\s/g, ' '),
      );
    } catch {
      throw error;
    }
  }
}

function parseJson(text: string): Read<{ value: unknown }> {
  try {
    return { ok: true, value: parseSaved(text) };
  } catch (error) {
    const reason = error instanceof Error ? error.message : t('it is not JSON');
    return refuse(
      t('This is not a recording: {reason}. A recording is the JSON text that Loom saves.', {
        reason,
      }),
    );
  }
}

function formatProblem(format: unknown): string {
  if (typeof format !== 'string')
    return t('This is not a recording: its `format` is missing. A recording begins with {start}.', {
      start: JSON.stringify({ format: RECORDING_FORMAT }),
    });
  const version = Number(/^loom-recording\/(\d+)$/.exec(format)?.[1] ?? NaN);
  const ours = Number(RECORDING_FORMAT.split('/')[1]);
  if (version > ours)
    return t(
      'This recording has format {format}, and this version of Loom reads only {ours}. Open it with a newer version.',
      { format, ours: RECORDING_FORMAT },
    );
  return t('format: {format} is not {ours}, the only format that this version of Loom reads.', {
    format: JSON.stringify(format).slice(0, 60),
    ours: RECORDING_FORMAT,
  });
}

/** Returns an error if a raw, unvalidated recording needs a newer engine version than this build has, or else null. */
export function newerEditionProblem(recording: unknown): string | null {
  const { edition: first, commands } = recording as { edition?: unknown; commands?: unknown };
  type Loose = { readonly command?: { readonly edition?: unknown } } | null;
  const upgrades = Array.isArray(commands) ? (commands as Loose[]) : [];
  const newer = [first, ...upgrades.map((timed) => timed?.command?.edition)].find(
    (each) => typeof each === 'number' && each > NEWEST_EDITION,
  );
  return typeof newer === 'number'
    ? t(
        'This recording needs edition {edition} of the engine, and this version of Loom has editions up to {newest}. Open it with a newer version.',
        { edition: newer, newest: NEWEST_EDITION },
      )
    : null;
}

// ---- shape ---------------------------------------------------------------------------------------------------

const settings = v.custom<SettingChanges>(
  (given) => settingsWords(given) === null,
  ({ input }) => settingsWords(input) ?? '',
);

/** Describes what is wrong with the settings, without a trailing period. */
function settingsWords(given: unknown): string | null {
  if (!isRecord(given)) return t('must be a record');
  return settingsProblem(given)?.replace(/\.$/, '') ?? null;
}

/** Requires a schema for every field of the type, including optional ones, so that omitting one is a compile error. */
type FieldsOf<T> = { readonly [Name in keyof T]-?: v.GenericSchema };

const validDistance = v.pipe(
  v.strictObject(distance),
  v.check(
    ({ timing }) => timing === null || latencyProblem(timing.latency, timing.jitter) === null,
    () => t('must have a latency of at most 60 s, and at least 1 ms more than its jitter'),
  ),
);

const cluster = v.strictObject({
  stores: integer(1, STORES_AT_START),
  clients: integer(1, CLIENTS_MAX),
  joined: v.exactOptional(listOf(v.strictTuple([node, labels]), STORE_NUMBER_MAX)),
  settings,
  geography: v.exactOptional(
    v.strictObject({
      labels: v.record(node, labels),
      distances: listOf(validDistance, DISTANCES_MAX),
    }),
  ),
  begins: v.exactOptional(time),
  destroyedKeys: v.exactOptional(v.strictObject({ from: bytes, to: bytes })),
  broken: v.exactOptional(listOf(rule, 100)),
  accounts: v.exactOptional(listOf(bytes, 100)),
  program: v.exactOptional(
    v.strictObject({ client: node, origin: count, firstReserved: v.exactOptional(count) }),
  ),
} satisfies FieldsOf<ClusterConfig>);

const diskKey = v.union([bytes, count, v.strictTuple([count, count])], () =>
  t('must be a disk key'),
);
const diskValue = v.custom<Plain>(isPlain, () => t('must be plain data with whole numbers'));
const entries = v.exactOptional(v.array(v.strictTuple([diskKey, diskValue])));
/** The content of a column family. */
const data = v.exactOptional(v.array(v.strictTuple([bytes, bytes])));
const image = v.strictObject({
  meta: entries,
  raft_log: entries,
  raft_state: entries,
  apply_state: entries,
  snap_raft_state: entries,
  region_state: entries,
  cf_default: data,
  cf_lock: data,
  cf_write: data,
} satisfies FieldsOf<DiskImage>);

const place = { at: time, after: v.nullable(inputKey) };

const mark = v.strictObject({
  continues: v.exactOptional(v.literal(true)),
  role: v.exactOptional(v.picklist(ROLES)),
  isOpening: v.exactOptional(v.literal(true)),
  step: v.exactOptional(
    v.strictObject({
      does: v.picklist(STEP_KINDS),
      mode: v.picklist(MODES),
      group: v.string(),
      expression: v.exactOptional(v.string()),
      follows: v.exactOptional(v.literal(true)),
    } satisfies FieldsOf<StepMark>),
  ),
} satisfies FieldsOf<Mark>);

export const HASH = /^[0-9a-f]{16}$/;
const notAHash = (): string => t('must be 16 hexadecimal digits');

type WithHash = Recording & { readonly hash?: string };

const RecordingSchema: v.GenericSchema<unknown, WithHash> = v.strictObject({
  format: v.literal(RECORDING_FORMAT),
  edition: v.optional(edition, FIRST_EDITION),
  hash: v.exactOptional(v.pipe(v.string(notAHash), v.regex(HASH, notAHash))),
  seed: integer(0, SEED_MAX),
  cluster,
  base: v.exactOptional(v.array(v.strictTuple([node, image]))),
  commands: v.array(
    v.strictObject({
      ...place,
      command: COMMANDS.schema,
      mark: v.exactOptional(mark),
    } satisfies FieldsOf<TimedCommand>),
  ),
  end: v.nullable(v.strictObject(place)),
} satisfies FieldsOf<WithHash>);

// ---- meaning -------------------------------------------------------------------------------------------------

/** Returns an error message if the cluster configuration is invalid, or else null. */
export function clusterProblem(config: ClusterConfig): string | null {
  const { stores, clients, settings } = config;
  if (!isIntegerIn(stores, 1, STORES_AT_START))
    return t('A cluster starts with 1 to {most} stores, not {stores}.', {
      most: STORES_AT_START,
      stores,
    });
  if (!isIntegerIn(clients, 1, CLIENTS_MAX))
    return t('A cluster has 1 to {most} clients, not {clients}.', { most: CLIENTS_MAX, clients });
  return settingsProblem(settings);
}

/** Like `clusterProblem`, for unvalidated data. The message includes the error's location. */
export function clusterShapeProblem(given: unknown): string | null {
  const data = { cluster: given };
  const checked = readShape(v.object({ cluster }), data);
  return checked.ok ? null : problemWords(checked.problem, data);
}

/** Returns an error message if PD cannot have this many members, or else null. */
export const pdsProblem = (pds: unknown): string | null =>
  pds === 1 || pds === 3 || pds === 5
    ? null
    : t('PD has 1, 3 or 5 members, not {pds}.', { pds: JSON.stringify(pds) ?? 'undefined' });

export const seedProblem = (seed: number): string | null =>
  isIntegerIn(seed, 0, SEED_MAX)
    ? null
    : t('A seed must be a whole number from 0 to {most}, not {seed}.', { most: SEED_MAX, seed });

/** Parses an edition (engine version) number, such as `2`. */
export function readEdition(text: string): Read<{ readonly edition: number }> {
  const edition = /^\d{1,9}$/.test(text) ? Number(text) : text;
  const problem = editionProblem(edition);
  return problem === null ? { ok: true, edition: Number(edition) } : refuse(problem);
}

/** Returns an error message if this build cannot run the given engine version, or else null. */
export function editionProblem(given: unknown): string | null {
  if (typeof given === 'number' && isIntegerIn(given, FIRST_EDITION, NEWEST_EDITION)) return null;
  const first = FIRST_EDITION;
  const newest = NEWEST_EDITION;
  return typeof given === 'number' && given > NEWEST_EDITION
    ? t(
        'This version of Loom has no edition {given}. Use a whole number from {first} to {newest}, or a newer version.',
        { given, first, newest },
      )
    : t('`{word}` is not an edition. Use a whole number from {first} to {newest}.', {
        word: String(given).slice(0, 40),
        first,
        newest,
      });
}

const isIntegerIn = (value: number, min: number, max: number): boolean =>
  Number.isSafeInteger(value) && value >= min && value <= max;

/** Checks what the schema cannot: that every named node exists, and that the commands are in chronological order. */
function consistencyProblem(recording: Recording): string | null {
  const { cluster: config, base, commands, end } = recording;
  const known = nodesOfCluster(config);
  for (const [i, [id]] of (base ?? []).entries())
    if (!known.includes(id))
      return t('base[{index}]: there is no node {node} in this cluster.', { index: i, node: id });
  return commandsProblem(commands, [...known]) ?? endProblem(commands, end);
}

function commandsProblem(commands: Recording['commands'], known: NodeId[]): string | null {
  let before: Place = { at: 0, after: null };
  for (const [i, timed] of commands.entries()) {
    if (timed.command.type === 'join') known.push(timed.command.node);
    const unknownNode = nodesOf(timed.command).find((id) => !known.includes(id));
    if (unknownNode !== undefined)
      return t('commands[{index}]: there is no node {node} in this cluster.', {
        index: i,
        node: unknownNode,
      });
    if (isBefore(timed, before))
      return t('commands[{index}]: its time is before the previous command.', { index: i });
    if (isBeforeInput(timed))
      return t('commands[{index}]: its time is before the input that it follows.', { index: i });
    before = timed;
  }
  return null;
}

function endProblem(commands: Recording['commands'], end: Recording['end']): string | null {
  const last = commands.at(-1);
  if (end === null)
    return last === undefined ? null : t('end: is missing. A recording with commands needs it.');
  if (last !== undefined && isBefore(end, last))
    return t('end: must not be before the last command.');
  return isBeforeInput(end) ? t('end: its time is before the input that it follows.') : null;
}

type Place = Pick<TimedCommand, 'at' | 'after'>;

const isBeforeInput = ({ at, after }: Place): boolean => after !== null && after[0] > at;

const isBefore = (a: Place, b: Place): boolean =>
  a.at < b.at || (b.after !== null && (a.after === null || compareKeys(a.after, b.after) < 0));

// ---- writing -------------------------------------------------------------------------------------------------

/** Serializes a recording as canonical JSON, with its journal's hash if known. */
export const writeRecording = (recording: Recording, hash: string | null = null): string =>
  canonicalJson(hash === null ? recording : { ...recording, hash });

const sortedFields = (record: object): [string, unknown][] =>
  Object.entries(record).toSorted(([a], [b]) => compareBytes(a, b));

/** Serializes to JSON with object keys sorted by code unit, so that equal values give identical text. */
export function canonicalJson(value: unknown): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  const fields = sortedFields(value);
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${canonicalJson(field)}`).join(',')}}`;
}

/** In lists longer than this, `canonicalPieces` emits each item whole instead of splitting it further. */
const SHORT_LIST_MAX = 32;

/** Yields the output of `canonicalJson` in pieces, for files too large to build as one string. */
export function* canonicalPieces(value: unknown): Generator<string> {
  if (value === null || typeof value !== 'object') return yield canonicalJson(value);
  if (Array.isArray(value)) {
    yield '[';
    for (const [i, item] of value.entries()) {
      if (i > 0) yield ',';
      yield* value.length > SHORT_LIST_MAX ? [canonicalJson(item)] : canonicalPieces(item);
    }
    return yield ']';
  }
  yield '{';
  for (const [i, [name, field]] of sortedFields(value).entries()) {
    yield `${i > 0 ? ',' : ''}${JSON.stringify(name)}:`;
    yield* canonicalPieces(field);
  }
  yield '}';
}
