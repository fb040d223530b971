// Turns the steps that were typed into those that the text means, and those into the steps of a run.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { KeySpellings } from './key-spellings.ts';
import { printBareStep, printKey } from './print-schedule.ts';
import { BadSchedule, type SchedulePieces, type StepPiece } from './read-pieces.ts';
import { isChange, isEnding, txnsOf, type ScheduleStep } from './schedule.ts';
import { COUNT, replaceNames, unknownNames } from './step-values.ts';
import type { WrittenStep } from './written-step.ts';

type RenamedPiece = StepPiece & Pick<WrittenStep, 'versionName'>;
type WrittenPiece = StepPiece & WrittenStep;

/** Gives each key one name, in the steps, in their expressions and in the start values. */
export function withOneSpelling(
  { start, steps, quoted }: SchedulePieces,
  spellings: readonly KeySpellings[],
): Pick<SchedulePieces, 'start'> & { readonly steps: RenamedPiece[] } {
  const spellingsOf = (name: Bytes): KeySpellings | undefined =>
    spellings.find(({ names }) => names.includes(name));
  const keyOf = (name: Bytes): Bytes => spellingsOf(name)?.key ?? name;
  const names = [...start, ...steps.map(({ step }) => step)].flatMap((each) =>
    'key' in each ? each.key : [],
  );
  const keyMeant = (name: string): string => {
    const isFree = name !== COUNT && unknownNames(name, () => false).length > 0;
    const meant =
      names.find((each) => each === bytesOf(name)) ??
      names.find(
        (each) => isFree && !quoted.has(each) && textOf(each).toLowerCase() === name.toLowerCase(),
      );
    return meant === undefined ? name : textOf(keyOf(meant));
  };
  const renamed = (step: Extract<ScheduleStep, { key: Bytes }>): ScheduleStep => ({
    ...step,
    key: keyOf(step.key),
    ...(isChange(step) && step.value && { value: replaceNames(step.value, keyMeant) }),
    ...(isChange(step) && step.condition && { condition: replaceNames(step.condition, keyMeant) }),
  });
  return {
    start: start.map((piece) => ({ ...piece, key: keyOf(piece.key) })),
    steps: steps.map(({ step, ...piece }) => {
      if (!('key' in step)) return { ...piece, step };
      const isVersion = spellingsOf(step.key)?.areVersions && /\d$/.test(step.key);
      return { ...piece, step: renamed(step), ...(isVersion && { versionName: step.key }) };
    }),
  };
}

function withImpliedCommits(
  pieces: readonly RenamedPiece[],
  isTextbook: boolean,
): (RenamedPiece & Pick<WrittenStep, 'isImplied'>)[] {
  const steps = pieces.map(({ step }) => step);
  const commits = txnsOf({ steps }).flatMap((txn) => {
    const own = pieces.filter(({ step }) => step.txn === txn);
    const last = own.at(-1);
    const isOver = own.some(({ step }) => isEnding(step));
    if (last === undefined || isOver || own.every(({ lock }) => lock === 'unlock')) return [];
    const { from, to } = last;
    return { last, commit: { from, to, step: { txn, does: 'commit' }, isImplied: true } } as const;
  });
  if (!isTextbook) return [...pieces, ...commits.map(({ commit }) => commit)];
  return pieces.flatMap((piece) => [
    piece,
    ...commits.flatMap(({ last, commit }) => (last === piece ? commit : [])),
  ]);
}

// Untranslated: this is the notation.
const LOCK_LETTERS = { shared: 'sl', exclusive: 'xl', unlock: 'u' };

const versionOf = (name: Bytes = ''): string | undefined => /\d+$/.exec(name)?.[0];

/** Adds the missing commits, and works out which write each read of a version names. */
export function writtenPieces(typed: readonly RenamedPiece[], isTextbook: boolean): WrittenPiece[] {
  // A text that releases its locks is a textbook's, in which `l1(x)` does not read.
  const hasUnlocks = typed.some(({ lock }) => lock === 'unlock');
  const pieces = withImpliedCommits(typed, isTextbook);
  return pieces.map((piece, index) => {
    const { step, lock, versionName } = piece;
    if (!('key' in step)) return { ...piece, name: printBareStep(step) };
    if (lock !== undefined)
      return { ...piece, name: `${LOCK_LETTERS[lock]}${step.txn}(${printKey(step.key)})` };
    const name = printBareStep({ ...step, key: versionName ?? step.key });
    if (step.does === 'lock' && hasUnlocks) return { ...piece, name, lock: 'exclusive' };
    if (versionName === undefined || isChange(step)) return { ...piece, name };
    const version = pieces
      .slice(0, index)
      .findLastIndex(
        (other) =>
          isChange(other.step) &&
          other.step.key === step.key &&
          Number(versionOf(other.versionName)) === Number(versionOf(versionName)),
      );
    return { ...piece, name, version };
  });
}

/**
 * Leaves out the steps that TiKV does not have. A lock lasts until its transaction ends, and a read takes none. So a
 * shared lock becomes a plain read, unless its transaction reads the key anyway.
 */
export function runPieces(written: readonly WrittenPiece[], isTextbook: boolean): WrittenPiece[] {
  const [unlock] = written.filter(({ lock }) => lock === 'unlock');
  if (isTextbook && unlock && written.every(({ step, lock }) => lock ?? !('key' in step)))
    throw new BadSchedule(
      unlock,
      t('This schedule only locks and unlocks. Add its reads and writes, as in l1(x) w1(x) u1(x).'),
    );
  return written.flatMap((piece, index) => {
    const { step, lock } = piece;
    if (lock === 'unlock') return [];
    if (lock !== 'shared' || !isTextbook || step.does !== 'lock') return piece;
    const next = written
      .slice(index + 1)
      .find(
        ({ step: other }) => other.txn === step.txn && 'key' in other && other.key === step.key,
      );
    return next?.step.does === 'read' ? [] : { ...piece, step: { ...step, does: 'read' } };
  });
}
