// The first half of a puzzle, in which the student picks the transaction that runs next and tries to cause the anomaly.

import { useCallback, useEffect, useEffectEvent, useMemo, type ReactNode } from 'react';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Wording } from '../../../projections/explanations/narrator/narration.ts';
import type { TurnPicture } from '../../../schedules/pictures/turn-picture.ts';
import { planOfPuzzle } from '../../../puzzles/fixes.ts';
import { breaksPuzzle } from '../../../puzzles/judge-puzzle.ts';
import { harmWords, puzzleText } from '../../../puzzles/puzzle-words.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { FIELDS, isInside, listenToKeys, withCommandKey } from '../../navigation/keys.ts';
import { ScheduleTableView } from '../../views/schedule/schedule-table-view.tsx';
import { useNewest } from '../../views/schedule/use-newest.ts';
import { useTurns, type Turns } from '../../views/schedule/use-turns.ts';
import { runningWords, wordsWithoutRun } from '../../views/schedule/words-without-run.ts';
import {
  HalfSwitch,
  Hints,
  ModeNote,
  PuzzleHeadline,
  rolesOf,
  RunLinks,
  useOnwardButton,
  type HalfProps,
} from './half-parts.tsx';

/** Pressing a transaction's number runs its next step. */
function useTurnKeys({ choice, undo }: Turns): void {
  const onKey = useEffectEvent((event: KeyboardEvent): (() => void) | null => {
    if (isInside(event, `${FIELDS}, [role=dialog], [role=menu]`) || event.altKey) return null;
    if (event.ctrlKey || event.metaKey) return event.key === 'z' ? undo : null;
    const index = choice?.programs.findIndex(
      ({ txn, state }) => `${txn}` === event.key && state === 'ready',
    );
    return index === undefined || index < 0 ? null : () => choice?.takeTurn(index);
  });
  useEffect(() => listenToKeys('schedule', onKey), []);
}

/** Returns the headline. `given` is the order so far, and `isBroken` is null until a full order is checked. */
function headlineOf({ words }: TurnPicture, given: string, isBroken: boolean | null): Wording {
  if (given === '')
    return {
      what: words.what,
      then: t('You are the scheduler. Each click gives one transaction its next step.'),
    };
  if (isBroken === null) return words;
  return {
    what: isBroken ? t('You broke it.') : t('That order does not break it.'),
    then: paragraph([words.what, words.then]),
  };
}

export function BreakHalf(props: HalfProps): ReactNode {
  const { puzzle, answer, onAnswer, attempt, change } = props;
  const plan = useMemo(() => planOfPuzzle(puzzle), [puzzle]);
  const turns = useTurns(plan, attempt.given);
  // `given` is the order chosen so far. `shown` holds the latest picture (`answer`) and the `request` behind it.
  const { given, shown } = turns;
  useTurnKeys(turns);
  useEffect(() => change({ given }), [change, given]);
  const turnPicture = shown?.answer ?? null;
  const order = turns.isOutdated ? null : (turnPicture?.order ?? null);
  const judge = useCallback(
    (fullOrder: string) => breaksPuzzle(puzzle, fullOrder, { threads: experimentThreads() }),
    [puzzle],
  );
  const judged = useNewest(order, judge);
  const isBroken = judged?.request === order ? judged.answer : null;
  const save = useEffectEvent(() => order !== answer.order && onAnswer({ order }));
  useEffect(() => {
    if (isBroken === true) save();
  }, [isBroken]);
  const error = shown?.error ?? judged?.error;
  const words =
    shown === null || turnPicture === null || error
      ? wordsWithoutRun(error)
      : headlineOf(turnPicture, shown.request.given, isBroken);
  const onwardButton = useOnwardButton(isBroken !== null);
  return (
    <main className="schedule-main puzzle-main" aria-busy={shown?.request.given !== given}>
      <div className="schedule-words">
        <div className="puzzle-brief">
          <p className="schedule-story">{puzzleText(puzzle, puzzle.story)}</p>
          <p className="puzzle-goal" data-met={isBroken === true || undefined}>
            <Icon name={isBroken ? 'check' : 'target'} />
            <span>
              <small>{isBroken ? t('You made this happen') : t('Make this happen')}</small>{' '}
              <b>{harmWords(puzzle)}</b>
            </span>
          </p>
        </div>
        <PuzzleHeadline
          words={turns.isOutdated ? runningWords() : words}
          isSolved={isBroken === true}
        />
        <div className="schedule-next">
          {isBroken !== null && (
            <Button
              ref={onwardButton}
              look="primary"
              onClick={isBroken ? () => change({ half: 'fix' }) : turns.restart}
            >
              {isBroken ? t('Now fix it') : t('Try another order')}
            </Button>
          )}
          {isBroken !== true && <Hints {...props} />}
          {turnPicture !== null && order !== null && (
            <RunLinks
              ask={{ plan: { ...plan, schedule: turnPicture.schedule } }}
              op={turnPicture.words.op}
            />
          )}
        </div>
      </div>
      <div className="schedule-head">
        <HalfSwitch {...props} />
        <ModeNote mode={plan.mode} />
        <div className="schedule-modes">
          <Button
            look="small"
            icon="undo"
            hint={t('Undo the last step')}
            shortcut={withCommandKey('Z')}
            aria-disabled={given === ''}
            onClick={turns.undo}
          >
            {t('Undo')}
          </Button>
          <Button look="small" icon="restart" aria-disabled={given === ''} onClick={turns.restart}>
            {t('Start again')}
          </Button>
        </div>
      </div>
      <ScheduleTableView
        schedule={turnPicture?.schedule ?? plan.schedule}
        table={turnPicture?.table}
        roles={rolesOf(puzzle)}
        turns={turns.choice}
        isOutdated={turns.isOutdated}
      />
    </main>
  );
}
