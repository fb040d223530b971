// Translates a puzzle's text into the user's language, and describes its goals and a student's fix.

import { ownedText, type LocalizedText } from '../language/authored.ts';
import { paragraph, t } from '../language/translate.ts';
import { listed, shown } from '../projections/state/format.ts';
import { stepIds } from '../schedules/notation/edit-schedule.ts';
import { nameOfTxn, programsOf, txnsOf } from '../schedules/notation/schedule.ts';
import { MODE_TITLES } from '../schedules/pictures/grid-words.ts';
import { plannedLabel } from '../schedules/pictures/schedule-table.ts';
import { isAllowed, isMovable, isReordered, planOfPuzzle, toggledReads } from './fixes.ts';
import type { Hazard, Puzzle, PuzzleFix } from './puzzle.ts';

export const puzzleText = ({ id }: Pick<Puzzle, 'id'>, text: LocalizedText): string =>
  ownedText('puzzle', id, text);

export const puzzleTitle = (puzzle: Pick<Puzzle, 'id' | 'title'>): string =>
  puzzleText(puzzle, puzzle.title);

/** Describes a bad outcome in a sentence, such as `The transactions deadlock.` */
export function hazardWords({ kind, txn }: Hazard): string {
  if (kind === 'wrong') return t('The result is wrong.');
  if (kind === 'deadlock') return t('The transactions deadlock.');
  if (txn === undefined)
    return kind === 'wait' ? t('A transaction has to wait.') : t('A transaction fails.');
  const name = nameOfTxn(txn);
  return kind === 'wait' ? t('{name} has to wait.', { name }) : t('{name} fails.', { name });
}

/** Describes the outcome that the student has to cause. */
export const harmWords = (puzzle: Puzzle): string =>
  puzzle.harm === null ? hazardWords(puzzle.breaksWith) : puzzleText(puzzle, puzzle.harm);

/** Describes avoiding a bad outcome as a checklist item, such as `No deadlock`. */
export function goalWords({ kind, txn }: Hazard): string {
  if (kind === 'wrong') return t('No order is wrong');
  if (kind === 'deadlock') return t('No deadlock');
  if (txn === undefined) return kind === 'wait' ? t('Nobody waits') : t('Nobody fails');
  const name = nameOfTxn(txn);
  return kind === 'wait' ? t('{name} never waits', { name }) : t('{name} never fails', { name });
}

export function allowedWords({ allowed: { modes, locks, moves } }: Puzzle): string {
  const changes = [
    modes.length > 1 ? t('choose another mode') : [],
    locks ? t('lock a read') : [],
    moves ? t('move a step within its program') : [],
  ].flat();
  return t('You can {changes}. Loom tests each change in every order.', {
    changes: listed(changes, 'or'),
  });
}

export const notAllowedWords = (): string => t('This puzzle does not allow these changes.');

export const otherWorkWords = (): string =>
  t(
    'Even when they run one after the other, these programs read or leave other values than before.',
  );

/** Describes each change in a fix in one sentence. Safe to call with any fix, even one from a forged submission. */
export function fixWords(puzzle: Puzzle, fix: PuzzleFix): string {
  if (!isAllowed(puzzle, fix)) return notAllowedWords();
  const { schedule } = puzzle;
  const ids = stepIds(schedule);
  const toggled = toggledReads(puzzle, fix);
  const programs = programsOf(planOfPuzzle(puzzle, fix).schedule);
  const changes = txnsOf(schedule).flatMap((txn, txnIndex) => {
    const name = nameOfTxn(txn);
    const keysThatWere = (does: 'read' | 'lock'): string[] =>
      schedule.steps.flatMap((step, index) =>
        step.txn === txn && step.does === does && toggled.includes(ids[index] ?? '')
          ? shown(step.key)
          : [],
      );
    const added = keysThatWere('read');
    const removed = keysThatWere('lock');
    const steps = programs[txnIndex]?.filter(isMovable).map((step) => plannedLabel(step)) ?? [];
    return [
      added.length > 0 && t('{name} locks {keys} as it reads.', { name, keys: listed(added) }),
      removed.length > 0 &&
        t('{name} reads {keys} without a lock.', { name, keys: listed(removed) }),
      isReordered(fix.programs[txnIndex] ?? []) &&
        t('{name}’s new order is: {steps}.', { name, steps: steps.join(' → ') }),
    ].filter((sentence) => sentence !== false);
  });
  if (fix.mode !== puzzle.mode)
    changes.unshift(t('The mode is “{mode}”.', { mode: MODE_TITLES[fix.mode]() }));
  return changes.length === 0 ? t('Nothing is changed.') : paragraph(changes);
}
