// Holds the page's language and applies changes to it. The script in index.html chooses the initial language.

import { create } from 'zustand';
import { LANGUAGE_NAMES, switchLanguage, languageCode } from '../../browser/protocol/languages.ts';
import { measureWith } from '../../language/text-width.ts';
import { languageNow, onLanguageChange, t } from '../../language/translate.ts';
import { updatePageParameter } from '../navigation/navigate.ts';
import { browserMeasurer } from './measure-text.ts';
import { writeText } from './web-storage.ts';
import { showNotice, useNotices } from './notices.ts';

export const useLanguage = create<{ readonly code: string }>()(() => ({ code: 'en' }));

export const otherLanguages = (): { code: string; name: string }[] =>
  Object.entries(LANGUAGE_NAMES)
    .map(([code, name]) => ({ code, name }))
    .filter(({ code }) => code !== languageCode());

function reportNotLoaded(code: string): void {
  const text = t('The translation ({name}) could not be loaded.', {
    name: LANGUAGE_NAMES[code] ?? code,
  });
  const retry = { label: t('Try again'), run: () => void chooseLanguage(code) };
  showNotice({ topic: 'language', text, buttons: [retry] });
}

export async function chooseLanguage(code: string): Promise<void> {
  writeText('localStorage', 'language', code);
  // Update the URL's `lang` parameter too, or a reload would undo the choice.
  updatePageParameter('lang', code);
  await switchLanguage(code).catch(() => reportNotLoaded(code));
}

/** Sets how text is measured. English uses built-in width estimates, so that diagrams look the same on every system. */
const updateMeasurer = (): void => measureWith(languageCode() === 'en' ? null : browserMeasurer());

function showLanguage(): void {
  const code = languageCode();
  document.documentElement.lang = code === 'en' ? code : languageNow().locale;
  updateMeasurer();
  useLanguage.setState({ code });
}

export function followLanguage(): void {
  const { language = 'en' } = document.documentElement.dataset;
  if (language !== languageCode()) reportNotLoaded(language);
  showLanguage();
  document.fonts.addEventListener('loadingdone', updateMeasurer);
  onLanguageChange(() => {
    // Existing notices are in the old language, so drop them. Those owned by a component reappear translated.
    useNotices.setState(({ notices }) => ({ notices: notices.filter((each) => each.cannotClose) }));
    showLanguage();
  });
}
