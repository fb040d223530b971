// A pseudo-language that replaces every English word and punctuation mark, which exposes code that parses translated
// text.

import { parse, TYPE, type MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import { CONTEXT } from '../base/phrase.ts';
import { ENGLISH, setLanguage, type Language } from '../language/translate.ts';

/** Shifts each character into the CJK block, so that distinct messages remain distinct. */
export const scramble = (text: string): string =>
  text.replace(/[^]/g, (char) => String.fromCharCode(0x4e00 + (char.charCodeAt(0) % 0x5000)));

function scrambled(elements: MessageFormatElement[]): MessageFormatElement[] {
  for (const element of elements) {
    if (element.type === TYPE.literal) element.value = scramble(element.value);
    if (element.type === TYPE.tag) scrambled(element.children);
    if (element.type === TYPE.plural || element.type === TYPE.select)
      for (const option of Object.values(element.options)) scrambled(option.value);
  }
  return elements;
}

/** Matches the parts of lesson text that must not be scrambled: expressions, code and link targets. */
const NOT_PROSE = /(\{\{.*?\}\}|`[^`]*`|\]\((?:\{\{.*?\}\}|[^)])*\))/;

const scrambleText = (text: string): string =>
  text
    .split(NOT_PROSE)
    .map((piece, i) => (i % 2 === 0 ? piece.replace(/[a-z]+/gi, scramble) : piece))
    .join('');

/** The page uses this language with `?lang=scrambled`. */
export const SCRAMBLED: Language = {
  locale: 'en-US',
  translate: (message, hasTags) =>
    scrambled(parse(message.replace(CONTEXT, ''), { ignoreTag: !hasTags })),
  translateText: (_, english) => scrambleText(english),
};

/** Runs `run` in the pseudo-language. English is restored even if it throws, because test files share their modules. */
export async function inScrambled<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  setLanguage(SCRAMBLED);
  try {
    return await run();
  } finally {
    setLanguage(ENGLISH);
  }
}
