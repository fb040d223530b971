// The verdict below a picture: one computed sentence about what is true now.

import type { FigureVerdict } from '../../projections/pictures/figures/kit/figure.ts';

/** The line keeps its height even without a verdict, so that the picture does not jump when a question is answered. */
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
