// Lists the true stories (lessons based on real bugs), in the order in which a teacher would show them.

import { changedPast } from './changed-past.ts';
import { failedTransfer } from './failed-transfer.ts';
import { forgottenPromise } from './forgotten-promise.ts';
import { lateLetter } from './late-letter.ts';
import { oracle } from './oracle.ts';
import { returningVoter } from './returning-voter.ts';
import { vanishedRegion } from './vanished-region.ts';
import type { TrueStory } from './true-story.ts';
import { twoLists } from './two-lists.ts';

export const STORIES: readonly TrueStory[] = [
  forgottenPromise,
  lateLetter,
  failedTransfer,
  changedPast,
  returningVoter,
  vanishedRegion,
  oracle,
  twoLists,
];
