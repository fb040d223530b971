// Renders the boxes of a view's text-only form, for printed handouts.

import { t } from '../../language/translate.ts';

/** A box shows at most this many lines, followed by a count of the rest. */
export const LINES_MAX = 12;

export function TextLines({ lines }: { lines: readonly string[] }) {
  const more = lines.length - LINES_MAX;
  const shown = lines.slice(0, LINES_MAX);
  if (more > 0) shown.push(t('and {more} more', { more }));
  return shown.map((line, i) => <span key={i}>{line}</span>);
}

export type TextBox = readonly [head: string, beside: string, lines: readonly string[]];

export function TextBoxes({ boxes }: { boxes: readonly TextBox[] }) {
  return (
    <ul className="paper-picture">
      {boxes.map(([head, beside, lines]) => (
        <li key={head}>
          <strong>{head}</strong> {beside}
          <TextLines lines={lines} />
        </li>
      ))}
    </ul>
  );
}
