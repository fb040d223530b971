// Measures character widths in the browser, because they depend on the fonts on the user's system.

import type { Measurer } from '../../language/text-width.ts';

/** At this font size, one pixel is a hundredth of an em. */
const SIZE = 100;

/** Measures with the fonts of the page's current language. */
export function browserMeasurer(): Measurer | null {
  const ctx = document.createElement('canvas').getContext('2d');
  if (ctx === null) return null;
  return (char, face) => {
    const fonts = getComputedStyle(document.documentElement).getPropertyValue(`--font-${face}`);
    if (fonts === '') return null;
    // Untranslated: this is CSS.
    ctx.font = `500 ${SIZE}px ${fonts}`;
    return ctx.measureText(char).width;
  };
}
