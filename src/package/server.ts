// The static file server for the built app, used by `loom serve`, `npm start`, `loom film` and the Playwright fixture.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import compression from '@polka/compression';
import sirv from 'sirv';

export interface Addresses {
  /** The URLs that work only on this computer. */
  readonly local: readonly string[];
  readonly network: readonly string[];
}

export interface Served extends Addresses {
  readonly port: number;
  /** The address to open on this computer. */
  readonly address: string;
  close(): void;
}

/** Hooks for handling non-file requests. */
interface Extras {
  /** Called first for each request. Returns true if it handled the request. */
  readonly answers: (request: IncomingMessage, response: ServerResponse) => boolean;
  readonly upgrade?: (request: IncomingMessage, stream: Duplex, head: Buffer) => void;
}

const EMBED = /^\/(?:index\.html)?\?(?:.*&)?embed(?:&|$)/;

/** Serves a folder over HTTP. Port 0 picks any free port. Rejects with Node's own error, such as `EADDRINUSE`. */
export async function serveFolder(
  folder: string,
  port = 0,
  host = '127.0.0.1',
  extras?: Extras,
): Promise<Served> {
  const compress = compression();
  // With `dev`, sirv checks the disk on each request, so a new build or lesson is served without a restart.
  const files = sirv(folder, { dev: true, etag: true, brotli: true, setHeaders: cacheHashedFiles });
  const server = createServer((request, response) => {
    if (extras?.answers(request, response) === true) return;
    // Drop the Range header, because the page never needs it and sirv throws on a reversed range.
    delete request.headers.range;
    // For embeds, serve a page without the prerendered first screen. Each embed has its own URL, so it would download
    // that screen again.
    if (EMBED.test(request.url ?? '') && existsSync(join(folder, 'embed.html')))
      request.url = '/embed.html';
    compress(request, response, () => files(request, response));
  });
  if (extras?.upgrade !== undefined) server.on('upgrade', extras.upgrade);
  await once(server.listen(port, host), 'listening');
  const bound = server.address() as AddressInfo;
  const { local, network } = addressesOf(host, bound);
  return {
    local,
    network,
    port: bound.port,
    address: local[0] ?? network[0] ?? '',
    close: () => server.close().closeAllConnections(),
  };
}

/** Lets browsers cache build assets indefinitely, which is safe because their names contain a content hash. */
function cacheHashedFiles(response: ServerResponse, path: string): void {
  if (/^\/(?:assets|embed)\/[^/]+-[\w-]{8}\.(?:js|json|css|webp|woff2)$/.test(path))
    response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
}

function addressesOf(host: string, { address, port }: AddressInfo): Addresses {
  const url = (name: string) => `http://${name.includes(':') ? `[${name}]` : name}:${port}/`;
  if (/^127\.|^::1$/.test(address)) return { local: [url(host)], network: [] };
  if (address !== '0.0.0.0' && address !== '::') return { local: [], network: [url(host)] };
  const network = Object.values(networkInterfaces())
    .flatMap((entries) => entries ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal);
  return { local: [url('localhost')], network: network.map((entry) => url(entry.address)) };
}
