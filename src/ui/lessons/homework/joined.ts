// The assignments that a student has opened in this browser, each with the name that was given last.

import { isRecord, parseJson } from '../../platform/memory.ts';
import { storedCollection } from '../../platform/stored-collection.ts';

interface Joined {
  readonly title: string;
  /** The encoded assignment, as its link has it. */
  readonly body: string;
  readonly by: string;
}

/** By the assignment's id. */
export const joined = storedCollection<Joined>('homework', (text, name) => {
  const data = parseJson(text);
  const { title, body, by } = isRecord(data) ? data : {};
  return typeof title === 'string' && typeof body === 'string'
    ? { ok: true, value: { title, body, by: typeof by === 'string' ? by : '' } }
    : { ok: false, name: `Assignment ${name}`, reason: 'It has an unknown form.' };
});
