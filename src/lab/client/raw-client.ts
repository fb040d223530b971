// The client for raw keys. Each request is independent of the others. (client-go: rawkv/rawkv.go)

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { RawClientRequest } from '../../tikv/client/request.ts';
import { answerOf, type Answer, type Asked } from './answer.ts';
import { checkArguments } from './options.ts';

export type Pair = readonly [key: string, value: string];

export const pairsOf = (pairs: readonly (readonly [Bytes, Bytes])[]): Pair[] =>
  pairs.map(([key, value]) => [textOf(key), textOf(value)]);

export const valueOf = (value: Bytes | null): string | null =>
  value === null ? null : textOf(value);

/** The first error, or all values. */
export function all<T>(answers: readonly Answer<T>[]): Answer<T[]> {
  const values: T[] = [];
  for (const answer of answers) {
    if (!answer.ok) return answer;
    values.push(answer.value);
  }
  return { ok: true, value: values };
}

/** An error that says "nothing happened" must not hide a write of the batch that did happen, or may have. */
function allWritten(answers: readonly Answer<void>[]): Answer<void> {
  const errors = answers.flatMap((answer) => (answer.ok ? [] : [answer.error]));
  const unknown = errors.find(({ type }) => type === 'undetermined' || type === 'client-died');
  const error = unknown ?? errors[0];
  if (error === undefined) return { ok: true, value: undefined };
  const written = answers.length - errors.length;
  const part =
    written === 0 ? '' : ` ${written} of the batch’s ${answers.length} writes succeeded.`;
  return { ok: false, error: { ...error, message: `${error.message}${part}` } };
}

export class RawClient {
  static {
    checkArguments(this.prototype, {
      put: ['key', 'value'],
      get: ['key'],
      delete: ['key'],
      scan: ['from', 'to', 'limit'],
      compareAndSwap: ['key', 'previous', 'value'],
      batchPut: ['pairs'],
      batchGet: ['keys'],
      batchDelete: ['keys'],
    });
  }

  readonly #ask: (request: RawClientRequest) => Promise<Asked>;

  constructor(ask: (request: RawClientRequest) => Promise<Asked>) {
    this.#ask = ask;
  }

  async put(key: string, value: string): Promise<Answer<void>> {
    const asked = await this.#ask({ type: 'put', key: bytesOf(key), value: bytesOf(value) });
    return answerOf(asked, 'put', () => undefined);
  }

  /** Null: there is no such key. */
  async get(key: string): Promise<Answer<string | null>> {
    const asked = await this.#ask({ type: 'get', key: bytesOf(key) });
    return answerOf(asked, 'get', ({ value }) => valueOf(value));
  }

  async delete(key: string): Promise<Answer<void>> {
    const asked = await this.#ask({ type: 'delete', key: bytesOf(key) });
    return answerOf(asked, 'delete', () => undefined);
  }

  /** In the order of keys, from `from` up to `to`, which is not included. `to` empty: to the last key. */
  async scan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const asked = await this.#ask({ type: 'scan', from: bytesOf(from), to: bytesOf(to), limit });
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

  /** All at the same time. A batch is not a transaction: some keys may be written and others not. */
  async batchPut(pairs: readonly Pair[]): Promise<Answer<void>> {
    return allWritten(await Promise.all(pairs.map(([key, value]) => this.put(key, value))));
  }

  /** The pairs that exist, in the order of `keys`. */
  async batchGet(keys: readonly string[]): Promise<Answer<Pair[]>> {
    const values = all(await Promise.all(keys.map((key) => this.get(key))));
    if (!values.ok) return values;
    const found = keys.flatMap((key, i): Pair[] => {
      const value = values.value[i] ?? null;
      return value === null ? [] : [[key, value]];
    });
    return { ok: true, value: found };
  }

  async batchDelete(keys: readonly string[]): Promise<Answer<void>> {
    return allWritten(await Promise.all(keys.map((key) => this.delete(key))));
  }
}
