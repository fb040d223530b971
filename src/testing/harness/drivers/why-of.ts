// Test helpers that run the `why` command and extract parts of its explanation.

import type { ClusterLab } from '../../../lab/lab.ts';
import { reasonSentence } from '../../../projections/explanations/why/answer/summary.ts';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';

export const plainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');

export async function whyOf(lab: ClusterLab, line: string): Promise<WhyAnswer & { text: string }> {
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'text' || answer.look?.type !== 'why')
    throw new Error(JSON.stringify(answer));
  return { ...answer.look.answer, text: answer.text };
}

/** Returns the details that the console prints below the summary sentence. */
export async function detailsOf(lab: ClusterLab, line: string): Promise<string> {
  const { brief, reasons, text } = await whyOf(lab, line);
  const lead = reasonSentence(brief.reason);
  return plainSpaces(lead === reasons[0]?.sentence ? text : text.replace(`${lead}\n`, ''));
}
