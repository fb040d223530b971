// Extracts each rule's source text at build time, so that the code on the page always matches the code that runs.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';
import { root } from './project.mjs';

/**
 * @typedef {{ type: string, start: number, end: number, [field: string]: any }} Node
 * @typedef {{ path: string, text: string, body: Node[], comments: Node[] }} Source
 * @typedef {import('../projections/topics/rules/rule-code.ts').RuleCode} RuleCode
 * @typedef {import('../projections/topics/rules/rule-code.ts').FactCode} FactCode
 */

const MODULE = 'virtual:rule-code';
const LIST = 'src/tikv/node/all-rules.ts';

/** The only identifiers that a rule's predicate may use besides its own inputs. */
const KNOWN_NAMES = ['Math', 'physicalOf', 'TS_MAX'];

/** The syntax that a predicate may use, with the fields that hold its operands. @type {Record<string, string[]>} */
const OPERANDS = {
  Literal: [],
  Identifier: [],
  UnaryExpression: ['argument'],
  BinaryExpression: ['left', 'right'],
  LogicalExpression: ['left', 'right'],
  ConditionalExpression: ['test', 'consequent', 'alternate'],
  MemberExpression: ['object', 'property'],
  CallExpression: ['callee', 'arguments'],
  ArrayExpression: ['elements'],
};

/** @param {string} path @param {string} text @returns {Source} */
function parse(path, text) {
  const { program, comments, errors } = parseSync(path, text, { preserveParens: false });
  if (errors[0] !== undefined) throw new Error(`${path}: ${errors[0].message}`);
  return { path, text, body: program.body, comments };
}

/** @param {string} path @returns {string} */
const read = (path) => readFileSync(join(root, path), 'utf8');

/** @param {Source} source @param {Node} node @param {string} problem @returns {Error} */
const problemAt = ({ path, text }, node, problem) =>
  new Error(`${path}:${text.slice(0, node.start).split('\n').length}: ${problem}`);

/** The comment right above a node, with one line for each paragraph. @param {Source} source @param {Node} node @returns {string} */
function commentAbove({ text, comments }, node) {
  const last = comments.findLast(({ end }) => end <= node.start);
  if (last?.type !== 'Block' || text.slice(last.end, node.start).trim() !== '') return '';
  return String(last.value)
    .replaceAll(/^ *\*/gm, '')
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.replaceAll(/\s+/g, ' ').trim())
    .join('\n');
}

/** Throws unless the page can show this part of a predicate. @param {Source} source @param {Node} node @param {string[]} names */
function checkExpression(source, node, names) {
  const text = source.text.slice(node.start, node.end);
  const fields = node.computed === false ? ['object'] : OPERANDS[node.type];
  if (fields === undefined || (node.type === 'Identifier' && !names.includes(text)))
    throw problemAt(
      source,
      node,
      `A predicate cannot use \`${text}\`, because the page could not show its value. Pass it in as a fact. This predicate may use literals, operators and: ${names.join(', ')}.`,
    );
  for (const operand of fields.flatMap((field) => node[field]))
    checkExpression(source, operand, names);
}

/** A predicate's expression on one line, and the facts that it takes. @param {Source} source @param {Node} node */
function predicateOf(source, node) {
  /** @type {Node[] | undefined} */
  const params = node.params?.length === 0 ? [] : node.params?.[0].properties;
  const isPlain = params?.every(({ shorthand, value }) => shorthand && value.type === 'Identifier');
  if (node.type !== 'ArrowFunctionExpression' || !node.expression || !params || !isPlain)
    throw problemAt(
      source,
      node,
      'A predicate must be an inline arrow function that destructures its facts and has one expression as its body, such as `({ term, myTerm }) => term >= myTerm`.',
    );
  const facts = params.map(({ key }) => String(key.name));
  checkExpression(source, node.body, [...facts, ...KNOWN_NAMES]);
  const { start, end } = node.body;
  const text = source.comments
    .filter((comment) => comment.start > start && comment.end < end)
    .reduceRight(
      (rest, comment) => rest.slice(0, comment.start - start) + rest.slice(comment.end - start),
      source.text.slice(start, end),
    );
  return {
    text: text.replaceAll(/(?<=\()\s+|,?\s+(?=\))/g, '').replaceAll(/\s+/g, ' '),
    facts,
  };
}

/** @param {Source} source @param {Node} field @returns {FactCode} */
function factOf(source, field) {
  const type = source.text.slice(field.key.end, field.end);
  const comment = commentAbove(source, field).replaceAll("'", '’');
  if (/[{}]/.test(comment))
    throw problemAt(source, field, 'A fact’s comment is a message, so it cannot contain braces.');
  return {
    name: field.key.name,
    comment,
    isTimestamp: /\b(?:Plain)?Ts\b/.test(type),
    isPeer: /\bPeerId\b/.test(type),
  };
}

/**
 * Returns the fields of a type that is written inline, declared in the same file, or imported under its own name.
 * @param {Source} source @param {Node | undefined} type @returns {FactCode[]}
 */
function factsOf(source, type) {
  if (type === undefined) return [];
  const name = (type.typeName ?? type.expression)?.name;
  const imported = source.body.find(({ specifiers }) =>
    specifiers?.some((/** @type {Node} */ { local }) => local.name === name),
  );
  if (imported?.source) {
    const path = posix.join(posix.dirname(source.path), imported.source.value);
    return factsOf(parse(path, read(path)), type);
  }
  const declared = source.body
    .map((statement) => statement.declaration ?? statement)
    .find(({ id }) => id && id.name === name);
  /** @type {Node[]} */
  const parts = type.types ?? declared?.extends ?? [declared?.typeAnnotation];
  /** @type {Node[]} */
  const fields = type.members ?? declared?.body?.body ?? [];
  return [
    ...parts.flatMap((part) => factsOf(source, part)),
    ...fields.map((field) => factOf(source, field)),
  ];
}

/** @param {Node | undefined} object @returns {Record<string, Node>} */
const propertiesOf = (object) =>
  Object.fromEntries(
    (object?.properties ?? []).map((/** @type {Node} */ { key, value }) => [
      key?.name ?? key?.value,
      value,
    ]),
  );

/** @param {Source} source @param {Node} statement @returns {[string, RuleCode]} */
function ruleOf(source, statement) {
  const [{ id: variable, init }] = statement.declaration.declarations;
  const { id, holds, off, variants } = propertiesOf(init);
  if (typeof id?.value !== 'string')
    throw problemAt(
      source,
      statement,
      `\`${variable.name}\` is not a rule. A file of rules exports only types and plain objects such as \`{ id: 'raft/vote-log', … }\`.`,
    );
  const factsType = variable.typeAnnotation?.typeAnnotation.typeArguments?.params[0];
  const code = {
    file: source.path,
    name: variable.name,
    facts: factsOf(source, factsType),
    holds: holds === undefined ? null : predicateOf(source, holds),
    off: off === undefined ? null : predicateOf(source, off),
    variants: Object.fromEntries(
      Object.entries(propertiesOf(variants)).map(([name, node]) => [
        name,
        predicateOf(source, node),
      ]),
    ),
  };
  const unexplained = [code.holds, code.off, ...Object.values(code.variants)]
    .flatMap((predicate) => predicate?.facts ?? [])
    .find((used) => !code.facts.find(({ name }) => name === used)?.comment);
  if (unexplained !== undefined)
    throw problemAt(
      source,
      id,
      `A predicate uses \`${unexplained}\`, which has no comment. Put a /** … */ above that field in the rule’s type, because the page explains the fact with it.`,
    );
  return [id.value, code];
}

/** The rules of one file, by id. @param {string} path @param {string} text @returns {Record<string, RuleCode>} */
export function rulesIn(path, text) {
  const source = parse(path, text);
  const exported = source.body.filter((each) => each.declaration?.type === 'VariableDeclaration');
  return Object.fromEntries(exported.map((statement) => ruleOf(source, statement)));
}

/** @returns {string[]} */
const ruleFiles = () =>
  parse(LIST, read(LIST))
    .body.filter(({ specifiers }) => specifiers?.[0]?.type === 'ImportNamespaceSpecifier')
    .map(({ source }) => posix.join(posix.dirname(LIST), source.value));

/** The code of every rule, by id. @returns {Record<string, RuleCode>} */
export const readRuleCode = () =>
  Object.fromEntries(ruleFiles().flatMap((path) => Object.entries(rulesIn(path, read(path)))));

/** Lists the doc comments on the rules' inputs, which the page shows in translation. @returns {string[]} */
export const factComments = () =>
  Object.values(readRuleCode()).flatMap(({ facts }) =>
    facts.flatMap(({ comment }) => comment || []),
  );

/** @returns {import('vite').Plugin} */
export const ruleCode = () => ({
  name: 'rule-code',
  resolveId: { filter: { id: new RegExp(`^${MODULE}$`) }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: new RegExp(MODULE) },
    handler() {
      for (const path of [LIST, ...ruleFiles()]) this.addWatchFile(join(root, path));
      return `export const RULE_CODE = ${JSON.stringify(readRuleCode())};`;
    },
  },
});
