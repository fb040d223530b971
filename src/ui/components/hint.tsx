// Adds a tooltip to a control. The tooltip library is deferred, so that the first screen does not wait for it.

import { deferred } from './deferred.ts';

export const Hint = deferred(() => import('./tooltip.tsx'), 'WithTooltip');
