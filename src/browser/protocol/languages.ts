// Loads a thread's language by its code, and lets a conductor's worker follow the page's.

import { loaders, names } from 'virtual:languages';
import { ENGLISH, onLanguageChange, setLanguage } from '../../language/translate.ts';
import type { Port } from './rpc.ts';
import { tryOnce } from './downloads.ts';

export const ENGLISH_CODE = 'en';

/** The name that each offered language has for itself, by its code. */
export const LANGUAGE_NAMES: Readonly<Record<string, string>> = {
  [ENGLISH_CODE]: 'English',
  ...names,
};

/** The page sends this to a conductor's worker to change its language, and to the service worker to have one kept. */
export interface LanguageMessage {
  readonly language: string;
}

let spoken = ENGLISH_CODE;
let wanted = ENGLISH_CODE;

export const spokenCode = (): string => spoken;

/** Rejects, and changes nothing, if the language cannot be loaded. Of calls that overlap, the last one wins. */
export async function speak(code: string): Promise<void> {
  wanted = code;
  const loaded = await tryOnce(() => loaders[code]?.());
  if (code !== wanted || code === spoken) return;
  spoken = code;
  setLanguage(loaded?.language ?? ENGLISH);
}

/** Tells a worker this thread's language, now and after each change, until the returned function is called. */
export function tellLanguage(worker: Port): () => void {
  const tell = (): void => worker.postMessage({ language: spoken } satisfies LanguageMessage);
  if (spoken !== ENGLISH_CODE) tell();
  return onLanguageChange(tell);
}

/** The worker's end of `tellLanguage`. The returned function gives what an answer must wait for, or null. */
export function hearLanguage(page: Port): () => Promise<void> | null {
  let arriving: Promise<void> | null = null;
  page.addEventListener('message', ({ data }) => {
    const { language } = data as Partial<LanguageMessage>;
    if (language === undefined) return;
    const arrive = (): void => {
      if (arriving === loading) arriving = null;
    };
    // An answer in the wrong language is better than none.
    const loading: Promise<void> = speak(language).then(arrive, arrive);
    arriving = loading;
  });
  return () => arriving;
}
