// Adds a title and instructions that a packaged page shows when scripts are blocked, as in a platform's preview. The
// user's language cannot be detected without scripts, so the languages are chosen at packaging time.

import { strFromU8 } from 'fflate';
import { codeFor, inLanguage, type LocalizedText } from '../language/authored.ts';
import { inEnglish, languageNow, t } from '../language/translate.ts';
import { escapedMarkup } from './built-files.ts';

export type NoScriptAdvice = Readonly<Record<'file' | 'scorm', string>>;

export const noScriptAdvice = (): NoScriptAdvice => ({
  file: t(
    'Download this file, then open it in a browser. It needs JavaScript, which is blocked here.',
  ),
  scorm: t(
    'This assignment needs JavaScript, which is blocked here. Allow JavaScript, or ask your teacher for a file that you can download and open.',
  ),
});

interface Translation {
  readonly locale: string;
  readonly noScripts: NoScriptAdvice;
}

type Files = Readonly<Record<string, Uint8Array>>;

/** Reads translations from the files that scripts/first-screen.mjs builds, because no message catalog is loaded in Node. */
const translationsIn = (files: Files): Translation[] =>
  Object.entries(files)
    .filter(([path]) => /\.language-\w+\.json$/.test(path))
    .map(([, bytes]) => JSON.parse(strFromU8(bytes)) as Translation);

/**
 * Checks whether to include a language. If the title has translations, those languages are included. Otherwise, English
 * and the teacher's language are, plus Chinese if the title contains Han characters.
 */
function isWanted(locale: string, title: LocalizedText): boolean {
  if (typeof title !== 'string') return codeFor(title, locale) !== undefined;
  if (locale === 'en' || locale === languageNow().locale) return true;
  return locale.startsWith('zh') && /\p{Script=Han}/u.test(title);
}

export function withNoScriptAdvice(
  page: string,
  kind: keyof NoScriptAdvice,
  title: LocalizedText,
  files: Files,
): string {
  const english = { locale: 'en', noScripts: inEnglish(noScriptAdvice) };
  const wanted = [english, ...translationsIn(files)].filter(({ locale }) =>
    isWanted(locale, title),
  );
  // Untranslated: this is HTML.
  const elements = (wanted.length > 0 ? wanted : [english]).flatMap(({ locale, noScripts }) => [
    `<h1 dir="auto">${escapedMarkup(inLanguage(title, locale))}</h1>`,
    `<p lang="${locale}">${escapedMarkup(noScripts[kind])}</p>`,
  ]);
  return page.replace(
    /(<main class="no-scripts">).*?(?=<\/main>)/s,
    (_, start: string) => start + [...new Set(elements)].join(''),
  );
}
