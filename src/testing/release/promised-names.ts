// Decides which of Loom's names a release promises, and finds the promises that today's code breaks.
//
// A stored name can be in somebody's file, link or browser, so it is permanent. A program's name is promised only if the
// manual shows it, and a release note can retire it. Every other name is free to change.

import { readFileSync } from 'node:fs';

export interface PromisedNames {
  readonly stored: readonly string[];
  readonly program: readonly string[];
}

/** The names that only programs use. The URL parameters among them choose how a page runs, not what a link shows. */
const PROGRAM_NAME = /^(?:export|member|loom|view) |^url (?:edition|host|still|storage)$/;

/** Divides names into the two kinds, and drops the programs' names that no page of `manual` shows. */
export function promisedAmong(names: readonly string[], manual: readonly string[]): PromisedNames {
  const pages = manual.map(wordsInCode);
  const isShown = (name: string): boolean =>
    pages.some((words) => spellingOf(name).every((word) => words.has(word)));
  return {
    stored: names.filter((name) => !PROGRAM_NAME.test(name)),
    program: names.filter((name) => PROGRAM_NAME.test(name) && isShown(name)),
  };
}

const wordsInCode = (page: string): Set<string> =>
  new Set(
    page
      .match(/^```[^]*?^```|`[^`\n]+`/gm)
      ?.flatMap((code) => [...(code.match(/[\w-]+/g) ?? []), ...(code.match(/[\w-]+=/g) ?? [])]),
  );

/** Returns the words that a program writes to use a name. A type must be imported, but a member's type goes unnamed. */
function spellingOf(name: string): string[] {
  const [kind, ...words] = name.split(/[ .]/);
  if (kind === 'url') return [`${words.join('')}=`];
  if (/^export \S+ [A-Z]/.test(name)) return ['import', ...words.slice(1)];
  return kind === 'member' || kind === 'export' ? words.slice(1) : words;
}

/** Reads the pages that users read. The index lists those for contributors in a section of their own. */
export function usersManual(
  read = (page: string) => readFileSync(`src/manual/${page}`, 'utf8'),
): string[] {
  const index = read('README.md').replace(/^## Contribute[^]*?(?=^## )/m, '');
  const pages = index.match(/(?<=\]\()[\w-]+\.md/g) ?? [];
  return pages.filter((page) => page !== 'releases.md').map(read);
}

/** Lists the names that release notes retire, each with a comment such as `<!-- retires view ring -->` in its upgrade step. */
export const retiredNames = (notes = readFileSync('src/manual/releases.md', 'utf8')): string[] =>
  notes.match(/(?<=^ *- .*<!-- retires ).+?(?= -->)/gm) ?? [];

/** Returns a line of advice for each promised name that is gone. */
export function brokenPromises(
  promised: PromisedNames,
  found: readonly string[],
  retired: readonly string[],
): string[] {
  const gone = (names: readonly string[]): string[] =>
    names.filter((name) => !found.includes(name) && !isInRenamedType(name, found));
  return [
    ...gone(promised.stored).map((name) => `Restore “${name}”, because stored files use it.`),
    ...gone(promised.program)
      .filter((name) => !retired.includes(name))
      .map(
        (name) =>
          `Restore “${name}”, or retire it with an upgrade step in the release notes that ends in <!-- retires ${name} -->`,
      ),
  ];
}

/** A program that uses a member is not affected if only the member's type gets another name. */
function isInRenamedType(name: string, found: readonly string[]): boolean {
  const [, type, member] = /^(member \w+)(\..+)/.exec(name) ?? [];
  return (
    member !== undefined &&
    !found.some((each) => each.startsWith(`${type}.`)) &&
    found.some((each) => each.startsWith('member ') && each.endsWith(member))
  );
}
