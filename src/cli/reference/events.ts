// Generates the manual's journal event reference, from the events' type declarations and doc comments.

import { groups } from 'd3';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import {
  findDeclaration,
  sourceTextOf,
  variantsOf,
  type DeclaredField,
  type DeclaredType,
  type UnionVariant,
} from './declarations.ts';
import { blocks, code, codes, type ManualParts } from './markup.ts';

/** Descriptions of type aliases whose meaning is more specific than the underlying number or string. */
const ALIASES: Readonly<Record<string, string>> = {
  Micros: 'microseconds',
  Bytes: 'bytes',
  NodeId: 'node name',
  StoreId: 'store number',
  RegionId: 'Region number',
  PeerId: 'peer id',
  PlainTs: 'timestamp',
  CommitStep: COMMIT_STEPS.map(code).join(' or '),
  C: 'a command, as in a recording',
};

/** For a union with more variants than this, only the first few are listed. */
const TYPES_SHOWN = 8;

/** A field shared by at least this many events is described only once, at the top of the page. */
const COMMON_FROM = 6;

export function eventParts(): ManualParts {
  const events = variantsOf(findDeclaration('src/sim/event.ts', 'EventOf'));
  const common = commonLines(events.flatMap(({ fields }) => fields));
  const chapters = groups(events, (event) => tagOf(event).replace(/\/.*/, ''));
  const all = chapters.flatMap(([chapter, members]) => [
    `## ${chapter}`,
    ...members.map((event) => section(event, common)),
  ]);
  return { 'common fields': common.join('\n'), events: blocks(...all) };
}

/** Lists the fields that many events share. If a field name has several types, only the most frequent is listed. */
function commonLines(fields: readonly DeclaredField[]): string[] {
  const names = [...new Set(fields.map(({ name }) => name))].toSorted();
  return names.flatMap((name) => {
    const lines = fields.filter((field) => field.name === name).map(fieldLine);
    const uses = (line: string) => lines.filter((each) => each === line).length;
    const [usual = ''] = lines.toSorted((a, b) => uses(b) - uses(a));
    return uses(usual) >= COMMON_FROM ? [usual] : [];
  });
}

/** Returns the value of a variant's tag field, if it is a single literal. */
export function tagOf({ fields }: UnionVariant, tag = 'type'): string {
  const type = fields.find(({ name }) => name === tag)?.type;
  return type?.node.type === 'TSLiteralType'
    ? sourceTextOf(type.node, type.source).slice(1, -1)
    : '';
}

function section(event: UnionVariant, common: readonly string[]): string {
  if (event.comment === '')
    throw new Error(`Write a /** comment */ above the declaration of ${tagOf(event)}.`);
  const fields = event.fields.filter(({ name }) => name !== 'type');
  const shared = fields.filter((field) => common.includes(fieldLine(field)));
  const lines = fields.filter((field) => !shared.includes(field)).map(fieldLine);
  if (shared.length > 0) lines.unshift(`- ${codes(shared.map(({ name }) => name))}`);
  return blocks(`### ${tagOf(event)}`, linked(event.comment), lines.join('\n'));
}

const fieldLine = ({ name, optional, type, comment }: DeclaredField): string =>
  `- ${code(name)}: ${describe(type)}${optional ? ', optional' : ''}${comment && `. ${linked(comment)}`}`;

/** Turns a citation of a manual section, written in parentheses, into a Markdown link. */
const linked = (comment: string): string => comment.replace(/\([\w-]+\.md#[\w-]+\)/g, '[More]$&');

function describe(type: DeclaredType): string {
  const { node, source } = type;
  const inner = (each: DeclaredType['node']) => describe({ node: each, source });
  if (node.type === 'TSTypeOperator' || node.type === 'TSParenthesizedType')
    return inner(node.typeAnnotation);
  if (node.type === 'TSArrayType') return `list of ${inner(node.elementType)}`;
  if (node.type === 'TSLiteralType') return code(sourceTextOf(node, source).replaceAll("'", ''));
  if (node.type === 'TSTypeReference') {
    const name = sourceTextOf(node.typeName, source);
    const [all, excluded] = node.typeArguments?.params ?? [];
    if (name === 'Exclude' && all && excluded) {
      const omitted = inner(excluded).split(' or ');
      const members = inner(all).split(' or ');
      return members.filter((each) => !omitted.includes(each)).join(' or ');
    }
    // For other generic types, such as `Readonly<T>`, describe the type argument instead.
    if (all) return inner(all);
    const target = findDeclaration(source.path, name);
    return ALIASES[name] ?? (target === null ? code(sourceTextOf(node, source)) : describe(target));
  }
  if (
    node.type === 'TSUnionType' &&
    node.types.some((each) => variantsOf({ node: each, source }).length === 0)
  )
    return node.types.map(inner).join(' or ');
  const variants = variantsOf(type);
  return variants.length === 0 ? sourceTextOf(node, source) : describeObject(variants);
}

function describeObject(variants: readonly UnionVariant[]): string {
  for (const tag of ['type', 'kind', 'status']) {
    const tags = [...new Set(variants.map((each) => tagOf(each, tag)))].filter(Boolean);
    if (tags.length < 2) continue;
    const complete = variants.every((each) => tagOf(each, tag) !== '');
    const more = tags.length > TYPES_SHOWN || !complete ? ', …' : '';
    return `object by ${code(tag)} (${codes(tags.slice(0, TYPES_SHOWN))}${more})`;
  }
  const names = new Set(variants.flatMap(({ fields }) => fields.map(({ name }) => name)));
  return code(`{ ${[...names].join(', ')} }`);
}
