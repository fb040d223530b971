// Explains which version a read returned and why it was not the newest, for the headline, “Why?” and the console.

import { paragraph, t } from '../../../language/translate.ts';
import type { Operation } from '../../state/clients.ts';
import { listedClauses, shown } from '../../state/format.ts';
import type { KeyReadDetails, ReadDetails } from '../../state/read-details.ts';
import type { World } from '../../state/world.ts';
import { endedHeadline } from './outcome-words.ts';
import { asSentence } from '../wording/line.ts';
import { relevanceOf } from './read-details.ts';
import { requesterName, stepAround } from './step-requests.ts';
import { tsWord, txnName } from '../transactions/txn-words.ts';

/** Returns a sentence such as `T1 read bob = 70, not the newer 120.` */
export function readSentence(world: World, operation: Operation): string {
  const { request, outcome, reading } = operation;
  if (outcome === null) return '';
  const txn = requesterName(world, operation);
  const read = endedHeadline(txn, { ...operation, outcome });
  const [only, other] = reading?.keys ?? [];
  if (!only || other || only.value === null || request.type === 'txn-scan') return asSentence(read);
  if (operation.skipped?.includes(only.key)) return asSentence(read);
  if (request.type === 'lock')
    return t('{txn} locked {key} and read {value}.', {
      txn,
      key: shown(only.key),
      value: shown(only.value),
    });
  const newer = only.newer?.value ?? only.value;
  return newer === only.value
    ? asSentence(read)
    : t('{read}, not the newer {value}.', { read, value: shown(newer) });
}

/** Explains why a read got its result. Returns null if the operation read nothing that Loom can explain. */
export function readReason(world: World, operation: Operation): string | null {
  const { reading, request, client, calls } = operation;
  if (reading === undefined) return null;
  const [first, second] = reading.keys;
  const txn = requesterName(world, operation);
  if (first?.source === 'own')
    return paragraph([
      t(
        '{txn} changed {key} itself, and its own buffered write comes before any version in its snapshot.',
        { txn, key: shown(first.key) },
      ),
      changeWords(world, operation),
    ]);
  const moment = t(
    '{basis, select, start {{txn} started at timestamp {ts}} fresh {This read took the fresh timestamp {ts}} chosen {This read was as of timestamp {ts}} current {This locking scan read at the fresh timestamp {ts}} locking {This locking read ignored the snapshot} other {This read needed no snapshot}}',
    { basis: reading.basis, txn, ts: reading.ts === null ? '' : tsWord(world, reading.ts) },
  );
  const method = paragraph([lockingScanWords(world, operation), changeWords(world, operation)]);
  if (first === undefined)
    return paragraph([t('{moment}, and the range had no keys then.', { moment }), method]);
  const missed = reading.keys.filter(({ newer }) => newer !== null);
  const phantom = request.type === 'txn-scan' ? missed.find(({ value }) => value === null) : null;
  const another = phantom && phantom !== first ? phantom : missed[1];
  return paragraph([
    second?.version && first.version && relevanceOf(first) === 0
      ? newestWords(world, moment, reading)
      : versionWords(world, moment, first),
    otherWriterWords(world, operation, first),
    another ? otherWriterWords(world, operation, another) : null,
    phantom && reading.basis === 'start'
      ? t('However often it scans, a snapshot shows no phantom.')
      : null,
    method,
    calls.length === 0
      ? t('{client} remembered the answer, and asked no store.', { client })
      : null,
  ]);
}

/** Explains a locking scan that did more than read once. Returns null for any other read. */
function lockingScanWords(world: World, { op, request, rescans }: Operation): string | null {
  if (rescans !== undefined)
    return t(
      'It ran {count, plural, =2 {twice} other {# times}}, because another transaction got in the way of its locks.',
      { count: rescans + 1 },
    );
  return request.type === 'lock' && stepAround(world, op)?.does === 'scan'
    ? t('Only the list of keys came from the snapshot.')
    : null;
}

/** Names the transactions whose changes a locking scan saw. Returns null if there are none. */
function changeWords(world: World, operation: Operation): string | null {
  const changes = operation.reading?.changes?.map(({ key, startTs, does }) =>
    t('{other} {does, select, insert {inserted} delete {deleted} other {changed}} {key}', {
      other: txnName(world, startTs),
      does,
      key: shown(key),
    }),
  );
  if (changes === undefined) return null;
  return t(
    '{hasRunAgain, select, true {While this scan was running} other {After {txn} started}}, {changes}.',
    {
      hasRunAgain: operation.rescans !== undefined,
      txn: requesterName(world, operation),
      changes: listedClauses(changes),
    },
  );
}

function newestWords(world: World, moment: string, { keys }: ReadDetails): string {
  const versions = keys.slice(0, 2).flatMap(({ key, version }) =>
    version === null
      ? []
      : t('{key} {isDeleted, select, true {deleted at} other {from}} {ts}', {
          key: shown(key),
          isDeleted: version.value === null,
          ts: tsWord(world, version.commitTs),
        }),
  );
  return t(
    '{moment}, and got each key’s newest version{hasMore, select, true {, such as} other {:}} {versions}.',
    { hasMore: keys.length > 2, moment, versions: listedClauses(versions) },
  );
}

function versionWords(world: World, moment: string, read: KeyReadDetails): string {
  const { version, newer } = read;
  const key = shown(read.key);
  if (version === null) return t('{moment}, and {key} did not exist then.', { moment, key });
  const ts = tsWord(world, version.commitTs);
  if (version.value === null)
    return t('{moment}, and {key} was deleted at {ts}.', { moment, key, ts });
  return newer === null
    ? t('{moment}, and got {key}’s newest version, from {ts}.', { moment, key, ts })
    : t('{moment}, so it got {key}’s version from {ts}.', { moment, key, ts });
}

function otherWriterWords(world: World, operation: Operation, read: KeyReadDetails): string | null {
  const { value, source, version, newer, pending } = read;
  const key = shown(read.key);
  if (newer !== null)
    return t(
      '{other} {change, select, insert {inserted} delete {deleted} other {changed}} {key} at {ts}, too late for this read.',
      {
        other: txnName(world, newer.startTs),
        change: value === null ? 'insert' : newer.value === null ? 'delete' : 'put',
        key,
        ts: tsWord(world, newer.commitTs),
      },
    );
  if (pending !== null)
    return t(
      '{other} had not committed, so the read {isLocked, select, true {went past its lock} other {could not see its write}}.',
      { other: txnName(world, pending.startTs), isLocked: pending.isLocked },
    );
  if (version === null) return null;
  const other = txnName(world, version.startTs);
  if (source === 'lock')
    return t('{key} was still locked, but {other} was committed, so its value counts.', {
      key,
      other,
    });
  const { txnTs = Infinity, reading } = operation;
  const isNamedBelow = reading?.changes?.some((change) => change.key === read.key) === true;
  return version.commitTs > txnTs && !isNamedBelow
    ? t('{other} committed that after {txn} started at {ts}.', {
        other,
        txn: requesterName(world, operation),
        ts: tsWord(world, txnTs),
      })
    : null;
}
