// Reads type declarations and their comments from Loom's sources, following imports, to generate the manual's reference.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { posix, resolve } from 'node:path';
import type { ESTree, parseSync } from 'vite';

interface Source {
  readonly path: string;
  readonly text: string;
  readonly parsed: ReturnType<typeof parseSync>;
}

/** A type, and the source file in which the names that it mentions are resolved. */
export interface DeclaredType {
  readonly node: ESTree.TSType | ESTree.TSInterfaceDeclaration | ESTree.Class;
  readonly source: Source;
}

export interface DeclaredField {
  readonly name: string;
  readonly optional: boolean;
  readonly type: DeclaredType;
  readonly comment: string;
}

/** One member of a union of objects. */
export interface UnionVariant {
  readonly fields: readonly DeclaredField[];
  readonly comment: string;
}

const sources = new Map<string, Source>();

export function sourceOf(path: string): Source {
  const known = sources.get(path);
  if (known !== undefined) return known;
  // Load Vite from the checkout at run time, so that it is not bundled into the CLI.
  const vite = createRequire(resolve('package.json'))('vite') as { parseSync: typeof parseSync };
  const text = readFileSync(path, 'utf8');
  const source = { path, text, parsed: vite.parseSync(path, text) };
  sources.set(path, source);
  return source;
}

/** The type that a file declares, imports or re-exports under this name. Null for built-in types and parameters. */
export function findDeclaration(path: string, name: string): DeclaredType | null {
  const source = sourceOf(path);
  for (const statement of source.parsed.program.body) {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (node?.type === 'TSTypeAliasDeclaration' && node.id.name === name)
      return { node: node.typeAnnotation, source };
    if (node?.type === 'TSInterfaceDeclaration' && node.id.name === name) return { node, source };
    if (node?.type === 'ClassDeclaration' && node.id?.name === name) return { node, source };
    if (!('specifiers' in statement) || statement.source === null) continue;
    if (statement.specifiers.some(({ local }) => 'name' in local && local.name === name))
      return findDeclaration(posix.join(posix.dirname(path), statement.source.value), name);
  }
  return null;
}

export const sourceTextOf = (node: ESTree.Span, { text }: Source): string =>
  text.slice(node.start, node.end);

/** Returns the doc comment directly above the node, joined into one line. */
function commentOf(node: ESTree.Span, { text, parsed }: Source): string {
  const comment = parsed.comments.findLast(({ end }) => end <= node.start);
  if (comment?.type !== 'Block' || !/^[\s|(]*$/.test(text.slice(comment.end, node.start)))
    return '';
  return comment.value
    .replace(/^\s*\*/gm, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Expands unions and intersections into variants. A type that is not made of objects has none. */
export function variantsOf(type: DeclaredType | null): UnionVariant[] {
  if (type === null) return [];
  const { node, source } = type;
  const inner = (each: DeclaredType['node']) => variantsOf({ node: each, source });
  const named = (name: ESTree.Span) =>
    variantsOf(findDeclaration(source.path, sourceTextOf(name, source)));
  if (node.type === 'TSUnionType') return node.types.flatMap(inner);
  if (node.type === 'TSParenthesizedType') return inner(node.typeAnnotation);
  if (node.type === 'TSIntersectionType') return node.types.map(inner).reduce(combine);
  if (node.type === 'TSTypeReference') {
    const [target, keys] = node.typeArguments?.params ?? [];
    const utility = sourceTextOf(node.typeName, source);
    if (!target || !keys || !['Omit', 'Pick'].includes(utility)) return named(node.typeName);
    const isKept = ({ name }: DeclaredField) =>
      sourceTextOf(keys, source).includes(`'${name}'`) === (utility === 'Pick');
    return inner(target).map((each) => ({ ...each, fields: each.fields.filter(isKept) }));
  }
  if (node.type === 'TSTypeLiteral')
    return [{ fields: fieldsOf(node.members, source), comment: commentOf(node, source) }];
  if (node.type !== 'TSInterfaceDeclaration') return [];
  const ownVariants = [{ fields: fieldsOf(node.body.body, source), comment: '' }];
  return node.extends.map(({ expression }) => named(expression)).reduce(combine, ownVariants);
}

const combine = (left: UnionVariant[], right: UnionVariant[]): UnionVariant[] =>
  left.flatMap((a) =>
    right.map((b) => ({ fields: [...a.fields, ...b.fields], comment: a.comment || b.comment })),
  );

const fieldsOf = (members: readonly ESTree.TSSignature[], source: Source): DeclaredField[] =>
  members.flatMap((member) =>
    member.type === 'TSPropertySignature' && member.typeAnnotation
      ? {
          name: sourceTextOf(member.key, source),
          optional: member.optional,
          type: { node: member.typeAnnotation.typeAnnotation, source },
          comment: commentOf(member, source),
        }
      : [],
  );
