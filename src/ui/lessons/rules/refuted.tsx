// The story that refutes a rule. It opens paused at the moment at which the rule decided wrongly.

import { Fragment, useEffect, useRef, useState, type ReactNode } from 'react';
import type { Exercise } from '../../../exercises/exercise.ts';
import type { StepPicture } from '../../../exercises/story-pictures.ts';
import type { Row } from '../../../exercises/story-rows.ts';
import type { Decision, Outcome, RefereeProgress } from '../../../exercises/verdict.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { Icon } from '../../kit/icon.tsx';
import { useLive } from '../../session/live.ts';
import { askAbout } from './in-a-cluster.ts';
import { Exchange, RuleCount, RuleSays, Tag, Think, Ticked } from './rule-parts.tsx';
import { StoryStrip } from './story-strip.tsx';
import type { Attempt, Refutation } from './use-attempt.ts';

/** Wall time for reading one step's caption. */
const STEP_MS = 2000;

/** The step on the screen. Playing runs from the first step and stops at `stop`. */
function usePlayer(stop: number) {
  const [{ at, playing }, set] = useState({ at: stop, playing: false });
  useEffect(() => {
    if (!playing) return undefined;
    const timer = setTimeout(() => set({ at: at + 1, playing: at + 1 < stop }), STEP_MS);
    return () => clearTimeout(timer);
  }, [at, playing, stop]);
  return {
    ...{ at, playing },
    show: (step: number) => set({ at: step, playing: false }),
    toggle: () => set(playing ? { at, playing: false } : { at: 0, playing: stop > 0 }),
  };
}

export function Refuted({ attempt, rule, verdict, pictures: steps }: Refutation & { attempt: Attempt }) {
  const { exercise } = attempt;
  const { story } = verdict;
  const live = useLive();
  const deciding = steps.findLastIndex(({ decision }) => decision !== null);
  const stop = deciding < 0 ? steps.length - 1 : deciding;
  const { at, playing, show, toggle } = usePlayer(stop);
  const head = useRef<HTMLHeadingElement>(null);
  useEffect(() => head.current?.focus(), []);
  const step = steps[at];
  const decision = step?.decision ?? undefined;
  // A cluster is stuck when stores refuse each other, so the last refusal comes with the one before it.
  const earlier = at === stop ? steps.slice(0, at).findLast((each) => each.decision) : undefined;
  const shown = [earlier?.decision, decision].flatMap((each) => each ?? []);
  const between = (
    <Exchange picture={exercise.picture} says={decision?.said ?? null}>
      {shown.map(({ seq, node, facts, said }) => (
        <RuleSays
          key={seq}
          {...{ rule, facts, says: said }}
          lead={shown.length > 1 ? `On ${nodeName(node)} it said` : 'Your rule said'}
        />
      ))}
    </Exchange>
  );
  return (
    <main className="rule-main">
      <section className="rule-words" aria-label="The verdict">
        <div className="rule-head">
          <RuleCount exercise={exercise} />
          <h1 className="lesson-head" ref={head} tabIndex={-1} data-verdict={verdict.kind}>
            {verdict.headline}
          </h1>
        </div>
        <div className="rule-form">
          <p className="lesson-say">
            <Ticked>{verdict.text}</Ticked>
          </p>
          <Think>{verdict.think}</Think>
          <div className="rule-go">
            <button type="button" className="big-button big-primary" onClick={() => attempt.fix()}>
              <strong>Fix the rule</strong>
              <Icon name="right" />
            </button>
            <button type="button" className="big-button" onClick={toggle}>
              <Icon name={playing ? 'pause' : 'play'} />
              <strong>{playing ? 'Pause' : 'Play the story'}</strong>
            </button>
          </div>
          {story !== null && (
            <button type="button" className="lesson-link" onClick={() => void askAbout(live, story)}>
              Open it in a cluster, and ask why
            </button>
          )}
          <p className="lesson-foot">You can try your fix on this same case.</p>
        </div>
      </section>
      <section className="rule-picture" aria-label={`Step ${at + 1} of the story`} tabIndex={0}>
        <header className="rule-score">
          <span className="rule-pill">
            <Icon name="close" /> {verdict.label}
          </span>
          <Score exercise={exercise} progress={verdict.progress} />
        </header>
        {step !== undefined && (
          <Rows {...{ exercise, step, decision }}>{decision !== undefined && between}</Rows>
        )}
      </section>
      <StoryStrip {...{ steps, at, show }} />
    </main>
  );
}

function tally(outcomes: readonly Outcome[]) {
  const count = (wanted: Outcome): number => outcomes.filter((each) => each === wanted).length;
  if (count('failed') > 0) return <em>{`${count('failed')} of ${outcomes.length} failed`}</em>;
  return count('passed') === 0 ? 'skipped' : `${count('passed')} passed`;
}

const Score = ({ exercise, progress }: { exercise: Exercise; progress: RefereeProgress }) => (
  <p>
    <span>
      <strong>Cases</strong> {progress.cases.differing} of {progress.cases.total} differ from{' '}
      {exercise.source}
    </span>
    <span>
      <strong>Scenes</strong> {tally(progress.scenes.map(({ outcome }) => outcome))}
    </span>
    <span>
      <strong>Storms</strong> {tally(progress.storms)}
    </span>
  </p>
);

interface RowsProps {
  readonly exercise: Exercise;
  readonly step: StepPicture;
  /** Set at the deciding step. */
  readonly decision: Decision | undefined;
  readonly children: ReactNode;
}

/** The rule stands between the store that asked and the store that answered, or else above all rows. */
function Rows({ exercise, step: { rows, text }, decision, children }: RowsProps) {
  const asker = rows.find(({ id }) => id === decision?.from && id !== decision.node);
  const hasDecider = rows.some(({ id }) => id === decision?.node);
  const factsOf = (row: Row): string[] => {
    const names = exercise.facts.map(({ name }) => name);
    const isTheirs = (name: string): boolean => asker !== undefined && THEIRS.includes(name);
    if (row === asker) return names.filter(isTheirs);
    return row.id === decision?.node ? names.filter((name) => !isTheirs(name)) : [];
  };
  const tags = (names: readonly string[]) =>
    names.map((name) => <Tag key={name} name={name} value={decision?.facts[name]} />);
  return (
    <>
      {decision === undefined && <p className="rule-caption rule-step-text">{text}</p>}
      {decision !== undefined && !hasDecider && (
        <p className="rule-controls">
          {nodeName(decision.node)} asked your rule: {tags(Object.keys(decision.facts))}
        </p>
      )}
      {asker === undefined && children}
      {rows.map((row) => (
        <Fragment key={row.id}>
          <StoryRow row={row} theirs={row === asker} small={hasDecider && factsOf(row).length === 0}>
            {tags(factsOf(row))}
          </StoryRow>
          {row === asker && children}
        </Fragment>
      ))}
    </>
  );
}

/** The facts that describe the sender of a message. */
const THEIRS = 'index term candidate longerLog senderTerm prevIndex prevTerm lastSent'.split(' ');

interface StoryRowProps {
  readonly row: Row;
  readonly theirs: boolean;
  /** It has no part in the decision. */
  readonly small: boolean;
  readonly children: ReactNode[];
}

const StoryRow = ({ row, theirs, small, children }: StoryRowProps) => (
  <div
    className="rule-card rule-row"
    role="group"
    aria-label={row.name}
    data-theirs={theirs || undefined}
    data-small={small || undefined}
    data-role={row.role}
    data-cut={(row.isCut && !small && children.length === 0) || undefined}
  >
    <div className="rule-who">
      <strong>{row.name}</strong> <span>{row.role}</span>
    </div>
    <div className="rule-holds">
      <div className="rule-cells">
        {row.cells.map(({ column, index, what, when, look }) => (
          <div key={column} className="rule-column" style={{ gridColumn: column + 1 }}>
            {index !== null && <span>{index}</span>}
            <span className="rule-cell" data-look={look} title={what}>
              <span>{what}</span> <strong>{when}</strong>
            </span>
          </div>
        ))}
      </div>
      {children.length > 0 && <div className="rule-controls">{children}</div>}
    </div>
    <p className="rule-note">
      <strong>{row.head}</strong> <span>{row.note}</span>
    </p>
  </div>
);
