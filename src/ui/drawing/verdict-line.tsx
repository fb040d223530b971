// The verdict below a picture: one computed sentence about what is true now.

import type { FigureVerdict } from '../../projections/pictures/figures/kit/figure.ts';

/**
 * Renders the summary sentence below a picture. The line keeps its height while the sentence is hidden, so that the
 * picture does not jump when the sentence appears.
 */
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
