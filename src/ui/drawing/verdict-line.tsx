// Renders the verdict below a picture: one computed sentence that summarizes the current state.

import type { FigureVerdict } from '../../projections/pictures/figures/kit/figure.ts';

/** The line keeps its height while empty, so that the diagram does not jump when the sentence appears. */
export function VerdictLine({ verdict }: { readonly verdict: FigureVerdict | null }) {
  const strong = verdict?.parts.filter(({ tone }) => tone === 'strong') ?? [];
  return (
    <p className="picture-verdict">
      <span>
        {verdict?.parts.map((part, i) => (
          <span key={i} data-tone={verdict.hues[strong.indexOf(part)]}>
            {part.text}
          </span>
        ))}
      </span>
    </p>
  );
}
