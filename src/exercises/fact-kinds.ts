// Shorthands for declaring the facts (named rule inputs) of the built-in exercises.

import type { Fact } from './exercise.ts';

export const upTo = (last: number): number[] => Array.from({ length: last }, (_, i) => i + 1);

export const countFact = (name: string, about: string, values: readonly number[]): Fact => ({
  name,
  about,
  values,
  type: 'number',
});

export const countOrNullFact = (name: string, about: string, values: readonly number[]): Fact => ({
  name,
  about,
  values: [null, ...values],
  // Untranslated: this is the name of a type.
  type: 'number or null',
});

export const flagFact = (name: string, about: string): Fact => ({
  name,
  about,
  values: [false, true],
  type: 'boolean',
});
