// Shows a step-by-step replay of the run in which a student's rule failed. It opens paused at the wrong decision.

import { Fragment, useEffect, useRef, useState, type ReactNode } from 'react';
import type { Facts } from '../../../base/flat-rule.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { StepPicture } from '../../../exercises/reproduction-pictures.ts';
import type { ReproRow } from '../../../exercises/reproduction-rows.ts';
import {
  tally,
  type WrongDecision,
  type RuleTestOutcome,
  type RefereeProgress,
} from '../../../exercises/verdict.ts';
import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { Ticked } from '../../components/ticked.tsx';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { explainReproduction } from './open-in-cluster.ts';
import { Exchange, RuleCount, RuleEvaluation, Tag, Think, YesOrNo } from './rule-parts.tsx';
import { cardStyleOf, ReproductionCell } from './reproduction-cell.tsx';
import { ReproductionStrip } from './reproduction-strip.tsx';
import type { ExerciseAttempt, Refutation } from './use-attempt.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { listenToSpace } from '../../navigation/keys.ts';

/** How long playback shows each step, in real time, so that the student can read the caption. */
const STEP_MS = 2000;

/** Tracks which step is shown, initially `stop`. Playback starts at the first step and ends at `stop`. */
function usePlayer(stop: number) {
  const [{ at, playing }, set] = useState({ at: stop, playing: false });
  useEffect(() => {
    if (!playing) return undefined;
    return wallClock.after(STEP_MS, () => set({ at: at + 1, playing: at + 1 < stop }));
  }, [at, playing, stop]);
  return {
    at,
    playing,
    show: (step: number) => set({ at: step, playing: false }),
    toggle: () => set(playing ? { at, playing: false } : { at: 0, playing: stop > 0 }),
  };
}

export function Refuted(props: Refutation & { attempt: ExerciseAttempt }) {
  const { attempt, rule, verdict, pictures: steps } = props;
  const { exercise } = attempt;
  const { story: reproduction } = verdict;
  const live = useLive();
  const decisionStep = steps.findLastIndex(({ decision }) => decision !== null);
  const stop = decisionStep < 0 ? steps.length - 1 : decisionStep;
  const { at, playing, show, toggle } = usePlayer(stop);
  useEffect(() => listenToSpace(toggle));
  const head = useRef<HTMLHeadingElement>(null);
  useEffect(() => head.current?.focus(), []);
  const picture = useRef<HTMLElement>(null);
  // Scroll to the picture when playback starts, because on a phone the Play button is far below it.
  useEffect(() => {
    if (playing) picture.current?.scrollIntoView({ block: 'nearest' });
  }, [playing]);
  const step = steps[at];
  const decision = step?.decision ?? undefined;
  const evaluations = [decision, step?.refusal].flatMap((each) => each ?? []);
  const answerSentence = ({ node, said }: (typeof evaluations)[number]): ReactNode => {
    const answer = <YesOrNo answer={said} />;
    return evaluations.length > 1
      ? sentence('On {store} it said {answer}.', { store: nodeName(node), answer })
      : sentence('Your rule said {answer}.', { answer });
  };
  const exchange = (
    <Exchange picture={exercise.picture} answer={decision?.said ?? null}>
      {evaluations.map((each) => (
        <RuleEvaluation
          key={each.node}
          rule={rule}
          facts={each.facts}
          verdict={answerSentence(each)}
        />
      ))}
    </Exchange>
  );
  return (
    <main className="rule-main">
      <section className="rule-words" aria-label={t('The verdict')}>
        <div className="rule-head">
          <RuleCount exercise={exercise} />
          <h1 className="lesson-head" ref={head} tabIndex={-1} data-verdict={verdict.kind}>
            <Phrased text={verdict.headline} />
          </h1>
        </div>
        <div className="rule-form">
          <p className="lesson-say">
            <Ticked>{verdict.text}</Ticked>
          </p>
          <Think>{verdict.think}</Think>
          <div className="rule-go">
            <BigButton isPrimary hasArrow onClick={() => attempt.fix()}>
              {t('Fix the rule')}
            </BigButton>
            <BigButton icon={playing ? 'pause' : 'play'} onClick={toggle}>
              {playing ? t('Pause') : t('Play the reproduction')}
            </BigButton>
            {reproduction !== null && (
              <Button look="link" onClick={() => void explainReproduction(live, reproduction)}>
                {t('Open it in a cluster, and ask why')}
              </Button>
            )}
          </div>
        </div>
      </section>
      <section
        ref={picture}
        className="rule-picture"
        aria-label={t('Step {step} of the reproduction', { step: at + 1 })}
        tabIndex={0}
      >
        <header className="rule-score">
          <span className="rule-pill">
            <Icon name="close" /> {verdict.label}
          </span>
          <Score exercise={exercise} progress={verdict.progress} />
        </header>
        {step !== undefined && (
          <Rows exercise={exercise} step={step} decision={decision}>
            {decision !== undefined && exchange}
          </Rows>
        )}
      </section>
      <ReproductionStrip steps={steps} at={at} show={show} />
    </main>
  );
}

function summary(outcomes: readonly RuleTestOutcome[], { isStorms = false } = {}) {
  const count = (wanted: RuleTestOutcome): number =>
    outcomes.filter((each) => each === wanted).length;
  if (count('failed') > 0) return <em>{tally(outcomes)}</em>;
  if (count('passed') === 0) return t('skipped');
  return isStorms
    ? t('{count} passed (context: storms)', { count: count('passed') })
    : t('{count} passed', { count: count('passed') });
}

const Score = ({ exercise, progress }: { exercise: Exercise; progress: RefereeProgress }) => (
  <p>
    <span>
      <strong>{t('Cases')}</strong>{' '}
      {t('{differing} of {total} differ from {source}', {
        differing: progress.cases.differing,
        total: progress.cases.total,
        source: exercise.source,
      })}
    </span>
    <span>
      <strong>{t('Scenarios')}</strong> {summary(progress.scenes.map(({ outcome }) => outcome))}
    </span>
    <span>
      <strong>{t('Storms')}</strong> {summary(progress.storms, { isStorms: true })}
    </span>
  </p>
);

interface RowsProps {
  readonly exercise: Exercise;
  readonly step: StepPicture;
  /** The decision that the student's rule made in this step, if the step shows one. */
  readonly decision: WrongDecision | undefined;
  readonly children: ReactNode;
}

/** Draws one step's rows. `children`, the student's rule, goes below the sender's row, or on top if there is none. */
function Rows({ exercise, step: { rows, text, judged }, decision, children }: RowsProps) {
  const sender = rows.find(({ id }) => id === decision?.from && id !== decision.node);
  const hasDecider = rows.some(({ id }) => id === decision?.node);
  const factNamesOf = (row: ReproRow): string[] => {
    const names = exercise.facts.map(({ name }) => name);
    const isSenderFact = (name: string): boolean =>
      sender !== undefined && SENDER_FACTS.includes(name);
    if (row === sender) return names.filter(isSenderFact);
    return row.id === decision?.node ? names.filter((name) => !isSenderFact(name)) : [];
  };
  const facts = decision?.facts ?? {};
  return (
    <>
      {decision === undefined && <p className="rule-caption rule-step-text">{text}</p>}
      {decision !== undefined && !hasDecider && (
        <p className="rule-controls">
          {t('{store} asked your rule:', { store: nodeName(decision.node) })}{' '}
          {tags(Object.keys(facts), facts)}
        </p>
      )}
      {sender === undefined && children}
      {rows.map((row) => (
        <Fragment key={row.id}>
          <ReproductionRow
            row={row}
            facts={facts}
            names={factNamesOf(row)}
            judged={row.id === decision?.node ? judged : null}
            small={row !== sender && row.id !== decision?.node && (hasDecider || rows.length > 3)}
            hasDecider={hasDecider}
          />
          {row === sender && children}
        </Fragment>
      ))}
    </>
  );
}

const tags = (names: readonly string[], facts: Facts) =>
  names.map((name) => <Tag key={name} name={name} value={facts[name]} />);

/** The names of the rule inputs that describe a message's sender. They are shown in the sender's row. */
const SENDER_FACTS = [
  'index',
  'term',
  'candidate',
  'longerLog',
  'senderTerm',
  'prevIndex',
  'prevTerm',
  'lastSent',
];

/** The names of the rule inputs that are log indexes. Each is shown above the entry that it points to. */
const INDEXES = ['index', 'myIndex', 'prevIndex', 'myLastIndex', 'lastSent'];
/** For each rule input that is a term, the input that holds its entry's index. The term is shown below that entry. */
const INDEX_OF_TERM: Readonly<Record<string, string>> = {
  term: 'index',
  myTerm: 'myIndex',
  prevTerm: 'prevIndex',
  myTermThere: 'prevIndex',
};

interface ReproductionRowProps {
  readonly row: ReproRow;
  readonly facts: Facts;
  /** The names of the `facts` to show in this row. */
  readonly names: readonly string[];
  /** The index of the entry that the rule was asked about. */
  readonly judged: number | null;
  readonly small: boolean;
  /** Whether the store that made the decision has a row. If not, every row shows its network cut and appears on phones. */
  readonly hasDecider: boolean;
}

function ReproductionRow({ row, facts, names, judged, small, hasDecider }: ReproductionRowProps) {
  const { phone } = useScreenKind();
  const namesAt = (index: number | null, indexOf: (name: string) => string | undefined): string[] =>
    phone || index === null ? [] : names.filter((name) => facts[indexOf(name) ?? ''] === index);
  const cells = row.cells.map((cell) => ({
    ...cell,
    cell,
    above: namesAt(cell.index, (name) => INDEXES.find((each) => each === name)),
    below: namesAt(cell.index, (name) => INDEX_OF_TERM[name]),
    isJudged: judged !== null && cell.index === judged,
  }));
  const placed = cells.flatMap(({ above, below }) => [...above, ...below]);
  const rest = names.filter((name) => !placed.includes(name));
  return (
    <div
      className="rule-card rule-row"
      role="group"
      aria-label={row.name}
      hidden={phone && small && hasDecider}
      data-small={small || undefined}
      data-role={row.state}
      data-cut={(row.isCut && !hasDecider) || undefined}
    >
      {row.state === null && !row.isClient ? (
        <KeyTile name={row.name} />
      ) : (
        <StoreCard look={cardStyleOf(row)} name={row.name} words={row.role} />
      )}
      <div className="rule-holds">
        <div className="rule-cells">
          {cells.map(({ cell, column, index, above, below, isJudged }) => (
            <div key={column} className="rule-column" style={{ gridColumn: column + 1 }}>
              {isJudged && (
                <span className="rule-judged">
                  {phone
                    ? t('this (context: log entry)')
                    : t('this entry, {index}', { index: index ?? '' })}
                </span>
              )}
              {index !== null && !isJudged && (
                <span>{above.length > 0 ? tags(above, facts) : index}</span>
              )}
              <ReproductionCell row={row} cell={cell} isMarked={isJudged} />
              {tags(below, facts)}
            </div>
          ))}
        </div>
        {rest.length > 0 && <div className="rule-controls">{tags(rest, facts)}</div>}
      </div>
      <p className="rule-note">
        <strong>{row.head}</strong> <span>{row.note}</span>
      </p>
    </div>
  );
}
