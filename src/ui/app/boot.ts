// The page's entry point, kept small so that it loads quickly. It starts the cluster behind the static HTML screen while
// the UI code is still downloading.

import type { OpenedSession } from '../../browser/page/session.ts';
import { isEmbedScreen, openingQuery } from '../navigation/opening-query.ts';
import { hasEarlyScreen, removeEarlyScreen } from '../screens/first-visit/early/early-state.ts';
import { linkFile } from '../platform/link-file.ts';
import { atStartup, setLinker } from '../../browser/protocol/downloads.ts';
import { wallClock } from '../clock/wall-clock.ts';

/** Loads the language that the script in index.html chose. On failure, the page falls back to English and says so. */
async function loadLanguage(): Promise<void> {
  const { language = 'en' } = document.documentElement.dataset;
  if (language === 'en') return;
  const { switchLanguage } = await atStartup(() => import('../../browser/protocol/languages.ts'));
  await switchLanguage(language);
}

/** Opens the session early. Resolves to null unless the page starts on the static placeholder screen. */
async function openEarly(language: Promise<void>): Promise<OpenedSession | null> {
  const { openSession } = await atStartup(() => import('../../browser/page/session.ts'));
  await language;
  return hasEarlyScreen() ? openSession(openingQuery(), '', { filled: true }) : null;
}

/** The longest wait for the font, so that a stalled download cannot block the page. */
const FONT_TIMEOUT_MS = 1500;

const fontLoaded = (): Promise<unknown> =>
  new Promise((resolve) => {
    // Untranslated: it names a font.
    document.fonts.load('1em "Inter Variable"').then(resolve, resolve);
    wallClock.after(FONT_TIMEOUT_MS, () => resolve(null));
  });

async function boot(): Promise<void> {
  setLinker(linkFile);
  const language = loadLanguage().catch(() => undefined);
  if (isEmbedScreen()) {
    const { startEmbed } = await atStartup(() => import('./embed-page.tsx'));
    await language;
    return startEmbed();
  }
  const opening = openEarly(language);
  // Download the font and the engine first, so that the text stops shifting sooner and the engine loads before the views.
  if (document.querySelector('.early') !== null) await fontLoaded();
  const { startPage } = await atStartup(() => import('./main.tsx'));
  await language;
  return startPage(opening);
}

// The check in index.html sets `unusable` if the browser is too old.
if (document.documentElement.dataset['unusable'] === undefined)
  boot().catch((error: unknown) => {
    // Remove the static placeholder screen, which would cover the error advice in index.html.
    removeEarlyScreen();
    reportError(error);
  });
