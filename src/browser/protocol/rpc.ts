// Calls between two threads: a typed table of functions on one side, and the same functions with promises on the other.
// Arguments and results are plain data. A refusal is an ordinary answer, and a thrown error is rethrown in the caller.

import { DamagedData } from './stored.ts';
import { settledOrStalled } from './downloads.ts';
import { beginWork } from './pending-work.ts';

/** One end of a pair: a worker, a worker's own scope, or a message port. */
export interface Port {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
  start?(): void;
}

type Calls<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Promise<Awaited<Answer>>
    : never;
};

/** The functions that answer such calls: at once, or by a promise. */
export type Answering<Table> = {
  readonly [Name in keyof Table]: Table[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Awaited<Answer> | Promise<Awaited<Answer>>
    : never;
};

interface Request {
  readonly call: string;
  readonly id: number;
  readonly args: readonly unknown[];
}

type Answer =
  | { readonly answer: number; readonly value: unknown }
  | { readonly answer: number; readonly error: SentError };

interface SentError {
  readonly name: string;
  readonly message: string;
  readonly damage?: { readonly where: string; readonly what: string; readonly later: boolean };
}

/** Answers calls that come in on the port, each as soon as its function has; `finish` has the last word on an answer. */
export function serve<Table>(
  port: Port,
  table: Answering<Table>,
  finish: (call: string, value: unknown) => unknown = (_call, value) => value,
  /** What a call has to wait for, if anything. Later calls wait behind it, so that the order holds, unless a download fails. */
  prepare: (call: string, args: readonly unknown[]) => Promise<void> | null = () => null,
): void {
  const functions = table as unknown as Record<string, (...args: readonly unknown[]) => unknown>;
  /** The start of the newest call that is waiting. */
  let queue: Promise<unknown> | null = null;
  const waitInLine = (needed: Promise<void> | null): Promise<unknown> => {
    // Each call starts in a task of its own, as if its message had only just come.
    const turn = Promise.all([queue, needed && settledOrStalled(needed)]).then(nextTask);
    const leave = (): void => {
      if (queue === turn) queue = null;
    };
    void turn.then(leave);
    queue = turn;
    return turn.then(() => needed);
  };
  const answer = async ({ call, id, args }: Request) => {
    try {
      const needed = prepare(call, args);
      if (needed !== null || queue !== null) await waitInLine(needed);
      const value = await finish(call, await functions[call]?.(...args));
      port.postMessage({ answer: id, value } satisfies Answer);
    } catch (error) {
      port.postMessage({ answer: id, error: sentError(error) } satisfies Answer);
    }
  };
  port.addEventListener('message', (event) => {
    const request = event.data as Partial<Request>;
    if (request.call !== undefined) void answer(request as Request);
  });
  port.start?.();
}

export const nextTask = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, 0));

/** The calling end. */
export interface Caller<Table> {
  readonly call: Calls<Table>;
  /** The other end was ended on purpose. Its calls stay unanswered, but they are no longer pending work. */
  abandon(): void;
  /** The other end is gone: every call under way, and every later one, fails with this. */
  fail(error: Error): void;
  /**
   * The other end is gone, and `connect` brings the next one: until then calls wait. Those under way get their answer
   * here, or fail.
   */
  disconnect(answers: Answers<Table>, error: Error): void;
  connect(port: Port): void;
}

/** What calls are answered whose other end is gone. */
export type Answers<Table> = {
  readonly [Name in keyof Table]?: Table[Name] extends (...args: never) => infer Answer
    ? Awaited<Answer>
    : never;
};

interface Waiting {
  readonly call: string;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly endWork: (() => void) | null;
}

export function connect<Table>(first: Port): Caller<Table> {
  const waiting = new Map<number, Waiting>();
  let port: Port | null = null;
  let queued: Request[] = [];
  let failed: Error | null = null;
  let calls = 0;
  let isAbandoned = false;
  const hear = (event: MessageEvent) => {
    const answer = event.data as Answer;
    if (answer.answer === undefined) return;
    const waiter = waiting.get(answer.answer);
    waiting.delete(answer.answer);
    waiter?.endWork?.();
    if ('error' in answer) waiter?.reject(receivedError(answer.error));
    else waiter?.resolve(answer.value);
  };
  const attach = (next: Port): void => {
    port = next;
    port.addEventListener('message', hear);
    port.start?.();
    for (const request of queued.splice(0)) port.postMessage(request);
  };
  const send = (name: string, args: readonly unknown[]) =>
    new Promise<unknown>((resolve, reject) => {
      if (failed !== null) return reject(failed);
      calls += 1;
      const endWork = isAbandoned ? null : beginWork(name);
      waiting.set(calls, { call: name, resolve, reject, endWork });
      const request: Request = { call: name, id: calls, args };
      if (port === null) queued.push(request);
      else port.postMessage(request);
    });
  const endAllWork = (): void => waiting.forEach(({ endWork }) => endWork?.());
  const end = (answers: Readonly<Record<string, unknown>>, error: Error): void => {
    for (const { call, resolve, reject } of waiting.values())
      if (call in answers) resolve(answers[call]);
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
      failed = error;
      end({}, error);
    },
    disconnect(answers, error) {
      port = null;
      queued = [];
      end(answers, error);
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

function receivedError(sent: SentError): Error {
  if (sent.damage !== undefined)
    return new DamagedData(sent.damage.where, sent.damage.what, sent.damage.later);
  const error = new Error(sent.message);
  error.name = sent.name;
  return error;
}
