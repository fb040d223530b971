// Describes a read's result in the steps table: the value, its version, and why a newer version was not visible.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { shown, valueWord } from '../../state/format.ts';
import type { ReadPair } from '../../state/txn-log.ts';
import type { World } from '../../state/world.ts';
import { readTsOf, seenBy } from '../../topics/attempts/accesses.ts';
import type { TxnAttempt, TxnStep } from '../../topics/attempts/attempt.ts';
import type { KeyHistory } from '../../topics/attempts/key-histories.ts';
import { tsWord, txnName } from '../../topics/transactions/txn-words.ts';
import type { KeyLink, StepsRow } from './row.ts';
import { shortList } from './step-words.ts';

export interface StepContext {
  readonly world: World;
  /** The keys that the table shows. */
  readonly histories: ReadonlyMap<Bytes, KeyHistory>;
  readonly attempt: TxnAttempt;
  readonly step: TxnStep;
}

interface Source {
  readonly link?: KeyLink;
  readonly note?: string;
  readonly why?: string;
}

function sourceOf(
  { world, histories, attempt, step }: StepContext,
  [key, value]: ReadPair,
): Source {
  const readTs = readTsOf(attempt, step, key);
  if (readTs === null) return { note: t('its own write') };
  const endN = step.endN ?? Infinity;
  const versions = histories.get(key)?.versions.filter(({ n }) => n < endN) ?? [];
  const parts = attempt.steps.flatMap((each) => each.parts);
  const isDecided = (lockTs: number): boolean =>
    parts.some(
      (part) =>
        part.type === 'asked' &&
        part.n < endN &&
        part.lockTs === lockTs &&
        part.commitTs !== null &&
        part.commitTs <= readTs,
    );
  const lock = histories
    .get(key)
    ?.locks.find((each) => each.n < endN && (each.endN ?? Infinity) > endN);
  if (lock !== undefined && lock.value === value && isDecided(lock.startTs))
    return {
      link: { key, type: 'read', lockTs: lock.startTs },
      note: t('from {holder}’s lock', { holder: txnName(world, lock.startTs) }),
    };
  const all = [{ commitTs: 0, value: null }, ...versions];
  // Match versions by value, because with a TiKV rule switched off, a read can return a version that its timestamp would
  // not select.
  const matches = all.filter((each) => each.value === value);
  const source = matches.findLast(({ commitTs }) => commitTs <= readTs) ?? matches[0];
  if (source === undefined) return {};
  const link: KeyLink = { key, type: 'read', commitTs: source.commitTs };
  const newer = versions.find(({ commitTs }) => commitTs > Math.max(readTs, source.commitTs));
  if (newer === undefined) return { link };
  const why = t(
    '{key} @{commitTs} came after {isStart, select, true {its start} other {its read}} at {readTs}',
    {
      key: shown(key),
      commitTs: tsWord(world, newer.commitTs),
      isStart: readTs === attempt.startTs,
      readTs: tsWord(world, readTs),
    },
  );
  return { link, why };
}

export function readAnswer(context: StepContext, values: readonly ReadPair[]): Partial<StepsRow> {
  const { range } = context.step;
  const keys = [...context.histories.keys()];
  const sources = seenBy(context.step, keys).map((pair) => sourceOf(context, pair));
  const why = sources.find((source) => source.why)?.why;
  const byKey = new Map(values);
  const found = values.flatMap(([key, value]) =>
    value === null ? [] : `${shown(key)} ${shown(value)}`,
  );
  const links = sources.flatMap(({ link }) => link ?? []);
  const row: Partial<StepsRow> = { links, why, ...(why && { tone: 'replication' }) };
  if (range !== undefined) {
    const note = found.length === 0 ? t('no keys') : shortList(found);
    return { ...row, note, bracket: keys.filter((key) => isInRange(key, range)) };
  }
  const value = shortList(context.step.keys.map((key) => valueWord(byKey.get(key) ?? null)));
  const note = values.length === 1 && sources[0]?.note;
  return { ...row, value, ...(note && { note }) };
}
