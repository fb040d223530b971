// The client for raw keys. Each request is independent of the others. (client-go: rawkv/rawkv.go)
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { RawClientRequest } from '../../tikv/client/request.ts';
import { KEYS_MAX } from '../syntax/argument-limits.ts';
import { answerOf, type Answer, type Asked } from './answer.ts';
import { checkArguments } from './options.ts';

export type Pair = readonly [key: string, value: string];

export const pairsOf = (pairs: readonly (readonly [Bytes, Bytes])[]): Pair[] =>
  pairs.map(([key, value]) => [textOf(key), textOf(value)]);

export const valueOf = (value: Bytes | null): string | null =>
  value === null ? null : textOf(value);

/** Returns the first error, or else all values. */
export function all<T>(answers: readonly Answer<T>[]): Answer<T[]> {
  const values: T[] = [];
  for (const answer of answers) {
    if (!answer.ok) return answer;
    values.push(answer.value);
  }
  return { ok: true, value: values };
}

/** A request holds at most `KEYS_MAX` keys, so a longer batch becomes several. */
const inRequests = <T>(items: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(items.length / KEYS_MAX) }, (_, i) =>
    items.slice(i * KEYS_MAX, (i + 1) * KEYS_MAX),
  );

/** One request's answer, and how many of its `keys` were certainly written. */
function writtenBy(asked: Asked, type: 'put' | 'delete', keys: number): [Answer<void>, number] {
  const why = asked.ok && asked.outcome?.status === 'undetermined' ? asked.outcome.why : null;
  if (asked.ok && why?.type === 'partly-done') {
    const outcome = { status: 'failed', why: why.rest } as const;
    const message = asked.restMessage ?? '';
    return [answerOf({ ...asked, outcome, message }, type, () => undefined), why.done];
  }
  const answer = answerOf(asked, type, () => undefined);
  return [answer, answer.ok ? keys : 0];
}

/** An error that says "nothing happened" must not hide a write of the batch that did happen, or may have. */
function allWritten(parts: readonly [Answer<void>, number][], keys: number): Answer<void> {
  const errors = parts.flatMap(([answer]) => (answer.ok ? [] : [answer.error]));
  const unknown = errors.find(({ type }) => type === 'undetermined' || type === 'client-died');
  const error = unknown ?? errors[0];
  if (error === undefined) return { ok: true, value: undefined };
  const written = parts.reduce((sum, [, count]) => sum + count, 0);
  const part = written === 0 ? '' : ` ${written} of the batch’s ${keys} writes succeeded.`;
  return { ok: false, error: { ...error, message: `${error.message}${part}` } };
}

/** `isPart` means that the request is one of several for a single batch. */
type AskRaw = (request: RawClientRequest, isPart?: boolean) => Promise<Asked>;

export class RawClient {
  static {
    checkArguments(this.prototype, {
      put: ['key', 'value'],
      get: ['key'],
      delete: ['key'],
      scan: ['from', 'to', 'limit'],
      compareAndSwap: ['key', 'previous', 'value'],
      reverseScan: ['from', 'to', 'limit'],
      scanKeys: ['from', 'to', 'limit'],
      deleteRange: ['from', 'to'],
      batchPut: ['pairs'],
      batchGet: ['keys'],
      batchDelete: ['keys'],
    });
  }

  readonly #ask: AskRaw;
  readonly #sendsPartsSingly: boolean;

  constructor(ask: AskRaw, sendsPartsSingly = false) {
    this.#ask = ask;
    this.#sendsPartsSingly = sendsPartsSingly;
  }

  /** Returns the answer to each request of a batch, with its number of keys. */
  async #askInParts<T>(
    items: readonly T[],
    requestOf: (part: T[]) => RawClientRequest,
  ): Promise<[Asked, number][]> {
    const parts = inRequests(items);
    if (parts.length > 1 && !this.#sendsPartsSingly)
      return Promise.all(
        parts.map(async (part): Promise<[Asked, number]> => [
          await this.#ask(requestOf(part), true),
          part.length,
        ]),
      );
    const answers: [Asked, number][] = [];
    for (const part of parts) {
      const asked = await this.#ask(requestOf(part));
      answers.push([asked, part.length]);
      // The wait was abandoned, perhaps because the cluster was replaced, and a new cluster must not get the rest.
      if (asked.ok && asked.outcome === null) break;
    }
    return answers;
  }

  async put(key: string, value: string): Promise<Answer<void>> {
    const asked = await this.#ask({ type: 'put', key: bytesOf(key), value: bytesOf(value) });
    return answerOf(asked, 'put', () => undefined);
  }

  /** The value is null if the key does not exist. */
  async get(key: string): Promise<Answer<string | null>> {
    const asked = await this.#ask({ type: 'get', key: bytesOf(key) });
    return answerOf(asked, 'get', ({ value }) => valueOf(value));
  }

  async delete(key: string): Promise<Answer<void>> {
    const asked = await this.#ask({ type: 'delete', key: bytesOf(key) });
    return answerOf(asked, 'delete', () => undefined);
  }

  /** Scans in key order from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  async scan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const asked = await this.#ask(scanOf(from, to, limit));
    return answerOf(asked, 'scan', ({ pairs }) => pairsOf(pairs));
  }

  /** Writes only if the key has the value `previous`. Null means that the key must not exist. */
  async compareAndSwap(
    key: string,
    previous: string | null,
    value: string,
  ): Promise<Answer<{ readonly swapped: boolean; readonly previous: string | null }>> {
    const asked = await this.#ask({
      type: 'cas',
      key: bytesOf(key),
      previous: previous === null ? null : bytesOf(previous),
      value: bytesOf(value),
    });
    return answerOf(asked, 'cas', (result) => ({
      swapped: result.succeeded,
      previous: valueOf(result.previous),
    }));
  }

  /** Scans the same range as `scan`, in reverse order. */
  async reverseScan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const asked = await this.#ask({ ...scanOf(from, to, limit), reverse: true });
    return answerOf(asked, 'scan', ({ pairs }) => pairsOf(pairs));
  }

  /** Like `scan`, without the values. */
  async scanKeys(from: string, to: string, limit: number): Promise<Answer<string[]>> {
    const asked = await this.#ask({ ...scanOf(from, to, limit), keyOnly: true });
    return answerOf(asked, 'keys', ({ keys }) => keys.map(textOf));
  }

  /** A batch is not atomic: the writes may succeed in one Region and fail in another. */
  async batchPut(pairs: readonly Pair[]): Promise<Answer<void>> {
    const last = [...new Map(pairs)].map(([key, value]) => [bytesOf(key), bytesOf(value)] as const);
    const parts = await this.#askInParts(last, (part) => ({ type: 'batch-put', pairs: part }));
    return allWritten(
      parts.map(([asked, count]) => writtenBy(asked, 'put', count)),
      last.length,
    );
  }

  /** The pairs that exist, in the order of `keys`. */
  async batchGet(keys: readonly string[]): Promise<Answer<Pair[]>> {
    const parts = await this.#askInParts(keys.map(bytesOf), (part) => ({
      type: 'batch-get',
      keys: part,
    }));
    const found = all(
      parts.map(([asked]) => answerOf(asked, 'read', ({ pairs }) => pairsOf(pairs))),
    );
    return found.ok ? { ok: true, value: found.value.flat() } : found;
  }

  async batchDelete(keys: readonly string[]): Promise<Answer<void>> {
    const distinct = [...new Set(keys)].map(bytesOf);
    const parts = await this.#askInParts(distinct, (part) => ({
      type: 'batch-delete',
      keys: part,
    }));
    return allWritten(
      parts.map(([asked, count]) => writtenBy(asked, 'delete', count)),
      distinct.length,
    );
  }

  /** Deletes the keys from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  async deleteRange(from: string, to: string): Promise<Answer<void>> {
    const asked = await this.#ask({ type: 'delete-range', from: bytesOf(from), to: bytesOf(to) });
    return answerOf(asked, 'delete', () => undefined);
  }
}

const scanOf = (from: string, to: string, limit: number) =>
  ({ type: 'scan', from: bytesOf(from), to: bytesOf(to), limit }) as const;
