// What has become of an operation so far, in a sentence.

import { operation } from '../../../projections/facts/questions.ts';
import { callErrorWords } from '../../../projections/words/failure-words.ts';
import { endedSentence } from '../../../projections/words/outcome-words.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';

/** Null where there is no such operation, or it is too old to be kept. */
export function outcomeOf(world: World, op: number | null): string | null {
  const found = op === null ? null : operation(world, op);
  if (found === null) return null;
  const { outcome } = found;
  if (outcome !== null) return endedSentence(found.client, { ...found, outcome });
  if (found.abandoned) return `${found.client} lost power, so no one is waiting for the answer.`;
  if (found.waiting !== null)
    return `${found.client} will try again soon, because ${callErrorWords(found.waiting.error)}.`;
  return found.to === null
    ? `${found.client} is asking PD where to send it.`
    : `${found.client} is waiting for ${nodeName(found.to)}.`;
}
