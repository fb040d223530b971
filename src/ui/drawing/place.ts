// Lengths of a drawing in CSS. Its units grow with the type.

// Untranslated: it is CSS.
export const px = (value: number): string => `calc(${value} * var(--px))`;
