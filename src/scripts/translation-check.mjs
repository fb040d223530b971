// Checks a language's translations against the English source messages.
import { TYPE } from '@formatjs/icu-messageformat-parser';
import { flattened, parseMessage } from './message-check.mjs';

/**
 * @typedef {import('@formatjs/icu-messageformat-parser').MessageFormatElement} Element
 * @typedef {Readonly<Record<string, string>>} Table
 */

/** @param {Element} element @returns {string[]} */
function nameOf(element) {
  if (element.type === TYPE.literal || element.type === TYPE.pound) return [];
  return [element.type === TYPE.tag ? `<${element.value}>` : `{${element.value}}`];
}

/** A translation may omit a count that only selects an English word form. @param {Element} element @returns {boolean} */
const isNeeded = (element) =>
  element.type !== TYPE.plural || flattened([element]).some(({ type }) => type === TYPE.pound);

/** @param {Element} element @param {string} locale @returns {string[]} */
function invalidPluralForms(element, locale) {
  if (element.type !== TYPE.plural) return [];
  const rules = new Intl.PluralRules(locale, { type: element.pluralType });
  /** @type {string[]} */
  const forms = rules.resolvedOptions().pluralCategories;
  return Object.keys(element.options).filter((form) => form[0] !== '=' && !forms.includes(form));
}

/** Whether the message parses with tags enabled. If not, its angle brackets are plain text. @param {string} english */
function canHaveTags(english) {
  try {
    parseMessage(english);
    return true;
  } catch {
    return false;
  }
}

/** @param {string} english @param {string} translation @param {string} locale @returns {string | null} */
export function messageProblem(english, translation, locale) {
  const options = { ignoreTag: !canHaveTags(english) };
  const source = flattened(parseMessage(english, options));
  /** @type {Element[]} */
  let target;
  try {
    target = flattened(parseMessage(translation, options));
  } catch (error) {
    return `is not valid ICU (${String(error)})`;
  }
  const known = source.flatMap(nameOf);
  const used = target.flatMap(nameOf);
  const missing = source
    .filter(isNeeded)
    .flatMap(nameOf)
    .find((name) => !used.includes(name));
  if (missing !== undefined) return `lacks ${missing}`;
  const unknown = used.find((name) => !known.includes(name));
  if (unknown !== undefined) return `has ${unknown}, which the English does not`;
  const [form] = target.flatMap((element) => invalidPluralForms(element, locale));
  return form === undefined ? null : `has the plural form “${form}”, which ${locale} does not`;
}

/** Lists the keys that match no English text. @param {readonly string[]} sources @param {Table} table @returns {string[]} */
export function outdatedIn(sources, table) {
  const current = new Set(sources);
  return Object.keys(table).filter((english) => !current.has(english));
}

/**
 * Lists the missing, outdated and invalid entries in a table of translations.
 * @param {readonly string[]} sources
 * @param {Table} table
 * @param {(english: string, translation: string) => string | null} problemOf
 * @returns {string[]}
 */
export function tableProblems(sources, table, problemOf) {
  const wrong = sources.flatMap((english) => {
    const translation = table[english];
    const problem = translation ? problemOf(english, translation) : 'is missing';
    return problem === null ? [] : `The translation of “${english}” ${problem}.`;
  });
  const outdated = outdatedIn(sources, table).map((english) => `No source has “${english}”.`);
  return [...wrong, ...outdated];
}
