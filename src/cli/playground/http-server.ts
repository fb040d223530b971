// Serves the HTTP requests on one port, using a route table. Every route is read-only.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { NodeId } from '../../tikv/ids.ts';
import type { ServerCall, PlaygroundServices } from './call.ts';
import { Unavailable } from './playground-cluster.ts';
import { FOREIGN_NAME, urlOf } from './host-check.ts';

export interface HttpCall extends ServerCall {
  /** The value of the path's `ID` or `KEY` placeholder, still percent-encoded. */
  readonly argument: string;
  readonly query: URLSearchParams;
}

/** Returns the response body, which is JSON or empty. */
export type HttpRoute = (call: HttpCall) => string;

export interface HttpApi {
  /** The handlers by path. A path may end in the placeholder `ID` or `KEY`. */
  readonly routes: Readonly<Record<string, HttpRoute>>;
  /** Returns the 404 message for an unknown path. */
  readonly help: (call: ServerCall) => string;
}

export interface HttpOptions {
  readonly node: NodeId;
  readonly host: string;
  readonly services: PlaygroundServices;
}

/** Thrown for a request that the playground rejects. It is also printed in the terminal. */
export class HttpRefusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Thrown for a valid request about a store or a Region that does not exist. */
export class NotFound extends Error {}

/** The maximum length of a rejected path when printed in the terminal. */
const PATH_SHOWN = 100;

/** Creates an HTTP server that does not listen on a port. The caller passes it sockets as `connection` events. */
export function httpServer(api: HttpApi, options: HttpOptions): Server {
  return createServer((request, response) => {
    const caller = { cancelled: false };
    response.on('close', () => (caller.cancelled = true));
    void answer(api, options, request, caller).then(
      (body) => send(response, 200, body, body !== ''),
      (error: Error) => sendError(response, error, options),
    );
  });
}

async function answer(
  api: HttpApi,
  { node, host, services }: HttpOptions,
  request: IncomingMessage,
  caller: ServerCall['caller'],
): Promise<string> {
  const url = urlOf(request, host);
  if (url === null) throw new HttpRefusal(403, FOREIGN_NAME);
  if (request.method !== 'GET' && request.method !== 'HEAD')
    throw new HttpRefusal(
      405,
      'The playground’s HTTP API only reads. Use GET, or change the cluster in the playground’s console.',
    );
  const connection = { space: null };
  const call: ServerCall = {
    ...services,
    rpc: 'GET',
    node,
    caller,
    connection,
    host: () => url.hostname,
  };
  const found = routeOf(api, pathOf(request));
  if (found === null) throw new HttpRefusal(404, api.help(call));
  await call.live.reach(node, caller);
  return found.route({ ...call, argument: found.argument, query: url.searchParams });
}

/** Returns the raw request path. `URL` would treat dots and backslashes in a key as path syntax. */
const pathOf = ({ url = '/' }: IncomingMessage): string => url.replace(/\?.*/, '');

function routeOf({ routes }: HttpApi, path: string): { route: HttpRoute; argument: string } | null {
  for (const [pattern, route] of Object.entries(routes)) {
    const stem = pattern.replace(/(?:ID|KEY)$/, '');
    if (stem === pattern ? path === stem : path.startsWith(stem))
      return { route, argument: path.slice(stem.length) };
  }
  return null;
}

/** As in PD, an error about a path's argument is a JSON string, and the others are plain text. */
function sendError(response: ServerResponse, error: Error, { services }: HttpOptions): void {
  if (error instanceof Unavailable) return send(response, 503, error.message);
  if (error instanceof NotFound) return send(response, 404, JSON.stringify(error.message), true);
  const status = error instanceof HttpRefusal ? error.status : 500;
  const reason = status === 500 ? `This is a bug in Loom: ${error.message}` : error.message;
  const path = pathOf(response.req).slice(0, PATH_SHOWN);
  services.notices.add(`Refused ${response.req.method} ${path}. ${reason}`);
  if (status === 400) return send(response, status, JSON.stringify(reason), true);
  send(response, status, reason);
}

function send(response: ServerResponse, status: number, body: string, isJson = false): void {
  response.statusCode = status;
  response.setHeader(
    'Content-Type',
    `${isJson ? 'application/json' : 'text/plain'}; charset=utf-8`,
  );
  response.setHeader('X-Content-Type-Options', 'nosniff');
  if (status === 405) response.setHeader('Allow', 'GET, HEAD');
  response.end(body === '' ? body : `${body}\n`);
}
