// Loads the UI language in any thread, and keeps the simulation worker in the same language as the page.

import { loaders, names } from 'virtual:languages';
import { ENGLISH, onLanguageChange, setLanguage } from '../../language/translate.ts';
import type { Port } from './rpc.ts';
import { tryOnce } from './downloads.ts';

export const ENGLISH_CODE = 'en';

/** Each available language's native name, by language code. */
export const LANGUAGE_NAMES: Readonly<Record<string, string>> = {
  [ENGLISH_CODE]: 'English',
  ...names,
};

/** The page sends this to the simulation worker to change its language, and to the service worker to cache a language. */
export interface LanguageMessage {
  readonly language: string;
}

let current = ENGLISH_CODE;
let requested = ENGLISH_CODE;

export const languageCode = (): string => current;

/** Loads a language and switches to it, or rejects and changes nothing. If calls overlap, the last one wins. */
export async function switchLanguage(code: string): Promise<void> {
  requested = code;
  const loaded = await tryOnce(() => loaders[code]?.());
  if (code !== requested || code === current) return;
  current = code;
  setLanguage(loaded?.language ?? ENGLISH);
}

/** Sends this thread's language to a worker, now and after each change. Returns a function that unsubscribes. */
export function sendLanguage(worker: Port): () => void {
  const send = (): void => worker.postMessage({ language: current } satisfies LanguageMessage);
  if (current !== ENGLISH_CODE) send();
  return onLanguageChange(send);
}

/** The worker's side of `sendLanguage`. The returned function gives a promise while a language loads, and null otherwise. */
export function receiveLanguage(page: Port): () => Promise<void> | null {
  let pending: Promise<void> | null = null;
  page.addEventListener('message', ({ data }) => {
    const { language } = data as Partial<LanguageMessage>;
    if (language === undefined) return;
    const finish = (): void => {
      if (pending === loading) pending = null;
    };
    // Carry on even if the language fails to load, because a response in the wrong language is better than none.
    const loading: Promise<void> = switchLanguage(language).then(finish, finish);
    pending = loading;
  });
  return () => pending;
}
