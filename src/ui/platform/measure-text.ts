// Asks the browser how wide it draws a character, because that depends on the fonts of the reader's system.

import type { Measurer } from '../../language/text-width.ts';

/** At this size, pixels are hundredths of an em. */
const SIZE = 100;

/** It measures with the fonts of the page's present language. */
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
