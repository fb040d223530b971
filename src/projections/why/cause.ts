// The reasons behind an event, as a tree. A record's own `cause` only names its trigger: a timer that ran out leads back to the
// node's boot. A reason says why the timer ran out, and the tree ends at a person's action or at a named piece of chance.

import type { JournalRecord } from '../../sim/record.ts';
import type { RecordId } from '../../sim/record-id.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Act } from '../state/acts.ts';
import { actWords } from './acts.ts';

/** What a reason that needs no further reason is. */
export type Origin = 'action' | 'chance';

export interface Cause {
  readonly sentence: string;
  readonly record: JournalRecord;
  readonly origin: Origin | null;
  readonly act?: Act;
  /** Lazy, because two branches often meet and a long history has more reasons than anyone reads. */
  readonly because: () => readonly Cause[];
}

/** One line of a chain. It explains the nearest line above it that is less deep. */
export interface Step {
  readonly depth: number;
  readonly sentence: string;
  readonly origin: Origin | null;
  /** The facts of a step that says who acted, from which `stepInVoice` writes it again. */
  readonly act?: Act;
  readonly record: RecordId;
  /** The record's place in the journal. */
  readonly n: number;
  readonly at: Micros;
}

/** A chain is cut here. It is filled level by level, so what is cut is what lies farthest back. */
export const STEPS_MAX = 40;

const NONE = (): Cause[] => [];

export const fact = (
  record: JournalRecord,
  sentence: string,
  because: Cause['because'] = NONE,
): Cause => ({ sentence, record, origin: null, because });

export const chance = (
  record: JournalRecord,
  sentence: string,
  because: Cause['because'] = NONE,
): Cause => ({ sentence, record, origin: 'chance', because });

export const action = (record: JournalRecord, act: Act): Cause => ({
  sentence: actWords(act),
  act,
  record,
  origin: 'action',
  because: NONE,
});

interface Branch {
  readonly cause: Cause;
  readonly branches: Branch[];
}

/** The tree in reading order. A reason that several steps share is given once, under the step nearest to the question. Only actions are repeated. */
export function chainOf(causes: readonly Cause[]): Step[] {
  const seen = new Set<string>();
  const queue: Branch[] = [];
  const grow = (more: readonly Cause[], parent: number): Branch[] =>
    more.flatMap((cause) => {
      const key = `${cause.origin === 'action' ? parent : ''} ${cause.record.n} ${cause.sentence}`;
      if (seen.has(key) || seen.size === STEPS_MAX) return [];
      seen.add(key);
      queue.push({ cause, branches: [] });
      return queue.slice(-1);
    });
  const top = grow(causes, -1);
  // The loop also visits what `grow` adds to the queue.
  for (const [i, { cause, branches }] of queue.entries())
    branches.push(...grow(cause.because(), i));
  return stepsOf(top, 0);
}

const stepsOf = (branches: readonly Branch[], depth: number): Step[] =>
  branches.flatMap(({ cause: { sentence, origin, record, act }, branches: inner }) => [
    {
      depth,
      sentence: `${sentence}.`,
      origin,
      record: record.id,
      n: record.n,
      at: record.at,
      ...(act && { act }),
    },
    ...stepsOf(inner, depth + 1),
  ]);
