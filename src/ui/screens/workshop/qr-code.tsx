// Draws a QR code. Scanners expect dark on light and a margin of four modules, so the colors ignore the theme.

import { encodeQR } from 'qr';
import { useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';

export function QrCode({ text }: { readonly text: string }): ReactNode {
  // Use low error correction. A projected code cannot be damaged, and the larger modules are easier to scan.
  const rows = useMemo(() => encodeQR(text, 'raw', { ecc: 'low', border: 4 }), [text]);
  const squares = rows.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return (
    <svg
      role="img"
      aria-label={t('QR code for the assignment')}
      viewBox={`0 0 ${rows.length} ${rows.length}`}
      shapeRendering="crispEdges"
    >
      <rect width={rows.length} height={rows.length} fill="#ffffff" />
      <path d={squares.join('')} fill="#000000" />
    </svg>
  );
}
