// Tests the table that recognizes the engine's English sentences in the journal, so that they can be translated.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { setLanguage } from '../../../language/translate.ts';
import {
  JOURNAL_SENTENCES,
  journalWords,
  readJournalSentence,
  templateOf,
  type JournalKind,
} from './journal-sentences.ts';
import { PD_COMMANDS } from './pd-commands.ts';
import { PD_REASONS } from './pd-reasons.ts';
import { STORE_REASONS } from './store-reasons.ts';

const PINNED = readFileSync(
  new URL('../../../tikv/testdata/journal-sentences.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split(/\r?\n/)
  .map((line) => JSON.parse(line) as string);

/** Engine strings that need no translation entry, grouped by reason. */
const WITHOUT_ENTRY: Readonly<Record<string, readonly string[]>> = {
  'It is a part of a sentence that has an entry.': [
    ' and ',
    ' or ',
    '1 other store would be',
    '{} other stores would be',
    ', or: config set max-replicas {}',
    '{} has not changed the members{}',
    ', and S{} does not answer it',
  ],
  'The same entry with a hole for the whole name of the store covers it.': [
    'PD knows no store S{}.',
    'S{} has no replica of the Region',
    'S{} is the leader and cannot be demoted',
  ],
  'It names a stream of random numbers.': ['{}#{} load'],
  'It is thrown for a damaged MVCC record, which is a bug in Loom.': [
    'damaged record in {} at {}, offset {}: {}',
    'ends before {}',
    'ends inside {}',
    '{} is above 2^53',
    '{} has a negative length',
    'not a transactional key',
    'no timestamp',
    'the length of the short value',
    'the short value',
    'last change',
    'versions to the last change',
    'the type',
    'no type of a lock',
    'the primary',
    'a field',
    'a secondary',
    'a rollback_ts',
    'no field of a lock',
    '{} without end',
    'no value',
    'no type of a write',
    'no field of a write',
  ],
  'Raft throws it when its caller breaks its contract, which is a bug in Loom.': [
    'a normal entry',
    'change type {}',
    'a number that does not end',
    'bytes beyond the end',
    'field kind {}',
    'a simple change in a joint configuration',
    'more than one voter changed without a joint configuration',
    'the configuration is already joint',
    'without voters there is nothing to join',
    'the configuration is not joint',
    'removed all voters',
    'commit {} is beyond the last entry {}',
    'applied {} is outside [{}, {}]',
    'slice [{}, {}) is beyond the log',
    'entry {} is committed where {} is due',
  ],
};

/** Sample sentences as the engine builds them. For kinds not listed here, each placeholder is filled with 7. */
const EXAMPLES: Partial<Record<JournalKind, readonly string[]>> = {
  'too-few-stores': [
    'S1 cannot be removed: 0 other stores would be left, and every Region needs 3. Add a store first',
    'S1 cannot be removed: 1 other store would be left, and every Region needs 3. Add a store first, or: config set max-replicas 1',
    'S1 cannot be removed: 2 other stores would be left, and every Region needs 3. Add a store first, or: config set max-replicas 2',
  ],
  'no-majority-left': [
    'S2 does not answer, so only 1 of 2 voters would be left to agree: no majority (rule a/b)',
    'S2 and S3 and S4 do not answer, so only 1 of 4 voters would be left to agree: no majority (rule a/b)',
  ],
  'not-neighbors': [
    'Region 1 can merge only into a Region next to it. It has no neighbor.',
    'Region 1 can merge only into a Region next to it. Choose Region 2 or Region 3.',
  ],
  'operator-stuck': [
    'it made no progress for 30 s: S2 has not taken over the leadership',
    'it made no progress for 30 s: S1 has not changed the members, and S2 does not answer it',
  ],
  'choose-neighbor': ['Choose Region 2.'],
  'already-leads': ['S1 is already the leader of Region 1.'],
  'no-such-store-among': ['PD knows no store S9. It knows S1, S2, S3.'],
  'no-replica-there': ['Region 1 has no replica on S4. It has them on S1, S2.'],
  'key-elsewhere': ['Region 1 does not hold a b: region key a b says which one does.'],
  'written-rule': ['`term > 1` is `2 > 1` here'],
};

const AT_REGION_LIMIT =
  'Region 7 cannot split, because a cluster can have at most 7 Regions. Merge Regions to make room, or raise the Region size so that fewer are needed.';

/** Sentences that the UI rewords, because the engine's own wording would mislead the reader or lacks a remedy. */
const REWORDED: Partial<Record<JournalKind, string>> = {
  'deadline-exceeded': 'the request waited too long to be answered in time',
  'expired-at-latch': 'the request waited too long for a key’s latch',
  'no-room-to-split': AT_REGION_LIMIT,
  'region-limit': AT_REGION_LIMIT,
  'nothing-to-split': 'PD knows no Region for the key yet.',
};

const KINDS = Object.keys(JOURNAL_SENTENCES) as JournalKind[];
const examplesOf = (kind: JournalKind): readonly string[] =>
  EXAMPLES[kind] ?? [templateOf(kind).replaceAll('{}', '7')];

test('every pinned sentence has an entry, or a reason for needing none', () => {
  const entries = KINDS.map(templateOf);
  const excused = Object.values(WITHOUT_ENTRY).flat();
  expect(PINNED.filter((text) => !entries.includes(text) && !excused.includes(text))).toEqual([]);
  expect(excused.filter((text) => !PINNED.includes(text))).toEqual([]);
  // These two kinds are the exception, because the engine builds both from one template whose last placeholder may be
  // empty.
  expect(KINDS.filter((kind) => !PINNED.includes(templateOf(kind)))).toEqual([
    'change-pending',
    'change-unanswered',
  ]);
});

test('no two parts of the table have the same kind', () => {
  expect([PD_COMMANDS, PD_REASONS, STORE_REASONS].flatMap(Object.keys)).toEqual(KINDS);
});

test('each sentence is read as its own kind, and its English is unchanged', () => {
  for (const kind of KINDS)
    for (const sentence of examplesOf(kind))
      expect([readJournalSentence(sentence)?.kind, journalWords(sentence)]).toEqual([
        kind,
        REWORDED[kind] ?? sentence,
      ]);
});

test('a nested sentence is translated too', () => {
  setLanguage({ locale: 'en-US', translate: (message) => `[${message}]` });
  expect(journalWords('it made no progress for 30 s: S2 is short of disk space')).toBe(
    '[it made no progress for 30 s: [S2 is short of disk space]]',
  );
});

test('an unknown sentence stays as it is', () => {
  expect(readJournalSentence('the old store leads')).toBeNull();
  expect(journalWords('the old store leads')).toBe('the old store leads');
});
