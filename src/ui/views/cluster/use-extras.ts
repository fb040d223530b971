// Provides the parts of the cluster picture that load right after the first screen. They are null until then.

import { deferredModule } from '../../components/deferred.ts';
import type * as Extras from './extras.ts';

const useModule = deferredModule(() => import('./extras.ts'));

export const useExtras = (): typeof Extras | null => useModule().code;

/** Supplies the module directly. An embed calls this at startup, because it skips the usual deferred loading. */
export const setExtras = (code: typeof Extras): void => useModule.setState({ code });
