// Finds the messages in a source file, and checks them against the rules of messages.md.
import { parse, TYPE } from '@formatjs/icu-messageformat-parser';
import { parseAst } from 'vite';

/**
 * @typedef {{ type: string, start: number, [field: string]: any }} Node
 * @typedef {{ line: number, problem: string }} Problem
 * @typedef {import('@formatjs/icu-messageformat-parser').MessageFormatElement} Element
 */

const TAGS = ['strong', 'muted'];
/** The text of these calls is meant for developers: it reports a bug in Loom, or names a random stream. */
const FOR_DEVELOPERS = ['assert', 'must', 'newRng'];
/** In `lab`, these properties of a verb hold console lines. */
const CONSOLE_LINES = ['usage', 'example', 'before'];
const FUNCTIONS = ['ArrowFunctionExpression', 'FunctionExpression', 'FunctionDeclaration'];
const WORD_BESIDE_A_SPACE = /\p{L}{2} | \p{L}{2}/u;

/** @param {Node} node */
const calleeName = (node) => (node.type === 'CallExpression' ? node.callee.name : undefined);

/**
 * `isConverted` also asks that all prose in the file is a message.
 * @param {string} path @param {string} source @param {boolean} isConverted
 * @returns {{ messages: string[], problems: Problem[] }}
 */
export function checkMessages(path, source, isConverted) {
  const usesMessages = source.includes('/translate.ts');
  const checksProse = isConverted && !source.includes('// Untranslated file: ');
  /** @type {string[]} */
  const messages = [];
  /** @type {Problem[]} */
  const problems = [];
  if (!usesMessages && !checksProse) return { messages, problems };
  const exempt = untranslatedOffsets(source);
  const isInLab = /(^|[/\\])lab[/\\]/.test(path);

  /** @param {Node} node @param {string} problem */
  const report = (node, problem) =>
    problems.push({ line: source.slice(0, node.start).split('\n').length, problem });
  /** @param {Node} node */
  const isMessage = (node) => usesMessages && ['t', 'rich'].includes(calleeName(node));

  /** @param {Node} node @param {{ inFunction: boolean, isExempt: boolean }} outer */
  function visit(node, outer) {
    const inFunction = outer.inFunction || FUNCTIONS.includes(node.type);
    const isExempt =
      outer.isExempt ||
      exempt.has(node.start) ||
      (isInLab && isConsoleLine(node)) ||
      FOR_DEVELOPERS.includes(calleeName(node));
    let inner = childrenOf(node);
    if (isMessage(node)) {
      if (!inFunction) report(node, 'A message at load time keeps its language. Use a function.');
      const message = node.arguments[0]?.value;
      if (typeof message === 'string') messages.push(message);
      for (const problem of callProblems(node)) report(node, problem);
      inner = node.arguments.slice(1);
    } else if (gluedParts(node).some(isMessage)) {
      report(node, 'This glues a message to other text. Make it one message.');
    } else if (checksProse && !isExempt && WORD_BESIDE_A_SPACE.test(textIn(node))) {
      report(node, `This is not a message: ${textIn(node).slice(0, 60)}`);
    }
    // The second argument of `entry` prints a command's console line.
    const line = isInLab && calleeName(node) === 'entry' ? node.arguments[1] : null;
    for (const child of inner) visit(child, { inFunction, isExempt: isExempt || child === line });
  }

  const program = parseAst(source, { lang: path.endsWith('x') ? 'tsx' : 'ts' });
  for (const node of program.body) visit(node, { inFunction: false, isExempt: false });
  return { messages, problems };
}

/** A verb's usage and examples, and functions such as `printSplit`, write console lines. @param {Node} node */
const isConsoleLine = (node) =>
  node.type === 'Property'
    ? CONSOLE_LINES.includes(node.key.name)
    : /^print[A-Z]/.test(node.id?.name ?? '');

/** Where the code starts that follows an `// Untranslated:` comment. @param {string} source */
function untranslatedOffsets(source) {
  const comments = source.matchAll(/\/\/ Untranslated: .*\n(?:\s*\/\/.*\n)*\s*/g);
  return new Set([...comments].map((comment) => comment.index + comment[0].length));
}

/** @param {Node} node @returns {Node[]} */
function childrenOf(node) {
  if (node.type === 'TSLiteralType') return [];
  return Object.values(node)
    .flat()
    .filter((value) => typeof value?.type === 'string');
}

/** @param {Node} node @returns {string} */
function textIn(node) {
  if (node.type === 'TemplateLiteral')
    return node.quasis.map((/** @type {Node} */ part) => part.value.cooked).join('_');
  const isText = node.type === 'Literal' || node.type === 'JSXText';
  return isText && typeof node.value === 'string' ? node.value : '';
}

/** @param {Node} node @returns {Node[]} */
function gluedParts(node) {
  if (node.type === 'TemplateLiteral') return node.expressions;
  return node.type === 'BinaryExpression' && node.operator === '+' ? [node.left, node.right] : [];
}

/** @param {Node} call @returns {string[]} */
function callProblems(call) {
  const [message, values = { type: 'ObjectExpression', properties: [] }] = call.arguments;
  if (typeof message?.value !== 'string') return ['The message must be a string literal.'];
  /** @type {(string | undefined)[]} */
  const given = values.properties?.map((/** @type {Node} */ { key }) => key?.name) ?? [undefined];
  if (given.includes(undefined)) return ['Write the values as an object literal, with no spread.'];
  const hasTags = calleeName(call) === 'rich';
  /** @type {Set<string | undefined>} */
  let used;
  try {
    used = new Set(namesIn(parse(message.value, { ignoreTag: !hasTags })));
  } catch (error) {
    return [`The message is not valid ICU (${String(error)}): ${message.value}`];
  }
  const missing = [...used].filter((name) => !given.includes(name));
  const unused = given.filter((name) => !used.has(name));
  return [
    ...missing.map((name) => `The value {${name}} is missing.`),
    ...unused.map((name) => `The message does not use the value ${name}.`),
  ];
}

/** The values that a message needs. An unknown tag counts as one. @param {Element[]} elements @returns {string[]} */
function namesIn(elements) {
  return elements.flatMap((element) => {
    if (element.type === TYPE.literal || element.type === TYPE.pound) return [];
    if (element.type === TYPE.tag)
      return [
        ...(TAGS.includes(element.value) ? [] : [element.value]),
        ...namesIn(element.children),
      ];
    const options = 'options' in element ? Object.values(element.options) : [];
    return [element.value, ...options.flatMap(({ value }) => namesIn(value))];
  });
}
