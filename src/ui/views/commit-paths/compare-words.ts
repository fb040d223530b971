// The text beside each commit protocol's trace: when it commits, and which keys a reader checks if the client dies.

import type { ProtocolRun } from '../../../lab/compare/compare.ts';
import { t } from '../../../language/translate.ts';
import { duration, listed, shown } from '../../../projections/state/format.ts';

interface ProtocolWords {
  /** The keys that a reader checks. */
  readonly checkedKeys: readonly string[];
  readonly head: string;
  readonly text: string;
  /** Why the read was slow or fast. */
  readonly why: string;
  readonly commitPoint: readonly [when: string, because: string];
}

export function protocolWords({ path, keys }: Pick<ProtocolRun, 'path' | 'keys'>): ProtocolWords {
  const names = keys.map(shown);
  const [first = '', second = ''] = names;
  switch (path) {
    case '2pc':
      return {
        checkedKeys: [first],
        head: t('{first} decides for both.', { first }),
        text: t('If {first} is committed, so is {second}.', { first, second }),
        why: t('It met one lock and asked {first}: committed.', { first }),
        commitPoint: [
          t('Two-phase: when {first} is committed', { first }),
          t('Until then, a reader may undo it once the locks expire.'),
        ],
      };
    case 'async':
      return {
        checkedKeys: names,
        head: t('All keys decide together.'),
        text: t('All locked: committed. One lock missing: undone.'),
        why: t('It waited until the locks expired, then looked at every one.'),
        commitPoint: [
          t('Async: when the last lock is stored'),
          t(
            'Each lock carries the earliest timestamp it may commit at, and the latest of them is used. PD’s timestamp is only the lower limit.',
          ),
        ],
      };
    case '1pc':
      return {
        checkedKeys: [],
        head: t('There is nothing to decide.'),
        text: t('No lock is ever left behind.'),
        why: t('It met no lock.'),
        commitPoint: [
          t('One-phase: when the entry is stored'),
          t('A single log entry writes both keys.'),
        ],
      };
  }
}

/** Returns `c2 read both in 540 ms.` and what the reader found, or null if the client did not die. */
export function readerWords({ reader }: ProtocolRun): { head: string; found: string } | null {
  if (reader === null) return null;
  const found = listed(reader.pairs.map(([key, value]) => `${shown(key)} = ${shown(value)}`));
  return {
    head: t('c2 read both in {time}.', { time: duration(reader.took) }),
    found: t('It found {found}.', { found }),
  };
}
