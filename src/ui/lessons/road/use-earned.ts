// The marks of this browser, which follow changes in other tabs.

import { useRuleWork } from '../../player/rule-work.ts';
import { useProgress } from '../learn/progress.ts';
import type { Earned } from './marks.ts';

export const useEarned = (): Earned => ({ progress: useProgress(), rules: useRuleWork() });
