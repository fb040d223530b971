// The whole answer to “why”: the reasons, then the chain behind them. Each step of the chain leads to its moment.

import type { CSSProperties } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { stepInVoice } from '../../../projections/explanations/why/answer/deed-words.ts';
import { isRepeat, reasonSentence } from '../../../projections/explanations/why/answer/brief.ts';
import type { Step } from '../../../projections/explanations/why/answer/chain.ts';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import { reasonedRule } from '../../../projections/topics/rules/rule-words.ts';
import { useLive, useLooking } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { voiceAt, voiceOfAct } from '../../state/lesson/scene-voice.ts';

/** A narrow panel has no room to indent a long chain further. */
const DEEPEST = 5;

/** The console's answer, which begins with the one sentence. */
export function WhyAnswerView({ answer }: { readonly answer: WhyAnswer }) {
  const scene = useScene();
  const sentence = reasonSentence(answer.brief.reason, (at, command) =>
    voiceAt(scene, at, command),
  );
  return (
    <>
      <p className="why-lead">{sentence}</p>
      <WhyDetails answer={answer} />
      {answer.brief.remarks.length > 0 && <p>{paragraph(answer.brief.remarks)}</p>}
    </>
  );
}

/** The reasons that go below the one sentence. If the first says the same, only its rule is left. */
export const reasonsBelow = ({ brief, reasons }: WhyAnswer): WhyAnswer['reasons'] =>
  reasons
    .map((reason, i) => (i === 0 && isRepeat(brief, reason) ? { ...reason, sentence: '' } : reason))
    .filter(({ sentence, rule }) => sentence !== '' || rule !== null);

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
      {details.map(({ sentence, rule }) => (
        <p key={sentence} className="why-reason">
          {sentence} {rule !== null && <span>{reasonedRule(rule)}</span>}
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
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
