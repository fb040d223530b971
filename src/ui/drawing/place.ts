// Converts a length in drawing units to CSS. The units scale with the font size.

// Untranslated: it is CSS.
export const px = (value: number): string => `calc(${value} * var(--px))`;
