// Components that both halves of a puzzle (break it, fix it) share: their switch, headline, hints and cluster links.

import { useEffect, useRef, type ReactNode, type RefObject } from 'react';
import { t } from '../../../language/translate.ts';
import type { Wording } from '../../../projections/explanations/narrator/narration.ts';
import { MODE_WORDS } from '../../../projections/pictures/steps/step-words.ts';
import { txnsOf } from '../../../schedules/notation/schedule.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import type { RunPictureArgs } from '../../../schedules/pictures/run-picture.ts';
import { puzzleText } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleAnswer, PuzzleHalf } from '../../../puzzles/puzzle.ts';
import type { PuzzleAttempt } from '../../../puzzles/stored-attempt.ts';
import type { Mode } from '../../../sim/mark.ts';
import { Button } from '../../components/button.tsx';
import { isPhoneNow } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { watchSchedule } from '../schedule/schedule-actions.ts';
import { LiveWords } from '../schedule/schedule-words.tsx';

export interface HalfProps {
  readonly puzzle: Puzzle;
  readonly answer: PuzzleAnswer;
  readonly onAnswer: (half: Partial<PuzzleAnswer>) => void;
  readonly attempt: PuzzleAttempt;
  readonly change: (fields: Partial<PuzzleAttempt>) => void;
}

/** Returns the roles indexed by transaction number, as the table expects. */
export function rolesOf(puzzle: Puzzle): string[] {
  const roles: string[] = [];
  for (const [index, txn] of txnsOf(puzzle.schedule).entries())
    roles[txn - 1] = puzzleText(puzzle, puzzle.roles[index] ?? '');
  return roles;
}

/** “Fix it” would reveal an order that causes the anomaly, so it is locked until the student finds one. */
export function HalfSwitch({ answer, attempt, change }: HalfProps): ReactNode {
  const isUnbroken = answer.order === null;
  const button = (half: PuzzleHalf, words: string, isSolved: boolean): ReactNode => {
    const isLocked = half === 'fix' && isUnbroken;
    return (
      <Button
        look="small"
        icon={isSolved ? 'check' : isLocked ? 'lock' : undefined}
        hint={isLocked ? t('Break it first') : undefined}
        aria-description={isSolved ? t('Solved') : undefined}
        aria-pressed={attempt.half === half}
        aria-disabled={isLocked}
        onClick={() => isLocked || change({ half })}
      >
        {words}
      </Button>
    );
  };
  return (
    <div className="schedule-modes puzzle-halves" role="group" aria-label={t('Puzzle')}>
      {button('break', t('1. Break it'), !isUnbroken)}
      {button('fix', t('2. Fix it'), answer.fix !== null)}
    </div>
  );
}

export const ModeNote = ({ mode }: { readonly mode: Mode }): ReactNode => (
  <p className="fine-print puzzle-mode">
    <b>{MODE_TITLES[mode]()}</b> {MODE_WORDS[mode]()[1]}
  </p>
);

interface HeadlineProps {
  readonly words: Wording;
  readonly isSolved: boolean;
}

export const PuzzleHeadline = ({ words, isSolved }: HeadlineProps): ReactNode => (
  <div className="schedule-headline puzzle-headline" data-solved={isSolved || undefined}>
    <LiveWords words={words} />
  </div>
);

/**
 * Returns a ref for the button that follows a half's result. On a phone, both come after the steps, so they are scrolled
 * into view once the half `isOver`.
 */
export function useOnwardButton(isOver: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isOver && isPhoneNow()) button.current?.scrollIntoView({ block: 'nearest' });
  }, [isOver]);
  return button;
}

export function Hints({ puzzle, attempt: { half, hints }, change }: HalfProps): ReactNode {
  const all = puzzle.hints[half];
  const revealed = all.slice(0, hints[half]);
  if (all.length === 0) return null;
  const showLabel = revealed.length === 0 ? t('Show a hint') : t('Show another hint');
  return (
    <div className="puzzle-hints">
      <div aria-live="polite">
        {revealed.map((hint, index) => (
          <p key={index} className="schedule-story" data-tone="cloth">
            {puzzleText(puzzle, hint)}
          </p>
        ))}
      </div>
      <div className="headline-links">
        <Button
          look="text"
          onClick={() =>
            change({ hints: { ...hints, [half]: (revealed.length + 1) % (all.length + 1) } })
          }
        >
          {revealed.length === all.length ? t('Hide the hints') : showLabel}
        </Button>
      </div>
    </div>
  );
}

interface RunLinksProps {
  readonly ask: RunPictureArgs;
  readonly op: number | null;
}

/** Links that open the run on the workbench. They are hidden in homework, where the student must stay on the task. */
export function RunLinks({ ask, op }: RunLinksProps): ReactNode {
  const isStandalone = useRoute(({ screen }) => screen === 'puzzle');
  if (!isStandalone) return null;
  return (
    <div className="headline-links">
      {op !== null && (
        <Button look="text" onClick={() => void watchSchedule(ask, { op, shows: 'why' })}>
          {t('Why?')}
        </Button>
      )}
      <Button look="text" onClick={() => void watchSchedule(ask)}>
        {t('Watch this run in the cluster')}
      </Button>
    </div>
  );
}
