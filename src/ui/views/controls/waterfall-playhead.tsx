// The line that marks the past moment being shown on a waterfall. It moves without re-rendering the rows.

import { scaleOf, type Domain } from '../../drawing/waterfall-layout.ts';
import { usePastView } from '../../state/cluster/live.ts';

export function WaterfallPlayhead({ domain }: { readonly domain: Domain }) {
  const at = usePastView()?.at;
  if (at === undefined || at < domain[0] || at > domain[1]) return null;
  return <b style={{ left: `${100 * scaleOf(domain)(at)}%` }} />;
}
