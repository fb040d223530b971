// The timestamp oracle. A timestamp is a physical time in milliseconds, multiplied by 2^18, plus a logical counter.
// Saving every timestamp would be too slow, so PD saves a bound ahead of its clock, and hands out timestamps below that
// bound from memory. After a restart it begins above the bound, and therefore above every earlier timestamp, whatever
// its clock says. (PD: pkg/tso/tso.go)

import { assert } from '../../base/assert.ts';
import { holds } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { tsoAboveSavedBound, tsoStaysCleared } from './group-rules.ts';

/** The number of timestamps that fit into one millisecond. */
export const LOGICAL_MAX = 2 ** 18;
/**
 * A safety margin. PD advances the physical part of its timestamps when it lags the clock by more than this. If the
 * physical part would come this close to the saved bound, PD saves a new bound first.
 */
const GUARD_MS = 1;
/** How many times a request is retried when the current millisecond has no timestamps left. After that, it is refused. */
const TRIES_MAX = 10;

export interface TsoState {
  physical: number;
  /** The number of timestamps handed out in the current millisecond. */
  logical: number;
  /** The bound that is on disk, or 0 until the first one has been saved. */
  bound: number;
  /** The bound that is being written, and the physical part that takes effect once the write is durable. */
  saving: { readonly bound: number; readonly physical: number } | null;
}

export const newTsoState = (): TsoState => ({ physical: 0, logical: 0, bound: 0, saving: null });

export type TsoGrant =
  /** The request succeeded, and `timestamp` is the last one of the batch. */
  | { readonly type: 'given'; readonly timestamp: number }
  /** The request must wait for the next update, because this millisecond is used up or PD is still starting. */
  | { readonly type: 'wait' }
  | { readonly type: 'refused'; readonly reason: string };

export class Tso {
  readonly #state: TsoState;
  readonly #windowMs: number;

  constructor(state: TsoState, windowMs: number) {
    this.#state = state;
    this.#windowMs = windowMs;
  }

  /** Hands out `count` consecutive timestamps. `tries` is the number of times that this request has already waited. */
  give(count: number, tries: number): TsoGrant {
    const state = this.#state;
    if (!Number.isSafeInteger(count) || count < 1 || count >= LOGICAL_MAX)
      return { type: 'refused', reason: `${count} timestamps: from 1 to ${LOGICAL_MAX - 1} go` };
    if (state.physical === 0) return { type: 'wait' };
    if (state.logical + count >= LOGICAL_MAX && !this.#raiseWithoutSaving())
      return tries < TRIES_MAX
        ? { type: 'wait' }
        : { type: 'refused', reason: 'timestamps of this millisecond are used up' };
    state.logical += count;
    assert(state.physical < state.bound, 'a timestamp at or above the saved bound');
    return { type: 'given', timestamp: state.physical * LOGICAL_MAX + state.logical };
  }

  /** Moves the physical part toward the clock. If that needs a higher bound, returns the bound to save first. */
  update(nowMs: number): number | null {
    const { physical, logical, bound, saving } = this.#state;
    if (tsoStaysCleared.holds({ physicalMs: physical }) || saving !== null) return null;
    const behind = nowMs - physical > GUARD_MS;
    const crowded = logical > LOGICAL_MAX / 2;
    if (!behind && !crowded) return null;
    const next = behind ? nowMs : physical + 1;
    if (bound - next <= GUARD_MS) return this.#save(next);
    this.#raise(next);
    return null;
  }

  /** Called when the new bound is durable, which allows the physical part to advance. */
  saved(): void {
    const { saving } = this.#state;
    assert(saving !== null, 'no bound was on its way');
    this.#state.bound = saving.bound;
    this.#state.saving = null;
    this.#raise(saving.physical);
  }

  /** Chooses where timestamps resume after startup. Returns the bound that must be saved before any are handed out. */
  begin(savedBoundMs: number, clockMs: number, broken: Broken = []): number {
    const usesClock = holds(tsoAboveSavedBound, { clockMs, savedBoundMs }, broken);
    // The physical part starts at 1 or later, because 0 marks a cleared timestamp.
    return this.#save(usesClock ? Math.max(clockMs, 1) : savedBoundMs + GUARD_MS);
  }

  #save(physical: number): number {
    const bound = physical + this.#windowMs;
    this.#state.saving = { bound, physical };
    return bound;
  }

  #raise(physical: number): void {
    if (physical <= this.#state.physical) return;
    this.#state.physical = physical;
    this.#state.logical = 0;
  }

  /** Advances the physical part by one millisecond. Returns false if the saved bound does not allow that. */
  #raiseWithoutSaving(): boolean {
    const next = this.#state.physical + 1;
    if (this.#state.bound - next <= GUARD_MS) return false;
    this.#raise(next);
    return true;
  }
}
