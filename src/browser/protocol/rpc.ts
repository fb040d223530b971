// Typed RPC between two threads: one side serves a table of functions, and the other calls them and gets promises.
// Arguments and results are plain data. Expected failures are ordinary results, and a thrown error is rethrown in the
// caller. birpc matches calls with their responses, and this file adds waiting for code and replacing a server.

import { createBirpc, type BirpcReturn, type ChannelOptions } from 'birpc';
import { DamagedData } from './open-database.ts';
import { settledOrStalled } from './downloads.ts';
import { beginWork } from './pending-work.ts';

/** One end of a channel: a worker, a worker's global scope, or a message port. */
export interface Port {
  postMessage(message: unknown, options?: StructuredSerializeOptions): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
  start?(): void;
}

/** The handlers for a table of calls. Each may return its result directly or as a promise. */
export type RpcHandlers<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Awaited<Answer> | Promise<Awaited<Answer>>
    : never;
};

interface SentError {
  readonly name: string;
  readonly message: string;
  readonly damage?: Pick<DamagedData, 'where' | 'what' | 'later'>;
}

/** Structured cloning drops an error's class and fields, so they are sent as data. `e` is a response's error. */
const WITH_ERRORS: Pick<ChannelOptions, 'serialize' | 'deserialize'> = {
  serialize: (message) => (message.e ? { ...message, e: sentError(message.e) } : message),
  deserialize: (message) => (message.e ? { ...message, e: receivedError(message.e) } : message),
};

/** The port also carries other messages, such as the conductor's events, which birpc ignores. */
function listen(port: Port, receive: (message: unknown) => void): void {
  port.addEventListener('message', ({ data }) => receive(data));
  port.start?.();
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
  const respond = async (call: string, args: readonly unknown[]): Promise<unknown> => {
    const needed = prepare(call, args);
    if (needed !== null || queue !== null) await enqueue(needed);
    // Look up the function only now, because preparing a call may add it to the table.
    return finish(call, await functions[call]?.(...args));
  };
  createBirpc(functions, {
    ...WITH_ERRORS,
    post: (message) => port.postMessage(message),
    on: (receive) => listen(port, receive),
    resolver:
      (call) =>
      (...args) =>
        respond(call, args),
    // If a result cannot be cloned, send that error instead. Otherwise the caller would wait forever.
    onGeneralError: () => true,
  });
}

export const nextTask = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, 0));

/** The client side of a connection. */
export interface Caller<Table extends object> {
  readonly call: BirpcReturn<Table>;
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
  readonly endWork: (() => void) | null;
}

export function connect<Table extends object>(first: Port): Caller<Table> {
  const waiting = new Set<PendingCall>();
  let port: Port | null = first;
  let queued: unknown[] = [];
  let failure: Error | null = null;
  let isAbandoned = false;
  let receive: (message: unknown) => void;
  const rpc = createBirpc<Table>(
    {},
    {
      ...WITH_ERRORS,
      post: (message) => (port === null ? queued.push(message) : port.postMessage(message)),
      on: (listener) => listen(first, (receive = listener)),
      // A call may wait for virtual time, or for the user.
      timeout: -1,
      async onRequest({ m: call }, send, resolve) {
        if (failure !== null) throw failure;
        const pending = { call, resolve, endWork: isAbandoned ? null : beginWork(call) };
        waiting.add(pending);
        await send().finally(() => {
          waiting.delete(pending);
          pending.endWork?.();
        });
      },
    },
  );
  const rejectPending = (error: Error): void =>
    void rpc.$rejectPendingCalls(({ reject }) => reject(error));
  return {
    call: rpc,
    abandon() {
      isAbandoned = true;
      for (const { endWork } of waiting) endWork?.();
    },
    fail(error) {
      failure = error;
      rejectPending(error);
    },
    disconnect(answers: Readonly<Record<string, unknown>>, error) {
      port = null;
      queued = [];
      for (const { call, resolve } of waiting) if (call in answers) resolve(answers[call]);
      rejectPending(error);
    },
    connect(next) {
      port = next;
      listen(port, receive);
      for (const request of queued.splice(0)) port.postMessage(request);
    },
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
