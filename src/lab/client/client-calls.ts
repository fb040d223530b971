// Tracks which of a user program's pending client calls should advance virtual time. After the program finishes an
// explicit wait, pending calls advance time only when awaited. This lets the program write a file or take a screenshot in
// the middle of a commit.

import type { Answer } from './answer.ts';
import { RawClient } from './raw-client.ts';
import { Snapshot, Transaction } from './transaction.ts';

/** A promise that reports when it is awaited. It must be a subclass, because `await` skips `then` on native promises. */
class WatchedPromise<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise;
  onAwaited?: () => void;

  override then<Value = T, Other = never>(
    onValue?: ((value: T) => Value | PromiseLike<Value>) | null,
    onError?: ((error: unknown) => Other | PromiseLike<Other>) | null,
  ): Promise<Value | Other> {
    this.onAwaited?.();
    return super.then(onValue, onError);
  }
}

export class ClientCalls {
  /** The pending calls. A parked call advances time only if it is awaited. */
  readonly #pending = new Set<{ isAwaited: boolean; isParked: boolean }>();
  readonly #startsParked: boolean;
  readonly #onAwaited: () => void;

  constructor(startsParked: boolean, onAwaited: () => void) {
    this.#startsParked = startsParked;
    this.#onAwaited = onAwaited;
  }

  get needTime(): boolean {
    return [...this.#pending].some(({ isAwaited, isParked }) => isAwaited || !isParked);
  }

  park(): void {
    for (const call of this.#pending) call.isParked = true;
  }

  /** Wraps a client and the objects that it returns. Methods run on the original, so their internal awaits are not tracked. */
  watch<T extends object>(original: T): T {
    return new Proxy(original, {
      get: (_, name) => {
        const member: unknown = Reflect.get(original, name);
        return typeof member === 'function' && name !== 'constructor'
          ? (...args: unknown[]) => this.#wrap(member.apply(original, args))
          : this.#wrap(member);
      },
    });
  }

  #wrap(value: unknown): unknown {
    if (value instanceof Promise) return this.#track(value);
    return value instanceof RawClient || value instanceof Snapshot ? this.watch(value) : value;
  }

  #track(pending: Promise<Answer<unknown>>): Promise<Answer<unknown>> {
    const call = { isAwaited: false, isParked: this.#startsParked };
    this.#pending.add(call);
    const wrapped = pending
      .finally(() => this.#pending.delete(call))
      .then((answer) =>
        answer.ok && answer.value instanceof Transaction
          ? { ...answer, value: this.watch(answer.value) }
          : answer,
      );
    const watched = new WatchedPromise<Answer<unknown>>((resolve) => resolve(wrapped));
    watched.onAwaited = () => {
      call.isAwaited = true;
      this.#onAwaited();
    };
    return watched;
  }
}
