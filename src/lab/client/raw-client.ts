// The client for raw keys. Each request is independent of the others. (client-go: rawkv/rawkv.go)
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { PlainRequest } from '../../tikv/client/request.ts';
import { KEYS_MAX } from '../syntax/argument-limits.ts';
import { answerOf, type Answer, type RequestResult } from './answer.ts';
import { checkArguments } from './options.ts';

export type Pair = readonly [key: string, value: string];

export const pairsOf = (pairs: readonly (readonly [Bytes, Bytes])[]): Pair[] =>
  pairs.map(([key, value]) => [textOf(key), textOf(value)]);

export const textOfValue = (value: Bytes | null): string | null =>
  value === null ? null : textOf(value);

/** Returns the first error, or else all values. */
export function combineAnswers<T>(answers: readonly Answer<T>[]): Answer<T[]> {
  const values: T[] = [];
  for (const answer of answers) {
    if (!answer.ok) return answer;
    values.push(answer.value);
  }
  return { ok: true, value: values };
}

/** Splits a batch into chunks of at most `KEYS_MAX` keys, the limit for one request. */
const chunksOf = <T>(items: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(items.length / KEYS_MAX) }, (_, i) =>
    items.slice(i * KEYS_MAX, (i + 1) * KEYS_MAX),
  );

/** Returns a write request's result and the number of keys that were definitely written. */
function writeResult(
  response: RequestResult,
  type: 'put' | 'delete',
  keyCount: number,
): [Answer<void>, number] {
  const why =
    response.ok && response.outcome?.status === 'undetermined' ? response.outcome.why : null;
  if (response.ok && why?.type === 'partly-done') {
    const outcome = { status: 'failed', why: why.rest } as const;
    const message = response.restMessage ?? '';
    return [answerOf({ ...response, outcome, message }, type, () => undefined), why.done];
  }
  const answer = answerOf(response, type, () => undefined);
  return [answer, answer.ok ? keyCount : 0];
}

/**
 * Combines the responses to a batch's requests, each given with its number of keys. The error reports any writes that
 * succeeded or may have, so that the caller does not mistake a failed batch for a no-op.
 */
function batchWriteAnswer(
  responses: readonly [RequestResult, number][],
  type: 'put' | 'delete',
  keyCount: number,
): Answer<void> {
  const parts = responses.map(([response, count]) => writeResult(response, type, count));
  const errors = parts.flatMap(([answer]) => (answer.ok ? [] : [answer.error]));
  const uncertain = errors.find(({ type }) => type === 'undetermined' || type === 'client-died');
  const error = uncertain ?? errors[0];
  if (error === undefined) return { ok: true, value: undefined };
  const written = parts.reduce((sum, [, count]) => sum + count, 0);
  const part = written === 0 ? '' : ` ${written} of the batch’s ${keyCount} writes succeeded.`;
  return { ok: false, error: { ...error, message: `${error.message}${part}` } };
}

/** `isPart` means that the request is one of several for a single batch. */
type SendRaw = (request: PlainRequest, isPart?: boolean) => Promise<RequestResult>;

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

  readonly #send: SendRaw;
  readonly #sendsPartsSingly: boolean;

  constructor(send: SendRaw, sendsPartsSingly = false) {
    this.#send = send;
    this.#sendsPartsSingly = sendsPartsSingly;
  }

  /** Sends a batch as one or more requests, and returns each response with its number of keys. */
  async #sendInParts<T>(
    items: readonly T[],
    requestOf: (part: T[]) => PlainRequest,
  ): Promise<[RequestResult, number][]> {
    const parts = chunksOf(items);
    if (parts.length > 1 && !this.#sendsPartsSingly)
      return Promise.all(
        parts.map(async (part): Promise<[RequestResult, number]> => [
          await this.#send(requestOf(part), true),
          part.length,
        ]),
      );
    const answers: [RequestResult, number][] = [];
    for (const part of parts) {
      const response = await this.#send(requestOf(part));
      answers.push([response, part.length]);
      // Stop if the request was abandoned. The cluster may have been replaced, and the new one must not receive the rest.
      if (response.ok && response.outcome === null) break;
    }
    return answers;
  }

  async put(key: string, value: string): Promise<Answer<void>> {
    const response = await this.#send({ type: 'put', key: bytesOf(key), value: bytesOf(value) });
    return answerOf(response, 'put', () => undefined);
  }

  /** Reads a key. The value is null if the key does not exist. */
  async get(key: string): Promise<Answer<string | null>> {
    const response = await this.#send({ type: 'get', key: bytesOf(key) });
    return answerOf(response, 'get', ({ value }) => textOfValue(value));
  }

  async delete(key: string): Promise<Answer<void>> {
    const response = await this.#send({ type: 'delete', key: bytesOf(key) });
    return answerOf(response, 'delete', () => undefined);
  }

  /** Scans in key order from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  async scan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const response = await this.#send(scanOf(from, to, limit));
    return answerOf(response, 'scan', ({ pairs }) => pairsOf(pairs));
  }

  /** Writes only if the key has the value `previous`. Null means that the key must not exist. */
  async compareAndSwap(
    key: string,
    previous: string | null,
    value: string,
  ): Promise<Answer<{ readonly swapped: boolean; readonly previous: string | null }>> {
    const response = await this.#send({
      type: 'cas',
      key: bytesOf(key),
      previous: previous === null ? null : bytesOf(previous),
      value: bytesOf(value),
    });
    return answerOf(response, 'cas', (result) => ({
      swapped: result.succeeded,
      previous: textOfValue(result.previous),
    }));
  }

  /** Scans the same range as `scan`, in reverse order. */
  async reverseScan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const response = await this.#send({ ...scanOf(from, to, limit), reverse: true });
    return answerOf(response, 'scan', ({ pairs }) => pairsOf(pairs));
  }

  /** Like `scan`, without the values. */
  async scanKeys(from: string, to: string, limit: number): Promise<Answer<string[]>> {
    const response = await this.#send({ ...scanOf(from, to, limit), keyOnly: true });
    return answerOf(response, 'keys', ({ keys }) => keys.map(textOf));
  }

  /** A batch is not atomic: the writes may succeed in one Region and fail in another. */
  async batchPut(pairs: readonly Pair[]): Promise<Answer<void>> {
    const last = [...new Map(pairs)].map(([key, value]) => [bytesOf(key), bytesOf(value)] as const);
    const parts = await this.#sendInParts(last, (part) => ({ type: 'batch-put', pairs: part }));
    return batchWriteAnswer(parts, 'put', last.length);
  }

  /** Returns the key-value pairs for the keys that exist, in the order of `keys`. */
  async batchGet(keys: readonly string[]): Promise<Answer<Pair[]>> {
    const parts = await this.#sendInParts(keys.map(bytesOf), (part) => ({
      type: 'batch-get',
      keys: part,
    }));
    const found = combineAnswers(
      parts.map(([response]) => answerOf(response, 'read', ({ pairs }) => pairsOf(pairs))),
    );
    return found.ok ? { ok: true, value: found.value.flat() } : found;
  }

  async batchDelete(keys: readonly string[]): Promise<Answer<void>> {
    const distinct = [...new Set(keys)].map(bytesOf);
    const parts = await this.#sendInParts(distinct, (part) => ({
      type: 'batch-delete',
      keys: part,
    }));
    return batchWriteAnswer(parts, 'delete', distinct.length);
  }

  /** Deletes the keys from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  async deleteRange(from: string, to: string): Promise<Answer<void>> {
    const response = await this.#send({
      type: 'delete-range',
      from: bytesOf(from),
      to: bytesOf(to),
    });
    return answerOf(response, 'delete', () => undefined);
  }
}

const scanOf = (from: string, to: string, limit: number) =>
  ({ type: 'scan', from: bytesOf(from), to: bytesOf(to), limit }) as const;
