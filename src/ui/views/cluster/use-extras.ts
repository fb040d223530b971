// The parts of the picture that arrive right after the first screen. They are null until then.

import { soonModule } from '../../components/soon.ts';
import { isEmbedScreen } from '../../navigation/opening-query.ts';
import type * as Extras from './extras.ts';
import type * as Tools from './picture-tools.ts';

const useModule = soonModule(() => import('./extras.ts'));

export const useExtras = (): typeof Extras | null => useModule().code;

export const extrasNow = (): typeof Extras | null => useModule.getState().code;

/** An embed has these from the start, and loads none of the other parts that come soon. */
export const setExtras = (code: typeof Extras): void => useModule.setState({ code });

const useToolModule = soonModule(() => import('./picture-tools.ts'));

export const useTools = (): typeof Tools | null => useToolModule().code;

export const toolsNow = (): typeof Tools | null => useToolModule.getState().code;

/** Runs `action` at once, or when the tools arrive, so that an early click is not lost. An embed has no tools. */
export function withTools(action: (tools: typeof Tools) => void): void {
  const tools = toolsNow();
  if (tools !== null) action(tools);
  else if (!isEmbedScreen()) void import('./picture-tools.ts').then(action);
}
