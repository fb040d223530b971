// Runs one step of a node that uses, or has used, a student's rule. The rule's answers enter the journal before the
// step's other events, even if the step crashes. A wrong rule can make stores exchange messages forever, so a store
// that keeps sending appends without committing anything is stopped.

import { errorText } from '../../base/assert.ts';
import type { Micros, RegionId } from '../ids.ts';
import { collectAnswers, type RuleAnswer } from '../rules/written-rules.ts';
import type { Node, NodeInput, NodeOutput } from './node.ts';

/**
 * Counts the appends that a store has sent for each Region, to detect endless message loops. A commit resets that
 * Region's count, and a new period resets all counts. `since` is the start of the current period.
 */
export interface AppendCounts {
  since: Micros;
  appends: Record<RegionId, number>;
}

const PERIOD: Micros = 5_000_000;
/** A correct leader that cannot commit stays far below this limit, because flow control restricts its appends. */
const APPENDS_MAX = 2000;

export const ENDLESS_TALK = 'it kept sending appends without committing anything';

export function stepOnWrittenRules(node: Node, input: NodeInput, talk: AppendCounts): NodeOutput {
  const answers: RuleAnswer[] = [];
  const answerEvents = () =>
    answers.map((answer) => ({ type: 'node/rule-asked', ...answer }) as const);
  let output: NodeOutput;
  try {
    output = collectAnswers(answers, () => node.step(input));
  } catch (error) {
    if (answers.length === 0) throw error;
    const panic = errorText(error);
    return { events: answerEvents(), messages: [], writes: [], timers: [], isLast: true, panic };
  }
  if (answers.length > 0) output = { ...output, events: [...answerEvents(), ...output.events] };
  return isEndless(talk, input.now, output)
    ? { ...output, isLast: true, panic: ENDLESS_TALK }
    : output;
}

function isEndless(talk: AppendCounts, now: Micros, { events, messages }: NodeOutput): boolean {
  if (Math.abs(now - talk.since) >= PERIOD) Object.assign(talk, { since: now, appends: {} });
  for (const event of events) if (event.type === 'raft/committed') talk.appends[event.region] = 0;
  return messages.some(({ message }) => {
    if (message.type !== 'raft' || message.message.msgType !== 'MsgAppend') return false;
    const count = (talk.appends[message.regionId] ?? 0) + 1;
    talk.appends[message.regionId] = count;
    return count > APPENDS_MAX;
  });
}
