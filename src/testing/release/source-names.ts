// Finds the public names that exist only in the source text: exported types, their members, URL parameters and message kinds.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { ESTree } from 'vite';
import { must } from '../../base/assert.ts';
import {
  findDeclaration,
  sourceOf,
  sourceTextOf,
  type DeclaredType,
} from '../../cli/reference/declarations.ts';
import { filesUnder } from '../../scripts/listing.mjs';

/** Returns the text of each non-test TypeScript file in a folder. */
export const sourcesUnder = (folder: string): string[] =>
  filesUnder(folder)
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !path.startsWith('testing/'))
    .map((path) => readFileSync(`${folder}/${path}`, 'utf8'));

/** Matches the exported types whose members user code calls or sets. The other types describe data that Loom returns. */
const CALLED = /(?:Lab|Client|Transaction|Snapshot|Clusters|Calls|Demo|Options)$/;

export function packageNames(): string[] {
  const { name, exports } = JSON.parse(readFileSync('package.json', 'utf8'));
  return Object.entries<{ default?: string }>(exports).flatMap(([entry, { default: built }]) =>
    built === undefined
      ? []
      : exportsOf(posix.join(name, entry), `src/package/${posix.basename(built, '.mjs')}.ts`),
  );
}

function exportsOf(entry: string, path: string): string[] {
  const exported = sourceOf(path).parsed.module.staticExports.flatMap(({ entries }) => entries);
  return exported.flatMap(({ exportName: { name }, moduleRequest }) => {
    if (name === null)
      return exportsOf(entry, posix.join(posix.dirname(path), moduleRequest?.value ?? ''));
    const members = CALLED.test(name) ? membersOf(findDeclaration(path, name)) : [];
    return [`export ${entry} ${name}`, ...members.map((member) => `member ${name}.${member}`)];
  });
}

/** Lists a type's members, including inherited ones and those of inline object types, as in `clusters.freshStart`. */
function membersOf(type: DeclaredType | null): string[] {
  if (type === null) return [];
  const { node, source } = type;
  const named = (name: ESTree.Span): string[] =>
    membersOf(findDeclaration(source.path, sourceTextOf(name, source)));
  const own = (member: ESTree.TSSignature | ESTree.ClassElement): string[] => {
    if (!('key' in member) || member.key.type !== 'Identifier') return [];
    const { name } = member.key;
    const inner = 'typeAnnotation' in member ? member.typeAnnotation?.typeAnnotation : undefined;
    const nested =
      inner && inner.type !== 'TSTypeReference' ? membersOf({ node: inner, source }) : [];
    return name === 'constructor' ? [] : [name, ...nested.map((each) => `${name}.${each}`)];
  };
  if (node.type === 'TSTypeReference') return named(node.typeName);
  if (node.type === 'TSTypeLiteral') return node.members.flatMap(own);
  if (node.type === 'ClassDeclaration') return node.body.body.flatMap(own);
  if (node.type === 'TSInterfaceDeclaration')
    return [
      ...node.body.body.flatMap(own),
      ...node.extends.flatMap(({ expression }) => named(expression)),
    ];
  return node.type === 'TSIntersectionType' || node.type === 'TSUnionType'
    ? node.types.flatMap((each) => membersOf({ node: each, source }))
    : [];
}

/** Matches the calls that read a URL parameter: `URLSearchParams` methods, and their wrappers in address.ts and session.ts. */
const READ =
  /(?<=\b(?:get|getAll|has|integerParam|clampedParam|ordinal|number|isOn)\(')[a-z-]+(?=')/g;

/** The script in index.html runs before any module, and finds its parameters with regular expressions. */
const READ_EARLY = /(?<=\[\?&\])[a-z-]+/g;

export const parametersRead = (): string[] => [
  ...['src/ui', 'src/browser']
    .flatMap(sourcesUnder)
    .filter((text) => text.includes('URLSearchParams'))
    .flatMap((text) => text.match(READ) ?? []),
  ...(readFileSync('src/index.html', 'utf8').match(READ_EARLY) ?? []),
];

/** Lists the message kinds that a lesson can highlight. They exist only as a type, so they are read from the source. */
export function messageHighlights(): string[] {
  const { node, source } = must(
    findDeclaration('src/projections/state/messages.ts', 'MessageKind'),
    'the kinds of message',
  );
  return (sourceTextOf(node, source).match(/(?<=')[a-z-]+(?=')/g) ?? []).map(
    (kind) => `message:${kind}`,
  );
}
