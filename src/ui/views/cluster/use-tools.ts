// The picture's tools, which arrive right after the first screen. They are null until then, and always in an embed.

import { soonModule } from '../../components/soon.ts';
import { isEmbedScreen } from '../../navigation/opening-query.ts';
import type * as Tools from './picture-tools.ts';

const useToolModule = soonModule(() => import('./picture-tools.ts'));

export const useTools = (): typeof Tools | null => useToolModule().code;

export const toolsNow = (): typeof Tools | null => useToolModule.getState().code;

/** Runs `action` at once, or when the tools arrive, so that an early click is not lost. */
export function withTools(action: (tools: typeof Tools) => void): void {
  const tools = toolsNow();
  if (tools !== null) action(tools);
  else if (!isEmbedScreen()) void import('./picture-tools.ts').then(action);
}
