// The answer keys for every revision of the built-in lessons, so that old submissions can still be graded. Append rows,
// but never change or remove one. answer-keys.slow.test.ts reports which rows to add.

import type { AnswerKey } from '../grading/lesson-revision.ts';

/** Maps each question's step id to its option ids, separated by spaces, with the correct one first. */
export type AnswerKeyRow = readonly [lesson: string, questions: Readonly<Record<string, string>>];

// Untranslated: these are ids.
export const KEY_ROWS: readonly AnswerKeyRow[] = [
  // The answer keys of release d10de5c5. Submissions from that release do not record a lesson revision.
  ['away-for-long', { returns: 'snapshot entries' }],
  ['case-lost-write', { who: 'disk vote majority' }],
  ['case-wrong-total', { who: 'stale locks primary' }],
  ['client-map', { cached: 'store pd', rejected: 'store pd nobody' }],
  ['disruptive', { healed: 'steps-down stays', voting: 'no yes' }],
  ['elect', { silence: 's1 s2 s3', leads: 'one two' }],
  ['figure-8', { erased: 'yes no' }],
  ['first-program', { begins: 'pd leader', refused: 'refuses forwards' }],
  ['first-split', { 'all-cut': 'none half' }],
  ['follower-read', { asks: 'asks answers rejects', waits: 'waits forwards answers' }],
  ['hot-region', { cooler: 'same less' }],
  ['lease', { cut: 'yes no', silent: 'no yes' }],
  ['lose-pd-leader', { kill: 'txn both nobody', planned: 'at-once waits' }],
  ['lose-the-leader', { elected: 'yes no', read: 'yes no' }],
  ['merge', { freeze: 'rejects takes forwards' }],
  ['new-leader-read', { waits: 'later old new' }],
  ['one-map', { border: 'after before both', seek: 'gus nothing eve' }],
  ['partition', { 'two-leaders': 'elects waits', 'goes-on': 'three two neither' }],
  ['power-cut', { kept: 'ann both none' }],
  ['range-or-hash', { scan: 'all one three', sales: 'one all' }],
  ['removed', { asks: 'told votes' }],
  ['split-under-a-write', { refused: 'no yes' }],
  ['split-vote', { 'no-winner': 'nobody all s3', elected: 'chance never' }],
  ['store-dies', { silent: 'nothing copies' }],
  ['store-joins', { filled: 'leader pd' }],
  ['story-letter', { cause: 'order timer forgot' }],
  ['story-oracle', { cause: 'old replica leaders' }],
  ['story-reader', { cause: 'dated lock snapshot' }],
  ['story-region', { cause: 'lease late lost' }],
  ['story-survivors', { cause: 'members data log' }],
  ['story-transfer', { cause: 'writer reader split' }],
  ['story-voter', { cause: 'ghost learner none' }],
  ['story-witness', { cause: 'early expired twice' }],
  ['three-zones', { nearest: 'near far' }],
  ['two-of-three-lost', { 'steps-down': 'no yes' }],
  ['two-stores', { 'one-dies': 'no yes' }],
  ['txn-async', { counts: 'finished undone' }],
  [
    'txn-async-recovery',
    {
      checks: 'checks undoes commits',
      timestamp: 'largest primary fresh',
      undone: 'undone commits waits',
    },
  ],
  ['txn-client-dies', { undone: 'undone finished stuck', finished: 'finished undone' }],
  ['txn-deadlock', { circle: 'b-fails both-wait a-fails' }],
  ['txn-reader', { reads: 'old new waits', 'still-old': 'old new' }],
  ['txn-same-key', { second: 'refused lost' }],
  ['txn-skew', { nobody: 'nobody one', remedy: 'one nobody' }],
  ['txn-split', { arrives: 'again fails' }],
  ['txn-timestamps', { reads: 'old new', later: 'new old' }],
  ['txn-two-keys', { locked: 'locks writes', 'commit-point': 'ann both', total: 'right wrong' }],
  ['txn-unknown', { silence: 'undetermined ok failed' }],
  ['versions-seek', { read: '70 25 nothing', collect: 'two three four' }],
  ['who-can-win', { enough: 'yes no', elected: 's2 s3 neither', 'caught-up': 'gets-it stays' }],
  ['write-done', { answered: 'two one three', safe: 'no yes' }],
  // Submissions for the rows below do record the lesson revision.
  ['elect', { 'runs-out': 'not-yet at-once', leads: 'one two' }],
  ['figure-8', { 'on-most': 'unsafe safe' }],
  ['four-stores', { half: 'no yes', overlap: 'no yes' }],
  ['merge-fails', { owner: 'neither target new', majority: 'no yes' }],
  ['power-cut', { dark: 'ann both none' }],
  ['txn-lock-first', { checks: 'committing reading never', locks: 'new old error' }],
  ['read-nearby', { follower: 'same instant half', 'held-back': 'leader nearby nobody' }],
  ['txn-client-dies', { undone: 'undone finished stuck', late: 'refused half both' }],
  ['versions-seek', { snapshot: 'old new error', seek: '70 40 nothing' }],
  ['txn-timestamps', { reads: 'old new', later: 'new old', collect: 'two three four' }],
];

/** Returns a lesson's answer keys, oldest first. Empty if the lesson is not built in or has no questions. */
export const answerKeysOf = (lesson: string): AnswerKey[] =>
  KEY_ROWS.filter(([id]) => id === lesson).map(([, questions]) =>
    Object.entries(questions).map(([id, optionIds]) => {
      const options = optionIds.split(' ');
      return { id, options, right: options[0] ?? '' };
    }),
  );
