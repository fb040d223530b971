// Runs the parts of one operation concurrently. Each part is a numbered generator (a fiber) that yields requests.
// Replaying the same responses in order rebuilds the same fibers, so only the responses need to be saved. (client-go uses
// goroutines: txnkv/transaction/2pc.go batchExecutor)

import { drain } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { ClientOutcome } from './request.ts';
import type { WaitResult, Fork, OperationBody, Part, Wait } from './wait.ts';

export interface FiberRequest {
  readonly fiber: number;
  readonly wait: Wait;
}

interface Fiber {
  readonly id: number;
  readonly body: Part<unknown>;
  /** The group that is waiting for this fiber to end, if any. */
  readonly group: Group | null;
}

/** The fibers that were started together by one fork. Their parent fiber waits for them. */
interface Group {
  readonly parent: Fiber;
  readonly until: Fork['until'];
  /** The number of fibers that have not ended yet, or -1 once the parent has resumed. */
  left: number;
  failure: { readonly thrown: unknown } | null;
}

type Step = IteratorResult<Wait | Fork, unknown>;

export class Fibers {
  readonly #fibers = new Map<number, Fiber>();
  readonly #requests: FiberRequest[] = [];
  readonly #dropped: number[] = [];
  #next = 0;
  /** The operation's outcome. Background parts may still be running. */
  outcome: ClientOutcome | null = null;

  constructor(body: OperationBody) {
    this.#start(body, null);
  }

  get isOver(): boolean {
    return this.#fibers.size === 0;
  }

  /** Returns the next request that a part has yielded, or null if all parts are waiting. */
  take(): FiberRequest | null {
    return this.#requests.shift() ?? null;
  }

  /** Returns the fibers that were canceled, so that their pending calls and timers can be cleared. */
  takeDropped(): readonly number[] {
    return drain(this.#dropped);
  }

  feed(id: number, answer: WaitResult): void {
    const fiber = this.#fibers.get(id);
    assert(fiber !== undefined, 'the part that gets an answer is at work');
    this.#resume(fiber, () => fiber.body.next(answer));
  }

  #start(body: Part<unknown>, group: Group | null): void {
    const fiber: Fiber = { id: this.#next++, body, group };
    this.#fibers.set(fiber.id, fiber);
    this.#resume(fiber, () => body.next());
  }

  #resume(fiber: Fiber, step: () => Step): void {
    let result: Step;
    try {
      result = step();
    } catch (thrown) {
      // Rethrow an `Error`, which indicates a bug in Loom. Operations that fail normally throw other values.
      if (thrown instanceof Error) throw thrown;
      return this.#end(fiber, { thrown });
    }
    if (result.done === true) {
      if (fiber.id === 0) this.outcome = result.value as ClientOutcome;
      this.#end(fiber, null);
    } else if (result.value.type === 'fork') this.#fork(fiber, result.value);
    else this.#requests.push({ fiber: fiber.id, wait: result.value });
  }

  #fork(parent: Fiber, { parts, until }: Fork): void {
    if (until === 'none') {
      for (const part of parts) this.#start(part, null);
      return this.#resume(parent, () => parent.body.next({ type: 'done' }));
    }
    // Count one extra part, so that the parent does not resume before all parts have started.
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
    this.#resume(parent, () =>
      first === null ? parent.body.next({ type: 'done' }) : parent.body.throw(first.thrown),
    );
  }

  #dropGroup(group: Group): void {
    for (const fiber of this.#fibers.values()) {
      if (fiber.group !== group) continue;
      this.#fibers.delete(fiber.id);
      this.#dropped.push(fiber.id);
      const index = this.#requests.findIndex((request) => request.fiber === fiber.id);
      if (index >= 0) this.#requests.splice(index, 1);
      for (const inner of this.#groupsOf(fiber)) this.#dropGroup(inner);
    }
  }

  /** Returns the groups that this fiber is waiting for. There is at most one. */
  #groupsOf(fiber: Fiber): Set<Group> {
    const groups = new Set<Group>();
    for (const { group } of this.#fibers.values()) if (group?.parent === fiber) groups.add(group);
    return groups;
  }
}
