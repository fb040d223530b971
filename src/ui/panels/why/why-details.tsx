// Renders a full “Why?” explanation: the reasons, then the chain of causes. Clicking a step jumps to its time.

import type { CSSProperties, ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { stepInPerspective } from '../../../projections/explanations/why/answer/command-clauses.ts';
import {
  remarksOf,
  isRepeat,
  reasonSentence,
} from '../../../projections/explanations/why/answer/summary.ts';
import type { ChainStep } from '../../../projections/explanations/why/answer/chain.ts';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import { ShowRuleButton } from '../rules/show-rule-button.tsx';
import { sourceWords } from '../../../projections/topics/rules/source-words.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import { useLive, usePastView } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt, perspectiveOfAct } from '../../state/lesson/scene-perspective.ts';
import { BreakdownBar } from './breakdown-bar.tsx';

/** The maximum indentation level. A narrow panel has no room for more. */
const DEPTH_MAX = 5;

/** Renders an answer to `why` in the console, starting with its one-sentence summary. */
export function WhyAnswerView({ answer }: { readonly answer: WhyAnswer }) {
  const scene = useScene();
  const sentence = reasonSentence(answer.brief.reason, (at, command) =>
    perspectiveAt(scene, at, command),
  );
  return (
    <>
      <p className="why-lead">{sentence}</p>
      <BreakdownBar brief={answer.brief} />
      <MainRule answer={answer} />
      <WhyDetails answer={answer} />
      {remarksOf(answer.brief).length > 0 && <p>{paragraph(remarksOf(answer.brief))}</p>}
    </>
  );
}

/** Shows a button that opens the answer's main rule, and names that rule's source. */
export function MainRule({ answer }: { readonly answer: WhyAnswer }): ReactNode {
  const { main } = answer;
  const rule = main && ruleById(main.decision.rule);
  const isSecret = useScene(isCaseOpen);
  if (!main || !rule || isSecret) return null;
  return (
    <p className="why-rule">
      <ShowRuleButton decision={main.decision} sentence={main.heading} />{' '}
      <span>{sourceWords(rule)}</span>
    </p>
  );
}

/** Returns the reasons to list below the summary. The first reason is dropped if it repeats the summary. */
export const reasonsBelow = ({ brief, reasons }: WhyAnswer): WhyAnswer['reasons'] =>
  reasons.filter((reason, i) => i > 0 || !isRepeat(brief, reason));

export function WhyDetails({ answer }: { readonly answer: WhyAnswer }) {
  const { session, source } = useLive();
  const scene = useScene();
  const pastView = usePastView();
  const jumpTo = ({ n }: ChainStep): void => {
    session.stop();
    source.lookBack.toRecord(n);
  };
  const details = reasonsBelow(answer);
  const { chain } = answer;
  return (
    <div className="why">
      {details.map(({ sentence, decision, heading }, i) => (
        <p key={i} className="why-reason">
          {sentence || heading}{' '}
          {decision !== null && <ShowRuleButton decision={decision} sentence={heading} />}
        </p>
      ))}
      {chain.length > 0 && (
        <ol className="why-chain" aria-label={t('Reasons')}>
          {chain.map((step, i) => (
            <li
              key={i}
              aria-level={step.depth + 1}
              data-origin={step.origin}
              style={{ '--depth': Math.min(step.depth, DEPTH_MAX) } as CSSProperties}
            >
              <button
                type="button"
                aria-current={pastView !== null && source.lookBack.isAtRecord(step.n)}
                onClick={() => jumpTo(step)}
              >
                <time>{clock(step.at)}</time>
                <span>{stepInPerspective(step, perspectiveOfAct(scene, step))}</span>
              </button>
              {step.decision !== null && (
                <ShowRuleButton decision={step.decision} sentence={step.heading} />
              )}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
