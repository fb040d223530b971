// Finds the translatable messages in a source file, and checks them against the rules in architecture.md#messages.
import { parse, TYPE } from '@formatjs/icu-messageformat-parser';
import { parseAst } from 'vite';

/**
 * @typedef {{ type: string, start: number, [field: string]: any }} Node
 * @typedef {{ line: number, problem: string }} Problem
 * @typedef {import('@formatjs/icu-messageformat-parser').MessageFormatElement} Element
 */

/** The functions that format a message, each with the tags that it supports. @type {Record<string, string[]>} */
const FORMATTERS = {
  t: [],
  phrase: [],
  rich: ['strong', 'muted'],
  sentence: ['strong', 'code', 'kbd'],
};
const IMPORT = /\{[^{}]*\}(?= from '[^']*\/(?:translate\.ts|phrase\.ts|sentence\.tsx)')/g;
/** Users see these attributes, so even a single word in them counts as prose. */
const VISIBLE_ATTRIBUTES =
  /^(?:title|label|hint|alt|placeholder|about|closes|aria-(?:label|valuetext|roledescription|description))$/;
/** These attributes and properties are meant for the browser, not for users. */
const TECHNICAL_FIELDS =
  /^(?:className|look|d|style|transform|viewBox|points|rel|accept|font|stroke\w*|shortcut|aria-keyshortcuts|data-.*)$/;
/** Key names as `KeyboardEvent` reports them. */
const KEY_NAME =
  /^(?:Enter|Escape|Home|End|Tab|Backspace|Delete|Space|Shift|Control|Ctrl|Alt|Meta|Mod)$/;
/** Functions whose string arguments need no translation, because they are assertion messages or names of random streams. */
const FOR_DEVELOPERS = ['assert', 'must', 'newRng'];
/** Properties of the command definitions in `lab` that hold console syntax, which is not translated. */
const CONSOLE_LINES = ['usage', 'example', 'before'];
/** Functions whose string arguments are code: an export name, a selector or a media query. */
const TAKE_CODE = /^(?:lazily|deferred|matchMedia|querySelector(?:All)?|closest|matches)$/;
const FUNCTIONS = ['ArrowFunctionExpression', 'FunctionExpression', 'FunctionDeclaration'];
const WORD_BESIDE_A_SPACE = /\p{L}{2} | \p{L}{2}/u;

/** @param {Node} node */
const calleeName = (node) => (node.type === 'CallExpression' ? node.callee.name : undefined);

/**
 * Returns a file's messages and problems. If `isConverted` is set, prose outside a message is a problem too.
 * @param {string} path @param {string} source @param {boolean} isConverted
 * @returns {{ messages: string[], problems: Problem[] }}
 */
export function checkMessages(path, source, isConverted) {
  // Count only imported formatters, because some files define unrelated functions with the same names.
  /** @type {string[]} */
  const imported = source.match(IMPORT)?.join(' ').match(/\w+/g) ?? [];
  const formatters = Object.keys(FORMATTERS).filter((name) => imported.includes(name));
  const checksProse = isConverted && !source.includes('// Untranslated file: ');
  /** @type {string[]} */
  const messages = [];
  /** @type {Problem[]} */
  const problems = [];
  if (formatters.length === 0 && !checksProse) return { messages, problems };
  const exempt = untranslatedOffsets(source);
  const isInUi = /(^|[/\\])ui[/\\]/.test(path);
  const isInLab = /(^|[/\\])lab[/\\]/.test(path);

  /** @param {Node} node @param {string} problem */
  const report = (node, problem) =>
    problems.push({ line: source.slice(0, node.start).split('\n').length, problem });
  /** @param {Node} node */
  const isMessage = (node) => formatters.includes(calleeName(node));

  /** @param {Node} node @param {{ inFunction: boolean, isExempt: boolean }} outer */
  function visit(node, outer) {
    const inFunction = outer.inFunction || FUNCTIONS.includes(node.type);
    const isExempt =
      outer.isExempt ||
      exempt.has(node.start) ||
      (isInLab && isConsoleLine(node)) ||
      (isInUi && TECHNICAL_FIELDS.test(fieldName(node))) ||
      (isInUi && isCodeLiteral(node)) ||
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
    } else if (checksProse && !isExempt && isProse(node, isInUi)) {
      report(node, `This is not a message: ${textIn(node).trim().slice(0, 60)}`);
    }
    // Exempt the second argument of `entry`, which prints console syntax and is not translated.
    const line = isInLab && calleeName(node) === 'entry' ? node.arguments[1] : null;
    for (const child of inner) visit(child, { inFunction, isExempt: isExempt || child === line });
  }

  const program = parseAst(source, { lang: path.endsWith('x') ? 'tsx' : 'ts' });
  for (const node of program.body) visit(node, { inFunction: false, isExempt: false });
  return { messages, problems };
}

/** The name of an attribute or a property. @param {Node} node @returns {string} */
const fieldName = (node) =>
  (node.type === 'JSXAttribute' && node.name.name) ||
  (node.type === 'Property' && node.key.name) ||
  '';

/** Whether a node holds user-facing text. In the UI, one word is enough. @param {Node} node @param {boolean} isInUi */
function isProse(node, isInUi) {
  const text = textIn(node);
  if (node.type === 'JSXAttribute')
    return VISIBLE_ATTRIBUTES.test(node.name.name) && /^\p{Ll}{2,}$/u.test(text);
  if (WORD_BESIDE_A_SPACE.test(text)) return true;
  if (node.type === 'JSXText') return /\p{Ll}{2}/u.test(text);
  return isInUi && /^\p{Lu}\p{Ll}+[.…?:]?$/u.test(text) && !KEY_NAME.test(text);
}

/** Whether the node is a comparison with a literal, or a call of a function in `TAKE_CODE`. @param {Node} node */
const isCodeLiteral = (node) =>
  node.type === 'CallExpression'
    ? TAKE_CODE.test(node.callee.name ?? node.callee.property?.name ?? '')
    : /^[!=]==$/.test(node.operator ?? '') && node.right.type === 'Literal';

/** Whether the node holds console syntax: a command's usage or example, or a `print…` function. @param {Node} node */
const isConsoleLine = (node) =>
  node.type === 'Property'
    ? CONSOLE_LINES.includes(node.key.name)
    : /^print[A-Z]/.test(node.id?.name ?? '');

/** Returns the offset of the code after each `// Untranslated:` comment. @param {string} source */
function untranslatedOffsets(source) {
  const comments = source.matchAll(
    /\/\/ Untranslated: .*\n(?:\s*\/\/.*\n)*\s*|\{\/\* Untranslated: .*\*\/\}\s*/g,
  );
  return new Set([...comments].map((comment) => comment.index + comment[0].length));
}

/** @param {Node | null} value @returns {boolean} */
const isNode = (value) => typeof value === 'object' && typeof value?.type === 'string';

/** @param {Node} node @returns {Node[]} */
function childrenOf(node) {
  if (node.type === 'TSLiteralType') return [];
  // Use a plain loop, because this runs for every AST node and `flat` is too slow.
  const children = [];
  for (const value of Object.values(node))
    if (Array.isArray(value)) children.push(...value.filter(isNode));
    else if (isNode(value)) children.push(value);
  return children;
}

/** @param {Node} node @returns {string} */
function textIn(node) {
  if (node.type === 'JSXAttribute') return node.value === null ? '' : textIn(node.value);
  if (node.type === 'TemplateLiteral')
    return node.quasis.map((/** @type {Node} */ part) => part.value.cooked).join('_');
  const isText = node.type === 'Literal' || node.type === 'JSXText';
  return isText && typeof node.value === 'string' ? node.value : '';
}

/** The operands of a string concatenation or a template literal. @param {Node} node @returns {Node[]} */
function gluedParts(node) {
  if (node.type === 'TemplateLiteral') return node.expressions;
  return node.type === 'BinaryExpression' && node.operator === '+' ? [node.left, node.right] : [];
}

/** Throws if the page could not parse the message. @type {typeof parse} */
export function parseMessage(message, options) {
  if (/,\s*::/.test(message))
    throw new Error('Replace the skeleton with a style from FORMATS in translate.ts');
  return parse(message, options);
}

/** @param {Node} call @returns {string[]} */
function callProblems(call) {
  const [message, values = { type: 'ObjectExpression', properties: [] }] = call.arguments;
  if (typeof message?.value !== 'string') return ['The message must be a string literal.'];
  /** @type {(string | undefined)[]} */
  const given = values.properties?.map((/** @type {Node} */ { key }) => key?.name) ?? [undefined];
  if (given.includes(undefined)) return ['Write the values as an object literal, with no spread.'];
  const tags = FORMATTERS[calleeName(call)] ?? [];
  /** @type {Set<string | undefined>} */
  let used;
  try {
    used = new Set(namesIn(parseMessage(message.value, { ignoreTag: tags.length === 0 })));
  } catch (error) {
    return [`The message is not valid ICU (${String(error)}): ${message.value}`];
  }
  const missing = [...used].filter((name) => !given.includes(name) && !tags.includes(name ?? ''));
  const unused = given.filter((name) => !used.has(name));
  const isTooRich = calleeName(call) === 'phrase' && /\{\w+,|'/.test(message.value);
  return [
    ...(isTooRich ? ['A phrase has only simple placeholders, and no straight apostrophe.'] : []),
    ...missing.map((name) => `The value {${name}} is missing.`),
    ...unused.map((name) => `The message does not use the value ${name}.`),
  ];
}

/** Lists the elements and all their descendants. @param {Element[]} elements @returns {Element[]} */
export const flattened = (elements) =>
  elements.flatMap((element) => {
    if (element.type === TYPE.tag) return [element, ...flattened(element.children)];
    const options = 'options' in element ? Object.values(element.options) : [];
    return [element, ...options.flatMap(({ value }) => flattened(value))];
  });

/** The values and tags that a message needs. @param {Element[]} elements @returns {string[]} */
const namesIn = (elements) =>
  flattened(elements).flatMap((element) =>
    element.type === TYPE.literal || element.type === TYPE.pound ? [] : element.value,
  );
