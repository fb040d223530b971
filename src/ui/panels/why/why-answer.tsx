// Shows the full answer to “why”: the reasons, then the chain of causes. Clicking a step jumps to its moment.

import type { CSSProperties, ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { stepInVoice } from '../../../projections/explanations/why/answer/deed-words.ts';
import {
  remarksOf,
  isRepeat,
  reasonSentence,
} from '../../../projections/explanations/why/answer/brief.ts';
import type { Step } from '../../../projections/explanations/why/answer/chain.ts';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import { ShowRule } from '../rules/show-rule.tsx';
import { sourceWords } from '../../../projections/topics/rules/source-words.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import { useLive, useLooking } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { voiceAt, voiceOfAct } from '../../state/lesson/scene-voice.ts';
import { BreakdownBar } from './breakdown-bar.tsx';

/** The maximum indentation level. A narrow panel has no room for more. */
const DEEPEST = 5;

/** Renders an answer to `why` in the console, starting with its one-sentence summary. */
export function WhyAnswerView({ answer }: { readonly answer: WhyAnswer }) {
  const scene = useScene();
  const sentence = reasonSentence(answer.brief.reason, (at, command) =>
    voiceAt(scene, at, command),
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
      <ShowRule decision={main.decision} sentence={main.heading} /> <span>{sourceWords(rule)}</span>
    </p>
  );
}

/** Returns the reasons to list below the summary. The first reason is dropped if it repeats the summary. */
export const reasonsBelow = ({ brief, reasons }: WhyAnswer): WhyAnswer['reasons'] =>
  reasons.filter((reason, i) => i > 0 || !isRepeat(brief, reason));

export function WhyDetails({ answer }: { readonly answer: WhyAnswer }) {
  const { session, source } = useLive();
  const scene = useScene();
  const looking = useLooking();
  const visit = ({ n }: Step): void => {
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
          {decision !== null && <ShowRule decision={decision} sentence={heading} />}
        </p>
      ))}
      {chain.length > 0 && (
        <ol className="why-chain" aria-label={t('Reasons')}>
          {chain.map((step, i) => (
            <li
              key={i}
              aria-level={step.depth + 1}
              data-origin={step.origin}
              style={{ '--depth': Math.min(step.depth, DEEPEST) } as CSSProperties}
            >
              <button
                type="button"
                aria-current={looking?.records === step.n + 1}
                onClick={() => visit(step)}
              >
                <time>{clock(step.at)}</time>
                <span>{stepInVoice(step, voiceOfAct(scene, step))}</span>
              </button>
              {step.decision !== null && (
                <ShowRule decision={step.decision} sentence={step.heading} />
              )}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
