// The parts of the picture that arrive right after the first screen. They are null until then.

import { soonModule } from '../../components/soon.ts';
import type * as Extras from './extras.ts';

const useModule = soonModule(() => import('./extras.ts'));

export const useExtras = (): typeof Extras | null => useModule().code;

export const extrasNow = (): typeof Extras | null => useModule.getState().code;

/** Runs `action` at once, or when they arrive, so that an early click is not lost. */
export function withExtras(action: (extras: typeof Extras) => void): void {
  const extras = extrasNow();
  if (extras === null) void import('./extras.ts').then(action);
  else action(extras);
}
