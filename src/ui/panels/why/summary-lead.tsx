// Renders the top of a “Why?” explanation: its one-sentence answer, where the time went, and any remarks.

import type { ReactNode } from 'react';
import { paragraph } from '../../../language/translate.ts';
import { lengthInLetters } from '../../../language/text-width.ts';
import type { Trace } from '../../../projections/topics/trace/trace.ts';
import {
  remarksOf,
  reasonSentence,
  type WhySummary,
} from '../../../projections/explanations/why/answer/summary.ts';
import { harmlessFaultWords } from '../../../projections/explanations/why/explained-trace.ts';
import type { PerspectiveAt } from '../../../projections/topics/wording/perspective.ts';
import { largestPartSentence } from '../../../projections/topics/traffic/wait-breakdown.ts';
import { TraceBar } from '../../drawing/waterfall.tsx';
import { unbroken } from '../../drawing/words.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { BreakdownBar } from './breakdown-bar.tsx';

/** A sentence longer than this uses a smaller font, so that the content below it stays visible. */
const LONG_SENTENCE = 84;

interface Props {
  readonly brief: WhySummary;
  readonly trace: Trace | null;
  /** Appended to the bar's legend. */
  readonly children?: ReactNode;
}

export function SummaryLead({ brief, trace, children }: Props) {
  const scene = useScene();
  const perspectives: PerspectiveAt = (at, command) => perspectiveAt(scene, at, command);
  // The answer comes first in large type. What it explains, which the headline has already said, goes in a line above.
  const [largest] = brief.breakdown ?? [];
  const stated = reasonSentence({ ...brief.reason, result: undefined }, perspectives);
  const result = largest ? stated : brief.reason.result;
  const sentence = largest ? largestPartSentence(largest) : stated;
  const remarks = [remarksOf(brief), trace === null ? [] : harmlessFaultWords(trace, perspectives)]
    .filter((sentences) => sentences.length > 0)
    .map((sentences) => paragraph(sentences));
  return (
    <>
      {result !== undefined && <p className="why-about">{unbroken(result)}</p>}
      <p
        id="why-sentence"
        className="job-headline why-sentence"
        data-long={lengthInLetters(sentence) > LONG_SENTENCE || undefined}
      >
        {unbroken(sentence)}
      </p>
      {trace === null && <BreakdownBar brief={brief}>{children}</BreakdownBar>}
      {trace !== null && !brief.isTimeIrrelevant && <TraceBar trace={trace}>{children}</TraceBar>}
      {remarks.map((remark, i) => (
        <p key={i} className="job-note why-remarks">
          {unbroken(remark)}
        </p>
      ))}
      {trace !== null && brief.isTimeIrrelevant && <p className="job-note">{children}</p>}
    </>
  );
}
