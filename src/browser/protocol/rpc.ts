// Typed RPC between two threads: one side serves a table of functions, and the other calls them and gets promises.
// Arguments and results are plain data. Expected failures are ordinary results, and a thrown error is rethrown in the
// caller.

import { DamagedData } from './open-database.ts';
import { settledOrStalled } from './downloads.ts';
import { beginWork } from './pending-work.ts';

/** One end of a channel: a worker, a worker's global scope, or a message port. */
export interface Port {
  postMessage(message: unknown, options?: StructuredSerializeOptions): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
  start?(): void;
}

type Calls<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Promise<Awaited<Answer>>
    : never;
};

/** The handlers for a table of calls. Each may return its result directly or as a promise. */
export type RpcHandlers<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Awaited<Answer> | Promise<Awaited<Answer>>
    : never;
};

interface Request {
  readonly call: string;
  readonly id: number;
  readonly args: readonly unknown[];
}

/** The response to the request whose id is `answer`. */
type Answer =
  | { readonly answer: number; readonly value: unknown }
  | { readonly answer: number; readonly error: SentError };

interface SentError {
  readonly name: string;
  readonly message: string;
  readonly damage?: Pick<DamagedData, 'where' | 'what' | 'later'>;
}

/** Serves the calls that arrive on the port, replying to each as soon as it completes. `finish` post-processes each result. */
export function serve<Table>(
  port: Port,
  table: RpcHandlers<Table>,
  finish: (call: string, value: unknown) => unknown = (_call, value) => value,
  /** Returns a promise if the call must wait. Later calls queue behind it to preserve order, unless a download fails. */
  prepare: (call: string, args: readonly unknown[]) => Promise<void> | null = () => null,
): void {
  const functions = table as unknown as Record<string, (...args: readonly unknown[]) => unknown>;
  /** Resolves when the last queued call starts. */
  let queue: Promise<unknown> | null = null;
  const enqueue = (needed: Promise<void> | null): Promise<unknown> => {
    // Each call starts in its own task, as if its message had just arrived.
    const ready = Promise.all([queue, needed && settledOrStalled(needed)]).then(nextTask);
    const dequeue = (): void => {
      if (queue === ready) queue = null;
    };
    void ready.then(dequeue);
    queue = ready;
    return ready.then(() => needed);
  };
  const respond = async ({ call, id, args }: Request) => {
    try {
      const needed = prepare(call, args);
      if (needed !== null || queue !== null) await enqueue(needed);
      const value = await finish(call, await functions[call]?.(...args));
      port.postMessage({ answer: id, value } satisfies Answer);
    } catch (error) {
      port.postMessage({ answer: id, error: sentError(error) } satisfies Answer);
    }
  };
  port.addEventListener('message', (event) => {
    const request = event.data as Partial<Request>;
    if (request.call !== undefined) void respond(request as Request);
  });
  port.start?.();
}

export const nextTask = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, 0));

/** The client side of a connection. */
export interface Caller<Table> {
  readonly call: Calls<Table>;
  /** Stops counting unanswered calls as pending work. Call this after deliberately stopping the server. */
  abandon(): void;
  /** Rejects all pending and future calls with this error, because the server is gone. */
  fail(error: Error): void;
  /** Queues new calls until `connect` attaches the next server. Pending calls resolve from `answers`, or are rejected. */
  disconnect(answers: FallbackResults<Table>, error: Error): void;
  connect(port: Port): void;
}

/** The results that pending calls get when the server is gone. */
export type FallbackResults<Table> = {
  readonly [Name in keyof Table]?: Table[Name] extends (...args: never) => infer Answer
    ? Awaited<Answer>
    : never;
};

interface PendingCall {
  readonly call: string;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly endWork: (() => void) | null;
}

export function connect<Table>(first: Port): Caller<Table> {
  const waiting = new Map<number, PendingCall>();
  let port: Port | null = null;
  let queued: Request[] = [];
  let failure: Error | null = null;
  let lastId = 0;
  let isAbandoned = false;
  const onMessage = (event: MessageEvent) => {
    const response = event.data as Answer;
    if (response.answer === undefined) return;
    const waiter = waiting.get(response.answer);
    waiting.delete(response.answer);
    waiter?.endWork?.();
    if ('error' in response) waiter?.reject(receivedError(response.error));
    else waiter?.resolve(response.value);
  };
  const attach = (next: Port): void => {
    port = next;
    port.addEventListener('message', onMessage);
    port.start?.();
    for (const request of queued.splice(0)) port.postMessage(request);
  };
  const send = (name: string, args: readonly unknown[]) =>
    new Promise<unknown>((resolve, reject) => {
      if (failure !== null) return reject(failure);
      lastId += 1;
      const endWork = isAbandoned ? null : beginWork(name);
      waiting.set(lastId, { call: name, resolve, reject, endWork });
      const request: Request = { call: name, id: lastId, args };
      if (port === null) queued.push(request);
      else port.postMessage(request);
    });
  const endAllWork = (): void => waiting.forEach(({ endWork }) => endWork?.());
  const settlePending = (fallbacks: Readonly<Record<string, unknown>>, error: Error): void => {
    for (const { call, resolve, reject } of waiting.values())
      if (call in fallbacks) resolve(fallbacks[call]);
      else reject(error);
    endAllWork();
    waiting.clear();
  };
  attach(first);
  return {
    call: new Proxy({} as Calls<Table>, {
      get:
        (_target, name) =>
        (...args: readonly unknown[]) =>
          send(String(name), args),
    }),
    abandon() {
      isAbandoned = true;
      endAllWork();
    },
    fail(error) {
      failure = error;
      settlePending({}, error);
    },
    disconnect(answers, error) {
      port = null;
      queued = [];
      settlePending(answers, error);
    },
    connect: attach,
  };
}

function sentError(error: unknown): SentError {
  if (error instanceof DamagedData) {
    const { name, message, where, what, later } = error;
    return { name, message, damage: { where, what, later } };
  }
  if (error instanceof Error) return { name: error.name, message: error.message };
  return { name: 'Error', message: String(error) };
}

function receivedError({ name, message, damage }: SentError): Error {
  if (damage !== undefined) return new DamagedData(damage.where, damage.what, damage.later);
  const error = new Error(message);
  error.name = name;
  return error;
}
