// Serves a built page over one slow link, with the same caching as GitHub Pages. The browser's own throttling would miss
// requests from workers.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** 1.6 Mbit/s. */
const BYTES_PER_MS = 200;
const ROUND_TRIP_MS = 150;
const PACKET_BYTES = 1400;
const TICK_MS = 5;

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** A bandwidth-limited link. Pending responses share it round-robin, one packet at a time. */
class Link {
  readonly #queue: { readonly response: ServerResponse; readonly body: Buffer }[] = [];
  readonly #sent: { readonly at: number; readonly bytes: number }[] = [];
  #freeAt = 0;

  send(response: ServerResponse, body: Buffer): void {
    if (this.#queue.length === 0) this.#freeAt = Math.max(this.#freeAt, Date.now());
    this.#queue.push({ response, body });
  }

  tick(): void {
    while (this.#freeAt <= Date.now()) {
      const next = this.#queue.shift();
      if (next === undefined) return;
      const { response, body } = next;
      if (response.destroyed) continue;
      const bytes = Math.min(body.length, PACKET_BYTES);
      response.write(body.subarray(0, bytes));
      if (bytes === body.length) response.end();
      else this.#queue.push({ response, body: body.subarray(bytes) });
      this.#sent.push({ at: Date.now(), bytes });
      this.#freeAt += bytes / BYTES_PER_MS;
    }
  }

  bytesBetween(from: number, to: number): number {
    const packets = this.#sent.filter(({ at }) => from <= at && at <= to);
    return packets.reduce((sum, { bytes }) => sum + bytes, 0);
  }
}

export interface SlowSite {
  readonly address: string;
  /** Counts the response body bytes sent between two `Date.now()` values. */
  bytesBetween(from: number, to: number): number;
  close(): void;
}

function compressedFiles(folder: string): Map<string, Buffer> {
  const listed = JSON.parse(readFileSync(join(folder, 'files.json'), 'utf8')) as string[];
  const names = ['index.html', 'files.json', 'service-worker.js', ...listed];
  return new Map(names.map((name) => [name, gzipSync(readFileSync(join(folder, name)))]));
}

export async function serveSlowly(folder: string): Promise<SlowSite> {
  const files = compressedFiles(folder);
  const link = new Link();
  const server = createServer(({ url = '' }, response) => {
    const name = url.replaceAll(/^\/|\?.*/g, '') || 'index.html';
    const body = files.get(name);
    if (body === undefined) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': TYPES[extname(name)] ?? 'application/octet-stream',
      'content-encoding': 'gzip',
      'content-length': body.length,
      'cache-control': 'max-age=600',
    });
    return void setTimeout(() => link.send(response, body), ROUND_TRIP_MS);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const timer = setInterval(() => link.tick(), TICK_MS);
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    bytesBetween: (from, to) => link.bytesBetween(from, to),
    close() {
      clearInterval(timer);
      server.close().closeAllConnections();
    },
  };
}
