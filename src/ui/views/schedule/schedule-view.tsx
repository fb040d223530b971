// Renders a lesson step's transaction schedule: its table, plus either buttons for choosing which transaction runs next
// or a grid of other runs. (lesson-fields.md#fields-of-a-schedule)

import { useEffect, useMemo, useState, type ComponentProps, type ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Wording } from '../../../projections/explanations/narrator/narration.ts';
import { editionOf, type StepSchedule } from '../../../scenes/scene-format.ts';
import { planOfStep } from '../../../scenes/step-schedule.ts';
import { missingStepNotes } from '../../../schedules/answers/reading-notes.ts';
import { inOrder, interleavingOf, isOrderOf } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { ordersTitle } from '../../../schedules/pictures/grid-words.ts';
import type { RunPicture } from '../../../schedules/pictures/run-picture.ts';
import type { ScheduleCrash } from '../../../schedules/runs/crashes.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import { MODES } from '../../../sim/mark.ts';
import { exampleOf, openSchedule } from '../../actions/schedule-address.ts';
import { Button } from '../../components/button.tsx';
import type { IconName } from '../../components/icon.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { typeScale, useScreenKind } from '../../components/use-size.ts';
import type { ViewProps } from '../../drawing/view-props.ts';
import { isPackaged, useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { noteWrongOrder, useFoundOrder } from '../../state/lesson/found-orders.ts';
import { isQuestionOpen, stepShown, useScene } from '../../state/lesson/scene-store.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';
import { crashNamed, nameOfCrash } from './crash-names.ts';
import { CrashRows } from './crash-rows.tsx';
import { OrderRows, OutcomeLegend } from './order-rows.tsx';
import { ScheduleTableView } from './schedule-table-view.tsx';
import { useHeldHeight } from './use-held-height.ts';
import type { NewestResult } from './use-newest.ts';
import { useScheduleRun } from './use-schedule-run.ts';
import { useTurns } from './use-turns.ts';
import { runningWords, wordsWithoutRun } from './words-without-run.ts';

/** The width needed to draw twenty interleavings as separate grid cells instead of a bar. */
const WIDTH_MIN = 740;
/** A slide is laid out at this size or larger, and then scaled up, so that its type can be read from the back of a room. */
const SLIDE = { width: 660, height: 540 };
/** A run with a crash has many more rows, and they must all fit above the grid. */
const CRASH_SLIDE = { width: 800, height: 720 };

const showsCrashes = (spec: StepSchedule | undefined): boolean =>
  spec?.show === 'crash' || spec?.show === 'crashes';

export function ScheduleView({ width, height, scale, phone, isPresented }: ViewProps): ReactNode {
  const spec = useScene((state) => (stepShown(state) ?? state.scene?.script[0])?.schedule);
  const edition = useScene(({ scene }) => scene && editionOf(scene));
  const pageFit = phone ? 1 : Math.min(1, width / WIDTH_MIN);
  const slideFit = showsCrashes(spec)
    ? Math.min(width / CRASH_SLIDE.width, height / CRASH_SLIDE.height)
    : Math.max(pageFit, Math.min(width / SLIDE.width, height / SLIDE.height));
  const fit = isPresented ? slideFit : pageFit;
  // The table and the squares already scale with the page's font size.
  const unit = typeScale() / fit;
  const size = { width: width * unit, height: height * unit, scale: `${scale / unit}` };
  return (
    <div className="schedule-view" style={size} data-show={spec?.show}>
      {spec === undefined || edition === null ? (
        <Caption what={t('Only a lesson’s step with a schedule has this picture.')} />
      ) : (
        <StepPicture
          spec={spec}
          edition={edition}
          isWide={!phone && width >= fit * WIDTH_MIN - 1}
        />
      )}
    </div>
  );
}

interface StepProps {
  /** The schedule that the lesson step specifies, and what to show of it. */
  readonly spec: StepSchedule;
  readonly edition: number;
  /** Whether there is room for the counts beside the squares. */
  readonly isWide: boolean;
}

function StepPicture({ spec, edition, isWide }: StepProps): ReactNode {
  const { text, mode, show } = spec;
  const parsed = useMemo(() => planOfStep({ text, mode }, edition), [text, mode, edition]);
  if (!parsed.ok)
    return <Caption what={t('Loom could not open this schedule.')} then={parsed.reason} />;
  const missing = paragraph(missingStepNotes(parsed.reading));
  const Picture = show === 'turns' ? TurnsPicture : RunsPicture;
  return (
    <>
      <ToolsNote plan={parsed.plan} />
      {missing !== '' && <p className="schedule-note">{missing}</p>}
      <Picture spec={spec} plan={parsed.plan} isWide={isWide} />
    </>
  );
}

/** The workbench's tools act on the lesson's idle cluster, so beside them, link to the screen that can change a schedule. */
function ToolsNote({ plan }: Pick<PictureProps, 'plan'>): ReactNode {
  if (!useRoute(isOnBench) || isPackaged()) return null;
  return (
    <p className="schedule-note">
      {t('These runs have their own clusters, which the tools do not reach.')}
      <Button
        look="small"
        onClick={() => openSchedule({ text: printSchedule(plan.schedule), mode: plan.mode })}
      >
        {t('Change this schedule')}
      </Button>
    </p>
  );
}

interface PictureProps extends Omit<StepProps, 'edition'> {
  readonly plan: RunPlan;
}

function TurnsPicture({ spec, plan }: PictureProps): ReactNode {
  const { given: turnsTaken, shown, isOutdated, choice, undo, restart } = useTurns(plan);
  const { outcome = null, order = null, schedule = plan.schedule } = shown?.answer ?? {};
  useEffect(() => {
    if (outcome === 'wrong' && order !== null) noteWrongOrder(spec.text, order);
  }, [spec.text, outcome, order]);
  const isHarmless = !isOutdated && outcome !== null && outcome !== 'wrong';
  const { phone } = useScreenKind();
  const button = (
    icon: IconName,
    label: string,
    onClick: () => void,
    isPrimary = false,
  ): ReactNode => (
    <Button
      look={isPrimary ? 'primary small' : 'small'}
      icon={icon}
      hint={phone ? label : undefined}
      disabled={turnsTaken === ''}
      onClick={onClick}
    >
      {phone ? undefined : label}
    </Button>
  );
  return (
    <>
      <TableWithRoles
        schedule={schedule}
        table={shown?.answer?.table}
        turns={choice}
        isOutdated={isOutdated}
      />
      <Caption
        what={wordsOf(shown).what}
        // Omit the run's explanation, so that the caption keeps its height and the buttons above stay under the pointer.
        then={shown?.error ?? null}
        {...(isHarmless && { then: t('Nothing went wrong in this order. Try another.') })}
        isWrong={outcome === 'wrong'}
        isOutdated={isOutdated}
      >
        {button('undo', t('Undo'), undo)}
        {button('restart', t('Start again'), restart, isHarmless)}
      </Caption>
    </>
  );
}

/** The plan to show, and its setter. It uses the interleaving that the student found until they pick another in the grid. */
function useChosenPlan({ spec, plan }: PictureProps): readonly [RunPlan, (plan: RunPlan) => void] {
  const found = useFoundOrder(spec.text);
  const first = useMemo(
    () =>
      isOrderOf(plan.schedule, found) ? { ...plan, schedule: inOrder(plan.schedule, found) } : plan,
    [plan, found],
  );
  const [picked, pick] = useState<{ readonly spec: StepSchedule; readonly plan: RunPlan }>();
  return [picked?.spec === spec ? picked.plan : first, (other) => pick({ spec, plan: other })];
}

function RunsPicture(props: PictureProps): ReactNode {
  const { show, mode, compare = [] } = props.spec;
  const [plan, choose] = useChosenPlan(props);
  const modes = MODES.filter((each) => each === mode || compare.includes(each));
  const hasCrashes = showsCrashes(props.spec);
  const run = useScheduleRun(plan, hasCrashes || undefined, show !== 'run', modes);
  const { shown: shownRun, isOutdated, orders, crashes } = run;
  const [tried, setTried] = useState<readonly ScheduleCrash[]>([]);
  const pick = (crash: ScheduleCrash | undefined): void => {
    if (crash !== undefined) setTried([...tried, crash]);
    crashes.pick(crash);
  };
  const order =
    plan === props.plan ? undefined : `order-${plan.mode}-${interleavingOf(plan.schedule)}`;
  const restore = (crash: string, chosenMode: string, chosenOrder: string): void => {
    const known = modes.find((each) => each === chosenMode);
    if (crash !== '') pick(crashNamed(crashes, crash));
    else if (known !== undefined && isOrderOf(plan.schedule, chosenOrder))
      choose({ ...plan, mode: known, schedule: inOrder(plan.schedule, chosenOrder) });
  };
  useViewFocus(
    crashes.picked ? `crash-${nameOfCrash(crashes.picked)}` : order,
    /^(?:crash-(.+)|order-([a-z-]+)-([^a-z]+))$/,
    restore,
    !hasCrashes || crashes.grid !== null,
  );
  const wasTried = ({ point, victim }: ScheduleCrash): boolean =>
    tried.some((crash) => crash.point === point && crash.victim === victim);
  const { what, then } = wordsOf(shownRun);
  const isSecret = useScene(isQuestionOpen);
  const error = hasCrashes ? crashes.error : orders.error;
  // The lesson's text already explains the step's original run, so the caption leaves out its explanation.
  const isOriginalRun = !shownRun?.error && !shownRun?.request.crash && show !== 'orders';
  const outcome = shownRun?.answer?.outcome;
  const commitsNormally =
    (outcome === 'right' || outcome === 'waited') &&
    plan.schedule.steps.some(({ txn, does }) => txn === crashes.txn && does === 'commit');
  return (
    <>
      <TableWithRoles
        schedule={(shownRun?.request.plan ?? plan).schedule}
        table={shownRun?.answer?.table}
        onFold={run.onFold}
        isOutdated={isOutdated}
      />
      {hasCrashes && commitsNormally ? (
        <Caption what={t('Without a crash, it commits as usual.')} isOutdated={isOutdated} />
      ) : (
        <Caption
          what={isSecret ? '' : what}
          then={isSecret || isOriginalRun ? null : then}
          isWrong={outcome === 'wrong'}
          isOutdated={isOutdated && !isSecret}
        />
      )}
      {show !== 'run' && (
        <section className="squares" aria-label={t('Other runs')}>
          {error !== null && (
            <p role="alert">{t('The runs stopped: {problem}', { problem: error })}</p>
          )}
          {hasCrashes ? (
            <CrashRows
              crashes={{ ...crashes, pick }}
              isRevealed={show === 'crash' ? wasTried : undefined}
            />
          ) : (
            <>
              <div className="squares-head">
                <b>{ordersTitle(orders.list)}</b>
                <OutcomeLegend />
              </div>
              <OrderRows
                plan={plan}
                orders={orders}
                isWide={props.isWide}
                onOpen={(other, order) =>
                  choose({ ...plan, mode: other, schedule: inOrder(plan.schedule, order) })
                }
              />
            </>
          )}
        </section>
      )}
    </>
  );
}

const TableWithRoles = (
  props: Omit<ComponentProps<typeof ScheduleTableView>, 'roles'>,
): ReactNode => <ScheduleTableView {...props} roles={exampleOf(props.schedule)?.roles()} />;

const wordsOf = (shown: NewestResult<unknown, RunPicture> | null): Wording =>
  shown?.answer?.words ?? wordsWithoutRun(shown?.error);

interface CaptionProps {
  readonly what: string;
  readonly then?: string | null;
  readonly isWrong?: boolean;
  /** Whether the words are about an earlier run, so that the caption must not repeat them. */
  readonly isOutdated?: boolean;
  readonly children?: ReactNode;
}

function Caption({ isWrong, isOutdated = false, children, ...words }: CaptionProps): ReactNode {
  const { what, then } = isOutdated ? runningWords() : words;
  const ref = useHeldHeight(isOutdated);
  return (
    <div ref={ref} className="schedule-caption">
      <p aria-live="polite">
        <b data-tone={isWrong && !isOutdated ? 'fault' : undefined}>{what}</b>{' '}
        {then && <Ticked>{then}</Ticked>}
      </p>
      {children}
    </div>
  );
}
