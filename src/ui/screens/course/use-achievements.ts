// The course progress stored in this browser, kept in sync with other tabs.

import { useLatestBookmark } from '../../state/library/bookmarks.ts';
import { useRuleWork } from '../../state/library/rule-work.ts';
import { useProgress } from '../../state/library/progress.ts';
import { migrateAnsweredLessons } from './earlier-progress.ts';
import type { Achievements } from './item-progress.ts';

export const useAchievements = (): Achievements => ({
  progress: migrateAnsweredLessons(useProgress()),
  rules: useRuleWork(),
  left: useLatestBookmark(),
});
