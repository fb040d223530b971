// Adds a tooltip to a control. The tooltip library is deferred, so that the first screen does not wait for it.

import { soon } from './soon.ts';

export const Hint = soon(() => import('./tooltip.tsx'), 'WithTooltip');
