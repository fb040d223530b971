// Draws the labels that have found a place.

import { Label, Thing } from '../kit/sheet.tsx';
import { LEADING, type Note } from './notes-layout.ts';

export function Notes({ notes }: { notes: readonly Note[] }) {
  return notes.map(({ key, box, lines, size, hue, isBold, refs = [] }) => {
    const drawn = lines.map((line, i) => (
      <Label
        key={i}
        x={box.x}
        y={box.y + (i + 0.5) * size * LEADING}
        size={size}
        weight={isBold !== true || i > 0 ? 400 : size > 16 ? 700 : 600}
        hue={hue ?? 'ink'}
        ink={hue === undefined ? 'muted' : 'hue'}
      >
        {line}
      </Label>
    ));
    return <g key={key}>{refs.length === 0 ? drawn : <Thing refs={refs}>{drawn}</Thing>}</g>;
  });
}
