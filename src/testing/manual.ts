// Reads the code blocks of the manual, for the tests that run them.

import { readFileSync } from 'node:fs';

export interface Example {
  readonly language: string;
  /** The `name=value` pairs after the language. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly code: string;
  /** The line of the opening fence, counted from 1. */
  readonly line: number;
}

/** The code blocks of a page of the manual, such as `demos.md`, in order. */
export function examplesOf(page: string): Example[] {
  const text = readFileSync(new URL(`../manual/${page}`, import.meta.url), 'utf8');
  return [...text.matchAll(/^( *)(```+|~~~+)(.*)\n([^]*?)^\1\2$/gm)].map((found) => {
    const [, indent = '', , info = '', code = ''] = found;
    const [language = '', ...pairs] = info.trim().split(/\s+/);
    return {
      language,
      attributes: Object.fromEntries(pairs.map((pair) => pair.split('='))),
      code: code.replace(new RegExp(`^${indent}`, 'gm'), ''),
      line: text.slice(0, found.index).split('\n').length,
    };
  });
}
