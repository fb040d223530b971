// Finds the names in a schedule that mean one key: `X` and `x`, or the versions `x0` and `x1`.
// (schedules.md#pasting-from-a-textbook)

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { isChange, keysOf, type Schedule, type ScheduleStep } from './schedule.ts';

export interface KeySpellings {
  readonly key: Bytes;
  /** The key's names in the text, in the order of their first use. */
  readonly names: readonly Bytes[];
  readonly areVersions: boolean;
}

interface NumberedUse {
  readonly name: Bytes;
  readonly stem: string;
  readonly number: number;
  readonly txn: number;
  readonly isWrite: boolean;
}

const NUMBERED = /^(\p{L}+)_?(\d{1,4})$/u;

const countOf = (uses: readonly NumberedUse[], field: 'number' | 'txn'): number =>
  new Set(uses.map((use) => use[field])).size;

/** Groups the uses of names such as `x0` and `x1` by their letters. */
function numberedUses(steps: readonly ScheduleStep[], quoted: ReadonlySet<Bytes>): NumberedUse[][] {
  const uses = steps.flatMap((step): NumberedUse[] => {
    if (!('key' in step) || quoted.has(step.key)) return [];
    const [, stem, digits] = NUMBERED.exec(textOf(step.key)) ?? [];
    if (stem === undefined || quoted.has(bytesOf(stem))) return [];
    const { key: name, txn } = step;
    return [{ name, stem, number: Number(digits), txn, isWrite: isChange(step) }];
  });
  const stems = new Set(uses.map(({ stem }) => stem.toLowerCase()));
  return [...stems].map((each) => uses.filter(({ stem }) => stem.toLowerCase() === each));
}

/**
 * Whether the numbers obey the rules of versions. Only the lowest can be read without having been written, nobody but
 * T0 writes version 0, and a transaction that has written the key reads its own version.
 */
function canBeVersions(uses: readonly NumberedUse[]): boolean {
  const lowest = Math.min(...uses.map(({ number }) => number));
  return uses.every(({ number, txn, isWrite }, index) => {
    if (isWrite) return number > 0 || txn === 0;
    const written = uses.slice(0, index).filter((use) => use.isWrite);
    const own = written.findLast((use) => use.txn === txn);
    if (own !== undefined) return own.number === number;
    return (
      written.some((use) => use.number === number) ||
      (number === lowest && !uses.some((use) => use.isWrite && use.number === number))
    );
  });
}

/**
 * Whether versions are the likelier meaning. They are if the numbers begin at 0. Otherwise they are only for a single
 * letter of which several transactions each write a version of their own, and none reads two.
 */
function suggestsVersions(uses: readonly NumberedUse[]): boolean {
  const writes = uses.filter(({ isWrite }) => isWrite);
  const reads = uses.filter(({ isWrite }) => !isWrite);
  if (writes.length === 0 || reads.length === 0 || countOf(uses, 'number') < 2) return false;
  if (uses.some(({ number }) => number === 0)) return true;
  const hasOneNumberEach = (some: readonly NumberedUse[]): boolean =>
    some.every((a) => some.every((b) => a.txn !== b.txn || a.number === b.number));
  return (
    uses.every(({ stem }) => stem.length === 1) &&
    countOf(writes, 'txn') > 1 &&
    countOf(writes, 'number') === countOf(writes, 'txn') &&
    [writes, reads].every(hasOneNumberEach)
  );
}

/** Maps each name that is a version to its key. A schedule uses version numbers for all of its keys, or for none. */
function versionsIn({ start, steps }: Schedule, quoted: ReadonlySet<Bytes>): Map<Bytes, Bytes> {
  const groups = numberedUses(steps, quoted);
  const hasOneStart = (uses: readonly NumberedUse[]): boolean =>
    start.filter(([key]) => uses.some(({ name, stem }) => key === name || key === bytesOf(stem)))
      .length < 2;
  const areVersions =
    groups.every((uses) => canBeVersions(uses) && hasOneStart(uses)) &&
    groups.some(suggestsVersions);
  return new Map(areVersions ? groups.flat().map(({ name, stem }) => [name, bytesOf(stem)]) : []);
}

/** Returns the keys that the schedule names in another way too. A name in quotes is always a key of its own. */
export function keySpellings(
  schedule: Schedule,
  quoted: ReadonlySet<Bytes> = new Set(),
): KeySpellings[] {
  const versions = versionsIn(schedule, quoted);
  const used = schedule.steps.flatMap((step) => ('key' in step ? step.key : []));
  const names = [...new Set([...used, ...keysOf(schedule)])].filter((name) => !quoted.has(name));
  const foldedOf = (name: Bytes): string => textOf(versions.get(name) ?? name).toLowerCase();
  return [...new Set(names.map(foldedOf))].flatMap((folded) => {
    const same = names.filter((name) => foldedOf(name) === folded);
    const [first = ''] = same;
    const areVersions = same.some((name) => versions.has(name));
    const key = versions.get(first) ?? first;
    return areVersions || same.length > 1 ? { key, names: same, areVersions } : [];
  });
}

/** Returns the separate keys that a reader might take for versions of one, such as `x1` and `x2`. */
export const versionLookalikes = ({ steps }: Schedule, quoted: ReadonlySet<Bytes>): Bytes[] =>
  numberedUses(steps, quoted)
    .filter((uses) => countOf(uses, 'number') > 1)
    .flatMap((uses) => [...new Set(uses.map(({ name }) => name))]);
