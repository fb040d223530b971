// The marks of this browser, which follow changes in other tabs.

import { useRuleWork } from '../../state/library/rule-work.ts';
import { useProgress } from '../../state/library/progress.ts';
import type { Earned } from './marks.ts';

export const useEarned = (): Earned => ({ progress: useProgress(), rules: useRuleWork() });
