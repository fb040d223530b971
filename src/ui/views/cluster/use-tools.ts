// Provides the cluster picture's tools, which load after the first screen. They are null until then, and in an embed.

import { deferredModule } from '../../components/deferred.ts';
import { isEmbedScreen } from '../../navigation/opening-query.ts';
import type * as Tools from './picture-tools.ts';

const useToolModule = deferredModule(() => import('./picture-tools.ts'));

export const useTools = (): typeof Tools | null => useToolModule().code;

export const toolsNow = (): typeof Tools | null => useToolModule.getState().code;

/** Runs `action` now, or once the tools have loaded, so that an early click is not lost. */
export function withTools(action: (tools: typeof Tools) => void): void {
  const tools = toolsNow();
  if (tools !== null) action(tools);
  else if (!isEmbedScreen()) void import('./picture-tools.ts').then(action);
}
