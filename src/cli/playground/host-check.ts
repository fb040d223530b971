// Checks the Host header in the playground's HTTP servers, to prevent DNS rebinding. A website can point its own name at
// this computer and then count as the same origin, but it cannot do that with an IP address.

import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

export const FOREIGN_NAME =
  'Loom’s playground does not answer under this host name. Open the address that it printed.';

export const isLoopback = (host: string): boolean =>
  /^(?:localhost|127(?:\.\d+){3}|::1)$/.test(host);

/** Returns the request's URL, or null if its Host header is not trusted. `host` is the address that the server listens on. */
export function urlOf(
  { url = '/', headers }: Pick<IncomingMessage, 'url' | 'headers'>,
  host: string,
): URL | null {
  const href = `http://${headers.host ?? ''}${url}`;
  if (headers.host === undefined || !URL.canParse(href)) return null;
  const parsed = new URL(href);
  const name = parsed.hostname.replace(/^\[|\]$/g, '');
  return isIP(name) !== 0 || name === 'localhost' || name === host.toLowerCase() ? parsed : null;
}
