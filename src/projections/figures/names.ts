// The names of the figures. They stand apart from the figures, so that the first screen can know them without loading any.

export const FIGURE_NAMES = [
  'logs',
  'election',
  'majority',
  'timestamps',
  'race',
  'merge',
] as const;

export type FigureName = (typeof FIGURE_NAMES)[number];

export const isFigure = (name: unknown): name is FigureName =>
  FIGURE_NAMES.includes(name as FigureName);
