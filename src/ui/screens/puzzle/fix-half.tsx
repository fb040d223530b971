// The second half of a puzzle. Each fix is tested against every order, and the table shows one that still breaks it.

import { useEffect, useEffectEvent, useMemo, useState, type ReactNode } from 'react';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Wording } from '../../../projections/explanations/narrator/narration.ts';
import { inOrder, interleavingOf, isOrderOf } from '../../../schedules/notation/orders.ts';
import { ordersTitle } from '../../../schedules/pictures/grid-words.ts';
import type { RunPictureArgs, RunPicture } from '../../../schedules/pictures/run-picture.ts';
import { countChanges, unchangedFix } from '../../../puzzles/fixes.ts';
import {
  allowedWords,
  goalWords,
  otherWorkWords,
  puzzleText,
} from '../../../puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleFix } from '../../../puzzles/puzzle.ts';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { Button } from '../../components/button.tsx';
import { FIELDS, isInside, listenToKeys, withCommandKey } from '../../navigation/keys.ts';
import { OrderRows, OutcomeLegend } from '../../views/schedule/order-rows.tsx';
import { ScheduleTableView } from '../../views/schedule/schedule-table-view.tsx';
import { useNewest } from '../../views/schedule/use-newest.ts';
import { ModeButtons } from '../schedule/schedule-bars.tsx';
import { GoalList } from './goal-list.tsx';
import { wordsWithoutRun } from '../../views/schedule/words-without-run.ts';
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
import { ProgramEditor } from './program-editor.tsx';
import { useFixTest, type FixTest } from './use-fix-test.ts';

const draw = (args: RunPictureArgs): Promise<RunPicture> =>
  experimentThreads().work('schedulePicture', args);

/** The headline for the current fix. `run` describes the displayed `order`, once its table has been drawn. */
function headlineOf(
  puzzle: Puzzle,
  test: FixTest,
  order: string,
  run: Wording | undefined,
): Wording {
  const runDescription = run ? paragraph([run.what, run.then]) : null;
  if (test.error !== null) return wordsWithoutRun(test.error);
  if (test.isFixed) return { what: t('You fixed it.'), then: runDescription };
  if (test.doesOtherWork)
    return { what: t('That changes what the programs do.'), then: otherWorkWords() };
  if (test.beatenBy === undefined) return { what: t('Trying every order…'), then: runDescription };
  const missed = test.goals.find(({ missedBy }) => missedBy.includes(order))?.hazard;
  if (missed === undefined)
    return { what: t('This order is fine, but others are not.'), then: runDescription };
  if (countChanges(puzzle, test.fix) === 0)
    return { what: t('Make every order safe.'), then: allowedWords(puzzle) };
  // Name the goal, because the run's description can sound like a success, as when a failure prevents a lost update.
  return {
    what: t('This order beats your fix.'),
    then: paragraph([
      t('It misses the goal “{goal}”.', { goal: goalWords(missed) }),
      runDescription,
    ]),
  };
}

function useEdits({ attempt: { fix }, change }: HalfProps): {
  readonly edit: (next: PuzzleFix) => void;
  readonly undo: (() => void) | undefined;
} {
  const [undoStack, setUndoStack] = useState<readonly PuzzleFix[]>([]);
  const last = undoStack.at(-1);
  const undo =
    last &&
    ((): void => {
      setUndoStack(undoStack.slice(0, -1));
      change({ fix: last });
    });
  const onKey = useEffectEvent((event: KeyboardEvent) =>
    event.key === 'z' && (event.ctrlKey || event.metaKey) && !isInside(event, FIELDS)
      ? (undo ?? null)
      : null,
  );
  useEffect(() => listenToKeys('schedule', onKey), []);
  const edit = (next: PuzzleFix): void => {
    if (JSON.stringify(next) === JSON.stringify(fix)) return;
    setUndoStack([...undoStack, fix]);
    change({ fix: next });
  };
  return { edit, undo };
}

export function FixHalf(props: HalfProps & { readonly onward: NavLink | undefined }): ReactNode {
  const { puzzle, answer, onAnswer, attempt, onward } = props;
  const { fix } = attempt;
  const { modes } = puzzle.allowed;
  const breakingOrder = isOrderOf(puzzle.schedule, answer.order)
    ? answer.order
    : interleavingOf(puzzle.schedule);
  const test = useFixTest(puzzle, fix, breakingOrder);
  const { plan, isFixed } = test;
  const { edit, undo } = useEdits(props);
  const [picked, setPicked] = useState<{ readonly fix: PuzzleFix; readonly order: string }>();
  const pickOrder = (order: string): void => setPicked({ fix, order });
  // Show the order that the user picked for this fix, or else the first one found to violate a goal (`beatenBy`).
  const order = picked?.fix === fix ? picked.order : (test.beatenBy ?? breakingOrder);
  const pictureRequest = useMemo(
    (): RunPictureArgs => ({ plan: { ...plan, schedule: inOrder(plan.schedule, order) } }),
    [plan, order],
  );
  const latestDrawing = useNewest(pictureRequest, draw);
  const picture = latestDrawing?.answer ?? undefined;
  const isDrawn = latestDrawing?.request === pictureRequest;
  const save = useEffectEvent(
    () => JSON.stringify(fix) !== JSON.stringify(answer.fix) && onAnswer({ fix }),
  );
  useEffect(() => {
    if (isFixed) save();
  }, [isFixed]);
  const words = latestDrawing?.error
    ? wordsWithoutRun(latestDrawing.error)
    : headlineOf(puzzle, test, order, isDrawn ? picture?.words : undefined);
  const onwardButton = useOnwardButton(isFixed && isDrawn && answer.fix !== null);
  return (
    <main className="schedule-main puzzle-main" data-half="fix" aria-busy={!isDrawn}>
      <div className="schedule-words">
        <div className="puzzle-brief">
          {!isFixed && <p className="schedule-story">{puzzleText(puzzle, puzzle.story)}</p>}
          <GoalList test={test} order={order} onOpen={pickOrder} />
        </div>
        <PuzzleHeadline words={words} isSolved={isFixed} />
        <div className="schedule-next">
          {isFixed && puzzle.afterword !== null && (
            <p className="schedule-story puzzle-afterword">
              {puzzleText(puzzle, puzzle.afterword)}
            </p>
          )}
          {answer.fix !== null && onward && (
            <Button ref={onwardButton} look={isFixed ? 'primary' : ''} onClick={onward.go}>
              {onward.words}
            </Button>
          )}
          {!isFixed && <Hints {...props} />}
          {isDrawn && picture && <RunLinks ask={pictureRequest} op={picture.words.op} />}
        </div>
      </div>
      <div className="schedule-head">
        <HalfSwitch {...props} />
        {modes.length > 1 ? (
          <ModeButtons mode={fix.mode} modes={modes} onChoose={(mode) => edit({ ...fix, mode })} />
        ) : (
          <ModeNote mode={fix.mode} />
        )}
        <div className="schedule-modes puzzle-undo">
          <Button
            look="small"
            icon="undo"
            hint={t('Undo')}
            shortcut={withCommandKey('Z')}
            aria-label={t('Undo')}
            aria-disabled={undo === undefined}
            onClick={undo}
          >
            <span>{t('Undo')}</span>
          </Button>
          <Button
            look="small"
            icon="restart"
            hint={t('Start again')}
            aria-label={t('Start again')}
            aria-disabled={countChanges(puzzle, fix) === 0}
            onClick={() => edit(unchangedFix(puzzle))}
          >
            <span>{t('Start again')}</span>
          </Button>
        </div>
      </div>
      {(puzzle.allowed.locks || puzzle.allowed.moves) && (
        <ProgramEditor puzzle={puzzle} fix={fix} schedule={plan.schedule} onChange={edit} />
      )}
      <ScheduleTableView
        schedule={(latestDrawing?.request ?? pictureRequest).plan.schedule}
        table={picture?.table}
        isOutdated={!isDrawn}
        roles={rolesOf(puzzle)}
      />
      <OrderGrid test={test} ask={pictureRequest} onOpen={pickOrder} />
    </main>
  );
}

interface OrderGridProps {
  readonly test: FixTest;
  readonly ask: RunPictureArgs;
  readonly onOpen: (order: string) => void;
}

function OrderGrid({ test, ask, onOpen }: OrderGridProps): ReactNode {
  const { list, results, error, fix } = test;
  const modes = [fix.mode];
  const rows = { [fix.mode]: list.orders.map((order) => results.get(order)?.outcome) };
  return (
    <section className="squares" aria-label={t('Other runs')}>
      <div className="squares-head">
        <b>{ordersTitle(list)}</b>
        <OutcomeLegend />
      </div>
      <OrderRows
        plan={ask.plan}
        orders={{ list, rows, error, modes, offered: modes, runMode: () => undefined }}
        onOpen={(_, order) => onOpen(order)}
      />
    </section>
  );
}
