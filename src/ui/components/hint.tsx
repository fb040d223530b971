// Gives a control its tooltip, whose library the first screen does not wait for.

import { soon } from './soon.ts';

export const Hint = soon(() => import('./tooltip.tsx'), 'WithTooltip');
