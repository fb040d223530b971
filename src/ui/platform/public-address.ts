// The address that links start with. It is the page's own, unless that works only on this computer and the user has
// entered the address that other people use.

import { create } from 'zustand';
import type { Read } from '../../lab/recording/recording-format.ts';
import { recall, remember, watchOtherTabs } from './memory.ts';

type Location = Pick<URL, 'port' | 'pathname'>;

const KEY = 'address';

/** Whether this host name means "this computer" wherever it is opened. */
export const isLocalHost = (hostname: string): boolean =>
  /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);

const EXAMPLE = 'Try 192.168.1.20 or https://example.org/loom/.';

/** Reads what the user typed. A bare IP address or computer name means this server, so it gets the page's port and path. */
export function readPublicAddress(typed: string, page: Location): Read<{ readonly base: string }> {
  const text = typed.trim();
  const hasScheme = /^[a-z]+:\/\//i.test(text);
  const whole = hasScheme ? text : `http://${text}`;
  const url = /\s/.test(text) ? null : parseUrl(whole);
  if (url === null || !/^https?:$/.test(url.protocol))
    return { ok: false, kind: 'bad-input', reason: `This is not a web address. ${EXAMPLE}` };
  if (isLocalHost(url.hostname))
    return {
      ok: false,
      kind: 'bad-input',
      reason: `${url.hostname} works only on this computer. ${EXAMPLE}`,
    };
  if (!hasScheme && /^(?:[\d.]+|\[.*\]|[\w-]+(?:\.local)?)(?::\d+)?$/.test(text)) {
    if (!/:\d+$/.test(text)) url.port = page.port;
    url.pathname = page.pathname;
  }
  const path = url.pathname.replace(/(?<!\/|\.html?)$/, '/');
  return { ok: true, base: url.origin + path };
}

function parseUrl(text: string): URL | null {
  try {
    return new URL(text);
  } catch {
    return null;
  }
}

function storedText(): string {
  const typed = recall('localStorage', KEY)?.['typed'];
  return typeof typed === 'string' ? typed : '';
}

export const usePublicAddress = create<{ readonly typed: string }>()(() => ({
  typed: storedText(),
}));

export const followPublicAddress = (): void =>
  watchOtherTabs(KEY, () => usePublicAddress.setState({ typed: storedText() }));

export function setPublicAddress(typed: string): void {
  remember('localStorage', KEY, { typed });
  usePublicAddress.setState({ typed });
}

export function linkBase(): string {
  const own = `${location.origin}${location.pathname}`;
  if (!isLocalHost(location.hostname)) return own;
  const read = readPublicAddress(usePublicAddress.getState().typed, location);
  return read.ok ? read.base : own;
}
