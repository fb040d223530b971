// The “Why?” panel. It shows the question, a one-sentence answer, where the time went, and the collapsed chain of causes.
// The main steps follow in a box of their own, so that the current one stays in view however long the answer is.

import {
  useEffect,
  useLayoutEffect,
  useRef,
  useMemo,
  type ReactNode,
  type SyntheticEvent,
} from 'react';
import { t } from '../../../language/translate.ts';
import { isUserIssuable } from '../../../sim/command.ts';
import { seconds } from '../../../projections/state/format.ts';
import {
  isOnlyMoment,
  momentWords,
  type WhySummary,
} from '../../../projections/explanations/why/answer/summary.ts';
import {
  replayWords,
  stepInPerspective,
} from '../../../projections/explanations/why/answer/command-clauses.ts';
import { actorName } from '../../../projections/topics/wording/perspective.ts';
import { outcomeBehind } from '../../../experiments/odds/why-outcome.ts';
import { operation } from '../../../projections/topics/cluster/selectors.ts';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { closeWhy, showWhyStep, showElection } from '../../actions/open-why.ts';
import { canAskOdds, openOdds } from '../../actions/open-odds.ts';
import { MainRule, reasonsBelow, WhyDetails } from './why-details.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { WholeLines } from '../../components/whole-lines.tsx';
import { unbroken } from '../../drawing/words.ts';
import { useWhyMarks } from '../../state/selection/why-marks.ts';
import { useWhy, type OpenWhy } from '../../state/selection/why-store.ts';
import { useSession, useSessionState, useLive } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt, perspectiveOfAct } from '../../state/lesson/scene-perspective.ts';
import { SummaryLead } from './summary-lead.tsx';
import { SlowestButton, TraceButton } from './trace-button.tsx';
import { Button } from '../../components/button.tsx';

/** Scrolls the details section into view when it is expanded, because it opens below the panel's visible area. */
function revealDetails({ currentTarget: details }: SyntheticEvent<HTMLDetailsElement>): void {
  if (details.open) details.scrollIntoView({ block: 'nearest' });
}

export function WhyPanel() {
  const open = useWhy((state) => state.open);
  // The key remounts the answer for each question, which resets its scroll position and collapses its details.
  return open && <Answer key={JSON.stringify(open.about)} open={open} />;
}

function Answer({ open: { about, answer, wasPlaying } }: { readonly open: OpenWhy }) {
  const { brief } = answer;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  return (
    <section className="job why-panel" aria-label={t('Why')}>
      <header className="why-top">
        <h2 ref={heading} tabIndex={-1} aria-describedby="why-sentence">
          {unbroken(brief.question)}
        </h2>
        <CloseButton closes={t('Close Why')} onClose={closeWhy} />
      </header>
      <WholeLines className="why-body">
        {about.via !== undefined && brief.trace === null && (
          <p className="why-about">{unbroken(about.via.text)}</p>
        )}
        <SummaryLead brief={brief} trace={brief.trace}>
          {about.type === 'traffic' && <SlowestButton />}
          {brief.trace !== null && (
            <TraceButton
              look="text"
              of={
                about.type === 'transaction' && about.via === undefined
                  ? about
                  : { type: 'operation', op: brief.trace.op }
              }
            />
          )}
        </SummaryLead>
        {about.type === 'traffic' && wasPlaying && <PausedNote />}
        <MainRule answer={answer} />
        {reasonsBelow(answer).length + answer.chain.length > 0 && (
          <details className="why-fold" onToggle={revealDetails}>
            <summary>
              <Icon name="right" />
              {brief.trace === null
                ? t('Details: every reason')
                : t('Details: every attempt and its reason')}
            </summary>
            <WhyDetails answer={answer} />
          </details>
        )}
      </WholeLines>
      {brief.steps.length > 0 && <Steps brief={brief} />}
      <WhenDecided about={about} answer={answer} />
      <WhatIfNot brief={brief} />
    </section>
  );
}

function PausedNote(): ReactNode {
  const { playing } = useSessionState();
  return playing ? null : <p className="why-paused">{t('Time is paused while you read.')}</p>;
}

/** The room below the current step for the arrow that indicates more steps. */
const ARROW_ROOM = 20;

/** Tells the steps' box how much room the current step and the whole list need, and scrolls that step into view. */
function revealStep(list: HTMLElement, index: number): void {
  const box = list.parentElement;
  const step = list.children.item(index);
  if (box === null || step === null) return;
  const { height } = step.getBoundingClientRect();
  box.parentElement?.style.setProperty('--step-room', `${Math.ceil(height) + ARROW_ROOM}px`);
  box.parentElement?.style.setProperty('--list-room', `${list.offsetHeight + ARROW_ROOM}px`);
  const top = step.getBoundingClientRect().top - box.getBoundingClientRect().top;
  box.scrollTop += Math.min(top, Math.max(0, top + height + ARROW_ROOM - box.clientHeight));
}

function Steps({ brief }: { readonly brief: WhySummary }) {
  const { steps } = brief;
  const scene = useScene();
  const current = useWhyMarks(({ marks }) => marks?.current ?? null);
  const sentences = steps.map((step) =>
    isOnlyMoment(brief, step)
      ? momentWords(step)
      : unbroken(stepInPerspective(step, perspectiveOfAct(scene, step))),
  );
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const element = list.current;
    if (!element?.parentElement) return undefined;
    revealStep(element, current ?? 0);
    const sizes = new ResizeObserver(() => revealStep(element, current ?? 0));
    sizes.observe(element.parentElement);
    return () => sizes.disconnect();
  }, [current]);
  return (
    <WholeLines className="why-step-box">
      <ol ref={list} className="why-steps" aria-label={t('Steps')}>
        {steps.map(({ n, at, election }, i) => (
          <li key={n}>
            <button
              type="button"
              className="why-step"
              aria-current={i === current ? 'step' : undefined}
              onClick={() => showWhyStep(i)}
            >
              <span className="why-number">{i + 1}</span>
              <span>{sentences[i]}</span>
              <time>{seconds(at)}</time>
            </button>
            {election && (
              <Button look="text" className="why-figure" onClick={() => showElection(election)}>
                {t('See the votes')}
              </Button>
            )}
          </li>
        ))}
      </ol>
      {current !== null && (
        <p className="why-shown" aria-hidden>
          {sentences[current]}
        </p>
      )}
    </WholeLines>
  );
}

/** Offers to replay the run without the command (`given`) that was the root cause, if there is one. */
function WhatIfNot({ brief: { reason, breakdown } }: { readonly brief: WhySummary }) {
  const session = useSession();
  const scene = useScene();
  const { root } = reason;
  if (root.kind !== 'command' && root.kind !== 'written') return null;
  const { at, given } = root;
  // Do not offer to omit automatic setup, or the load being explained, which would leave nothing to compare.
  if (given.isSetup || (breakdown !== undefined && given.command.type === 'load')) return null;
  // Nobody chooses a reload's power cut or a crash, so there is no choice to take back.
  if (!isUserIssuable(given.command)) return null;
  const actor = actorName(perspectiveAt(scene, at, given.command).actor);
  const open = (): void => openWhatIf(session, { at, command: given.command });
  return (
    <ReplayOffer icon="branch" question={t('What if {actor} had not?', { actor })} onClick={open}>
      {replayWords(given)}
    </ReplayOffer>
  );
}

/** Offers “When was it decided?” if the explanation traces the outcome to a random event. */
function WhenDecided({ about, answer }: Pick<OpenWhy, 'about' | 'answer'>): ReactNode {
  const { session, source } = useLive();
  const canAsk = useScene(canAskOdds);
  const outcome = useMemo(() => {
    const target = about.type === 'operation' ? operation(source.live, about.op) : null;
    const failedOp = target?.outcome && target.outcome.status !== 'ok' ? target.op : null;
    return outcomeBehind(answer, session.kept(), failedOp);
  }, [about, answer, session, source]);
  const isCausedByChance = answer.brief.reason.root.kind === 'chance';
  if (!canAsk || (outcome === null && !isCausedByChance)) return null;
  const open = (): void => openOdds(session, outcome ?? undefined);
  if (!isCausedByChance)
    return (
      <div className="why-odds">
        <Button icon="target" onClick={open}>
          {outcome?.startsWith('split-vote') === true
            ? t('A vote split. When was it decided?')
            : t('When was it decided?')}
        </Button>
      </div>
    );
  return (
    <ReplayOffer icon="target" question={t('When was it decided?')} onClick={open}>
      {t('Replay with new random numbers')}
    </ReplayOffer>
  );
}

interface ReplayOfferProps {
  readonly icon: IconName;
  readonly question: string;
  readonly onClick: () => void;
  readonly children: string;
}

const ReplayOffer = ({ icon, question, onClick, children }: ReplayOfferProps) => (
  <footer className="job-foot">
    <button type="button" className="why-what-if" onClick={onClick}>
      <Icon name={icon} size={20} />
      <strong>{question}</strong>
      <small>{children}</small>
    </button>
  </footer>
);
