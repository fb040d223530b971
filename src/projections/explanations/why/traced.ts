// Pairs an operation's or transaction's trace with its Why summary, and formats both for the console.

import { t } from '../../../language/translate.ts';
import { atNow, type Asked } from '../../topics/journal/search.ts';
import { namesIn } from '../../state/format.ts';
import { leavesOf } from '../../topics/trace/parts.ts';
import { partsText, traceLines } from '../../topics/trace/trace-text.ts';
import type { Trace } from '../../topics/trace/trace.ts';
import { OWN_VOICE, type VoiceAt } from '../../topics/wording/voice.ts';
import { reasonSentence, type Brief } from './answer/brief.ts';
import { deedWords } from './answer/deed-words.ts';
import { journeyOf, transactionJourney } from './waits/delays.ts';
import { whyJourney, whyTook } from './clients/operation.ts';
import type { WhySubject } from './answer/subject.ts';
import { nodesNamed } from './blame/suspects.ts';
import { transactionNamed } from './clients/transaction.ts';

/** Without `startTs`, this means the newest transaction with that name. */
export type TraceSubject = Extract<WhySubject, { type: 'operation' | 'transaction' }> & {
  readonly startTs?: number;
};

export interface Traced {
  readonly trace: Trace;
  readonly brief: Brief;
}

/** Returns null if there is no such operation or transaction, or if the journal has dropped its start. */
export function traced(question: Asked, subject: TraceSubject): Traced | null {
  const asked = atNow(question);
  const journey = journeyFor(asked, subject);
  if (!journey) return null;
  const isOne = subject.type === 'operation' || journey.started.event.request.type === 'move';
  const hasFailed = journey.ended?.event.outcome.status === 'failed';
  const { brief } = isOne ? whyJourney(asked, journey, !hasFailed) : whyTook(asked, journey);
  return { trace: brief.trace ?? journey.trace, brief };
}

function journeyFor(asked: Asked, subject: TraceSubject) {
  if (subject.type === 'operation') return journeyOf(asked, subject.op);
  const startTs = subject.startTs ?? transactionNamed(asked, subject.name)?.startTs;
  return startTs === undefined ? null : transactionJourney(asked, startTs)?.whole;
}

/** Describes faults that had no effect, because the operation afterward neither waited nor used the affected nodes. */
export function bystanderWords(trace: Trace, voiceAt: VoiceAt = () => OWN_VOICE): string[] {
  const leaves = trace.end === 'ended' ? leavesOf(trace) : [];
  return trace.marks.flatMap(({ given, at }) => {
    // A slow hop may have been decisive only because this fault made another follower even slower.
    if (at < (trace.delayedUntil ?? 0)) return [];
    const hit = nodesNamed(given.command);
    const later = leaves.filter(({ to }) => to > at);
    const isUntouched = later.every(
      ({ cost, nodes }) =>
        ['network', 'disk', 'cpu', 'idle'].includes(cost) &&
        !nodes.some((node) => hit.includes(node)),
    );
    if (hit.length === 0 || later.length === 0 || !isUntouched) return [];
    return t('{deed} meanwhile, but the answer was no longer waiting for {nodes}.', {
      deed: deedWords(given, voiceAt(at, given.command)),
      nodes: namesIn(given, hit),
    });
  });
}

export const tracedText = ({ trace, brief }: Traced): string =>
  [
    trace.title,
    reasonSentence(brief.reason),
    ...brief.remarks,
    ...bystanderWords(trace),
    partsText(trace),
    ...traceLines(trace),
  ]
    .filter((line) => line !== '')
    .join('\n');
