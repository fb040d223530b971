// Serves the playground's page, and the WebSocket that tabs use to mirror the cluster. Any website can make a browser
// connect to this machine, so requests with an unknown Host header or from another origin are refused.

import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { TAB_MESSAGE_MAX } from '../../lab/recording/feed.ts';
import { builtPage } from '../../package/built-page.ts';
import { serveFolder } from '../../package/server.ts';
import { FOREIGN_NAME, isLoopback, urlOf } from './host-check.ts';
import type { PlaygroundControl } from './playground-control.ts';
import { TabFeed } from './tab-feed.ts';

export interface PageOptions {
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  readonly playground: PlaygroundControl;
  /** The directory of the built page. Defaults to the one in this package. */
  readonly folder?: string;
  /** Whether commands require the secret token from the page's URL. Defaults to true unless the host is a loopback address. */
  readonly needsSecret?: boolean;
}

export interface PageServer {
  /** The page's URL, including the secret token if there is one. */
  readonly address: string;
  /** Sends each tab the rest of the run, then shuts the server down. */
  close(): Promise<void>;
}

const FEED_INTERVAL_MS = 50;
/** How long to wait for a tab to complete the WebSocket closing handshake. */
const CLOSE_TIMEOUT_MS = 300;

const FOREIGN_ORIGIN = 'Only the playground’s own page may open this connection.';

/** Starts the server. If it cannot listen, rejects with Node's own error, such as `EADDRINUSE`. */
export async function servePage(options: PageOptions): Promise<PageServer> {
  const { host, port, playground, folder = builtPage() } = options;
  const { needsSecret = !isLoopback(host) } = options;
  const secret = needsSecret ? randomBytes(16).toString('base64url') : null;
  const sockets = new WebSocketServer({ noServer: true, maxPayload: TAB_MESSAGE_MAX });
  const tabs = new Tabs();
  const upgrade = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    const url = urlOf(request, host);
    if (url === null) return refuse(stream, FOREIGN_NAME);
    if (request.headers.origin !== url.origin || url.pathname !== '/feed')
      return refuse(stream, FOREIGN_ORIGIN);
    const mayCommand = secret === null || isSame(url.searchParams.get('playground') ?? '', secret);
    sockets.handleUpgrade(request, stream, head, (socket) =>
      tabs.add(socket, new TabFeed(socket, playground, mayCommand)),
    );
  };
  const served = await serveFolder(folder, port, host, {
    upgrade,
    answers: (request, response) => answerFirst(urlOf(request, host), response),
  });
  return {
    address: secret === null ? served.address : `${served.address}?playground=${secret}`,
    async close() {
      await tabs.close();
      served.close();
    },
  };
}

/** Handles untrusted hosts and the root redirect before any file is served. Returns true if a response was sent. */
function answerFirst(url: URL | null, response: ServerResponse): boolean {
  // Prevent clickjacking by a website that embeds the page in a frame.
  response.setHeader('Content-Security-Policy', "frame-ancestors 'self'");
  if (url === null)
    response.writeHead(403, { 'Content-Type': 'text/plain; charset=utf-8' }).end(FOREIGN_NAME);
  else if (url.pathname === '/' && url.search === '')
    response.writeHead(302, { Location: '/?playground' }).end();
  return response.writableEnded;
}

function refuse(stream: Duplex, reason: string): void {
  stream.on('error', () => undefined);
  const head =
    'HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Type: text/plain; charset=utf-8';
  stream.end(`${head}\r\n\r\n${reason}`, () => stream.destroy());
}

function isSame(given: string, secret: string): boolean {
  const a = Buffer.from(given);
  const b = Buffer.from(secret);
  return a.length === b.length && timingSafeEqual(a, b);
}

/** Tracks the connected browser tabs and sends them periodic updates. The timer runs only while a tab is connected. */
class Tabs {
  readonly #feeds = new Map<WebSocket, TabFeed>();
  #isFeeding = false;

  add(socket: WebSocket, feed: TabFeed): void {
    this.#feeds.set(socket, feed);
    socket.on('close', () => this.#feeds.delete(socket));
    if (!this.#isFeeding) void this.#keepFeeding();
  }

  async #keepFeeding(): Promise<void> {
    this.#isFeeding = true;
    while (this.#feeds.size > 0) {
      await this.#feedAll(false);
      await new Promise((resolve) => setTimeout(resolve, FEED_INTERVAL_MS));
    }
    this.#isFeeding = false;
  }

  async #feedAll(last: boolean): Promise<void> {
    // If an update fails, close only that tab's connection.
    for (const [socket, feed] of this.#feeds) await feed.feed(last).catch(() => socket.close(1011));
  }

  async close(): Promise<void> {
    await this.#feedAll(true);
    const closing = [...this.#feeds.keys()].map(
      (socket) =>
        new Promise<void>((closed) => {
          const timer = setTimeout(() => socket.terminate(), CLOSE_TIMEOUT_MS);
          socket.on('close', () => closed(clearTimeout(timer)));
          socket.close(1001);
        }),
    );
    await Promise.all(closing);
  }
}
