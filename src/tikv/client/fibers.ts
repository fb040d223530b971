// Runs the parts of one operation side by side. Each part is a generator, each has a number, and what it yields is asked under
// that number. The same answers in the same order give the same parts, so answers are all that has to be saved.
// (client-go has goroutines: txnkv/transaction/2pc.go batchExecutor)

import { drain } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { ClientOutcome } from './request.ts';
import type { Answer, Fork, Operation, Part, Wait } from './wait.ts';

export interface Asked {
  readonly fiber: number;
  readonly wait: Wait;
}

interface Fiber {
  readonly id: number;
  readonly body: Part<unknown>;
  /** The group that waits for it to end, if any. */
  readonly group: Group | null;
}

/** The parts of one fork for which a fiber waits. */
interface Group {
  readonly parent: Fiber;
  readonly until: Fork['until'];
  left: number;
  failure: { readonly thrown: unknown } | null;
}

type Step = IteratorResult<Wait | Fork, unknown>;

export class Fibers {
  readonly #fibers = new Map<number, Fiber>();
  readonly #asked: Asked[] = [];
  readonly #dropped: number[] = [];
  #next = 0;
  /** How the operation ended; parts in the background may still be at work. */
  outcome: ClientOutcome | null = null;

  constructor(body: Operation) {
    this.#start(body, null);
  }

  get isOver(): boolean {
    return this.#fibers.size === 0;
  }

  /** The next thing that a part asks for; null: all of them wait. */
  take(): Asked | null {
    return this.#asked.shift() ?? null;
  }

  /** Parts that were ended from outside: what they waited for matters no more. */
  takeDropped(): readonly number[] {
    return drain(this.#dropped);
  }

  feed(id: number, answer: Answer): void {
    const fiber = this.#fibers.get(id);
    assert(fiber !== undefined, 'the part that gets an answer is at work');
    this.#go(fiber, () => fiber.body.next(answer));
  }

  #start(body: Part<unknown>, group: Group | null): void {
    const fiber: Fiber = { id: this.#next++, body, group };
    this.#fibers.set(fiber.id, fiber);
    this.#go(fiber, () => body.next());
  }

  #go(fiber: Fiber, step: () => Step): void {
    let done: Step;
    try {
      done = step();
    } catch (thrown) {
      // An Error is a bug in Loom. Operations end by throwing other values.
      if (thrown instanceof Error) throw thrown;
      return this.#end(fiber, { thrown });
    }
    if (done.done === true) {
      if (fiber.id === 0) this.outcome = done.value as ClientOutcome;
      this.#end(fiber, null);
    } else if (done.value.type === 'fork') this.#fork(fiber, done.value);
    else this.#asked.push({ fiber: fiber.id, wait: done.value });
  }

  #fork(parent: Fiber, { parts, until }: Fork): void {
    if (until === 'none') {
      for (const part of parts) this.#start(part, null);
      return this.#go(parent, () => parent.body.next({ type: 'done' }));
    }
    // One more than there are, so that nobody goes on before all have begun.
    const group: Group = { parent, until, left: parts.length + 1, failure: null };
    for (const part of parts) {
      if (group.left <= 0) return;
      this.#start(part, group);
    }
    this.#leave(group);
  }

  #end(fiber: Fiber, failure: Group['failure']): void {
    this.#fibers.delete(fiber.id);
    const { group } = fiber;
    if (group === null) return;
    group.failure ??= failure;
    const { until } = group;
    if (until === 'first-end' || (until === 'first-failure' && failure !== null)) {
      group.left = 1;
      this.#dropGroup(group);
    }
    this.#leave(group);
  }

  #leave(group: Group): void {
    group.left -= 1;
    if (group.left !== 0) return;
    group.left = -1;
    const { parent, failure: first } = group;
    this.#go(parent, () =>
      first === null ? parent.body.next({ type: 'done' }) : parent.body.throw(first.thrown),
    );
  }

  #dropGroup(group: Group): void {
    for (const fiber of this.#fibers.values()) {
      if (fiber.group !== group) continue;
      this.#fibers.delete(fiber.id);
      this.#dropped.push(fiber.id);
      const place = this.#asked.findIndex((asked) => asked.fiber === fiber.id);
      if (place >= 0) this.#asked.splice(place, 1);
      for (const inner of this.#groupsOf(fiber)) this.#dropGroup(inner);
    }
  }

  /** Groups that this fiber waits for: at most one. */
  #groupsOf(fiber: Fiber): Set<Group> {
    const groups = new Set<Group>();
    for (const { group } of this.#fibers.values()) if (group?.parent === fiber) groups.add(group);
    return groups;
  }
}
