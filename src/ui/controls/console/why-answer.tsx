// An answer to "why": the reasons, then the chain behind them. Each step that has a moment leads to it.

import type { CSSProperties } from 'react';
import { clock } from '../../../projections/state/format.ts';
import { stepInVoice } from '../../../projections/why/acts.ts';
import type { Step } from '../../../projections/why/chain.ts';
import type { WhyAnswer } from '../../../projections/why/why.ts';
import { reasonedRule } from '../../../projections/rules/rule-words.ts';
import { useLive, useLooking } from '../../world/live.ts';
import { useScene } from '../../world/scene-store.ts';
import { voiceAt } from '../../world/scene-voice.ts';

/** A narrow panel has no room to indent a long chain further. */
const DEEPEST = 5;

export function WhyAnswerView({ answer: { reasons, chain } }: { answer: WhyAnswer }) {
  const { session, source } = useLive();
  const scene = useScene();
  const looking = useLooking();
  const visit = ({ n }: Step): void => {
    session.stop();
    source.lookBack.toRecord(n);
  };
  return (
    <div className="why">
      {reasons.map(({ sentence, rule }) => (
        <p key={sentence} className="why-reason">
          {sentence} {rule !== null && <span>{reasonedRule(rule)}</span>}
        </p>
      ))}
      {chain.length > 0 && (
        <ol className="why-chain" aria-label="Reasons">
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
                <span>{stepInVoice(step, voiceAt(scene, step.at))}</span>
              </button>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
