// Determines the base URL for shared links. This is the page's own URL, unless that works only on this computer and the
// user has entered a public address.

import { create } from 'zustand';
import { paragraph, t } from '../../language/translate.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import { readLocal, writeLocal, watchOtherTabs } from './web-storage.ts';

type Location = Pick<URL, 'port' | 'pathname'>;

const KEY = 'address';

/** Whether this host name means "this computer" wherever it is opened. */
export const isLocalHost = (hostname: string): boolean =>
  /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);

function badAddress(problem: string): Read<never> {
  const example = t('Try 192.168.1.20 or https://example.org/loom/.');
  return { ok: false, kind: 'bad-input', reason: paragraph([problem, example]) };
}

/**
 * Parses the address that the user typed. A bare IP address or host name is taken to be this server, and gets the page's
 * port and path.
 */
export function readPublicAddress(typed: string, page: Location): Read<{ readonly base: string }> {
  const text = typed.trim();
  const hasScheme = /^[a-z]+:\/\//i.test(text);
  const withScheme = hasScheme ? text : `http://${text}`;
  const url = /\s/.test(text) ? null : parseUrl(withScheme);
  if (url === null || !/^https?:$/.test(url.protocol))
    return badAddress(t('This is not a web address.'));
  if (isLocalHost(url.hostname))
    return badAddress(t('{hostname} works only on this computer.', { hostname: url.hostname }));
  if (!hasScheme && /^(?:[\d.]+|\[.*\]|[\w-]+(?:\.local)?)(?::\d+)?$/.test(text)) {
    if (!/:\d+$/.test(text)) url.port = page.port;
    url.pathname = page.pathname;
  }
  const path = url.pathname.replace(/(?<!\/|\.html?)$/, '/');
  return { ok: true, base: url.origin + path };
}

export function parseUrl(text: string, base?: string): URL | null {
  try {
    return new URL(text, base);
  } catch {
    return null;
  }
}

function storedText(): string {
  const typed = readLocal('localStorage', KEY)?.['typed'];
  return typeof typed === 'string' ? typed : '';
}

export const usePublicAddress = create<{ readonly typed: string }>()(() => ({
  typed: storedText(),
}));

export const followPublicAddress = (): void =>
  watchOtherTabs(KEY, () => usePublicAddress.setState({ typed: storedText() }));

export function setPublicAddress(typed: string): void {
  writeLocal('localStorage', KEY, { typed });
  usePublicAddress.setState({ typed });
}

const isFile = (): boolean => location.protocol === 'file:';

/** Whether the page's own address works only on this computer. */
export const isPageLocal = (): boolean => isFile() || isLocalHost(location.hostname);

/** The address that the user has entered. A page opened from a local file has no port or path to add to a bare host name. */
export const enteredAddress = (): Read<{ readonly base: string }> =>
  readPublicAddress(
    usePublicAddress.getState().typed,
    isFile() ? { port: '', pathname: '/' } : location,
  );

export function linkBase(): string {
  const pageUrl = `${isFile() ? 'file://' : location.origin}${location.pathname}`;
  if (!isPageLocal()) return pageUrl;
  const read = enteredAddress();
  return read.ok ? read.base : pageUrl;
}

/** Checks whether links would point to a local file. They would be useless to others, so Loom offers a file instead. */
export const linksLeadNowhere = (): boolean => isFile() && !enteredAddress().ok;

/** Builds a complete shareable link from a query and fragment. */
export const addressOf = (rest: string): string => linkBase() + rest;
