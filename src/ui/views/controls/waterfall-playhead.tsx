// A waterfall's line at the past moment that is on the screen. It moves without drawing the rows again.

import { scaleOf, type Domain } from '../../drawing/waterfall-layout.ts';
import { useLooking } from '../../state/cluster/live.ts';

export function WaterfallPlayhead({ domain }: { readonly domain: Domain }) {
  const at = useLooking()?.at;
  if (at === undefined || at < domain[0] || at > domain[1]) return null;
  return <b style={{ left: `${100 * scaleOf(domain)(at)}%` }} />;
}
