// Runs PD's schedulers. Each looks for work periodically, and backs off when it finds none. (PD:
// pkg/schedule/schedulers/scheduler_controller.go)

import type { Micros, StoreId } from '../ids.ts';
import { balanceLeader, balanceRegion, evictLeader, grantLeader } from './balance.ts';
import type { SchedulerCommand } from './command.ts';
import { balanceHotRegion } from './hot-region.ts';
import type { SchedulerInfo } from './operator-types.ts';
import type { Proposal } from './proposal.ts';
import { EVICT_SLOW_STORE, nextEviction, type Eviction } from './slow-store.ts';
import type { KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

/** The minimum and maximum interval between two runs of a scheduler. (PD: 10 ms to 5 s) */
const INTERVAL_MIN = 200_000;
const INTERVAL_MAX = 3_200_000;

export const SCHEDULER_NAMES = [
  'balance-leader-scheduler',
  'balance-region-scheduler',
  'balance-hot-region-scheduler',
  'evict-leader-scheduler',
  'grant-leader-scheduler',
  EVICT_SLOW_STORE,
] as const;
export type SchedulerName = (typeof SCHEDULER_NAMES)[number];

/** The schedulers that apply to specific stores. */
export const STORE_SCHEDULERS = ['evict-leader-scheduler', 'grant-leader-scheduler'] as const;
type StoreScheduler = (typeof STORE_SCHEDULERS)[number];
export const isForStores = (name: SchedulerName): name is StoreScheduler =>
  STORE_SCHEDULERS.some((each) => each === name);

/** The schedulers that a new PD starts with. */
const DEFAULTS: readonly SchedulerName[] = SCHEDULER_NAMES.slice(0, 3);

interface Scheduler extends Eviction {
  readonly name: SchedulerName;
  readonly pausedUntil: Micros | null;
  readonly stores: readonly StoreId[];
  readonly interval: Micros;
  readonly nextAt: Micros;
}

/** The part of a scheduler that is stored on PD's disk. */
export type StoredScheduler = Pick<Scheduler, 'name' | 'stores'>;

export type SavedSchedulers = readonly Scheduler[];

/** Resolves a name typed with or without `-scheduler` to PD's name. Returns null if there is no such scheduler. */
export function schedulerNamed(text: string): SchedulerName | null {
  const word = text.toLowerCase();
  return SCHEDULER_NAMES.find((name) => name === word || name === `${word}-scheduler`) ?? null;
}

export class Schedulers {
  #list: Scheduler[];

  constructor(saved?: SavedSchedulers) {
    this.#list = [...(saved ?? DEFAULTS.map((name) => newScheduler({ name, stores: [] }, 0)))];
  }

  static from(stored: readonly StoredScheduler[], now: Micros): Schedulers {
    return new Schedulers(stored.map((each) => newScheduler(each, now)));
  }

  infos(): SchedulerInfo[] {
    return this.#list.map(({ name, pausedUntil, stores }) => ({ name, pausedUntil, stores }));
  }

  stored(): StoredScheduler[] {
    return this.#list.map(({ name, stores }) => ({ name, stores }));
  }

  #find = (name: SchedulerName): Scheduler | undefined =>
    this.#list.find((each) => each.name === name);

  /** Returns whether the named scheduler is running for this store. */
  isFor(name: SchedulerName, store: StoreId): boolean {
    return this.#find(name)?.stores.includes(store) === true;
  }

  /** Whether a scheduler needs the stores' slow scores. */
  get wantsSlowScores(): boolean {
    return this.#find(EVICT_SLOW_STORE) !== undefined;
  }

  /** Checks the slow scores for evict-slow-store-scheduler. Returns the store that was evicted or released, if any. */
  judgeSlowness(
    all: readonly KnownStore[],
    now: Micros,
  ): { readonly store: StoreId; readonly evicted: boolean } | null {
    const before = this.#find(EVICT_SLOW_STORE);
    if (before === undefined || before.pausedUntil !== null) return null;
    const { name, pausedUntil, interval, nextAt } = before;
    const after = { name, pausedUntil, interval, nextAt, ...nextEviction(before, all, now) };
    this.#list = this.#list.map((each) => (each === before ? after : each));
    const [oldStore] = before.stores;
    const [newStore] = after.stores;
    const store = newStore ?? oldStore;
    return store === undefined || oldStore === newStore
      ? null
      : { store, evicted: newStore !== undefined };
  }

  /** Applies the command, or returns the reason why it cannot. */
  change(command: SchedulerCommand, now: Micros): string | null {
    const name = schedulerNamed(command.name);
    if (name === null)
      return `There is no scheduler ${command.name}. Use one of: ${SCHEDULER_NAMES.join(', ')}.`;
    const running = this.#find(name);
    if (command.type !== 'add-scheduler' && running === undefined)
      return `${name} is not running. Start it with: scheduler add ${name}`;
    if (command.type === 'pause-scheduler') this.#pause(name, now + command.duration, now);
    else if (command.type === 'resume-scheduler') this.#pause(name, null, now);
    else if (isForStores(name)) return this.#changeStores(command, name, now);
    else if (command.type === 'remove-scheduler') this.#remove(name);
    else if (running !== undefined) return `${name} is already running.`;
    else this.#set({ name, stores: [] }, now);
    return null;
  }

  #changeStores(
    { type, store }: Extract<SchedulerCommand, { store: StoreId | null }>,
    name: StoreScheduler,
    now: Micros,
  ): string | null {
    const before = this.#find(name)?.stores ?? [];
    const others = before.filter((each) => each !== store);
    if (type === 'add-scheduler') {
      if (store === null) return `${name} needs a store: scheduler add ${name} s1`;
      const other = STORE_SCHEDULERS.find((each) => each !== name && this.isFor(each, store));
      if (other !== undefined)
        return `${other} runs for S${store}. Stop it first: scheduler remove ${other} s${store}`;
      const stores = [...others, store].toSorted((a, b) => a - b);
      this.#set({ name, stores }, now);
      return null;
    }
    if (store !== null && others.length === before.length)
      return `${name} does not run for S${store}, only for ${before.map((each) => `S${each}`).join(', ')}.`;
    if (store === null || others.length === 0) this.#remove(name);
    else this.#set({ name, stores: others }, now);
    return null;
  }

  #set(stored: StoredScheduler, now: Micros): void {
    const others = this.#list.filter(({ name }) => name !== stored.name);
    this.#list = [...others, newScheduler(stored, now)].toSorted(
      (a, b) => SCHEDULER_NAMES.indexOf(a.name) - SCHEDULER_NAMES.indexOf(b.name),
    );
  }

  #remove(name: SchedulerName): void {
    this.#list = this.#list.filter((each) => each.name !== name);
  }

  #pause(name: SchedulerName, until: Micros | null, now: Micros): void {
    this.#list = this.#list.map((each) =>
      each.name === name ? { ...each, pausedUntil: until, nextAt: until ?? now } : each,
    );
  }

  nextAt(): Micros | null {
    const times = this.#list.map(({ nextAt }) => nextAt);
    return times.length === 0 ? null : Math.min(...times);
  }

  /** Runs the schedulers that are due. Returns true if a scheduler's pause has ended. */
  run(now: Micros, view: () => ClusterView, add: (proposal: Proposal) => void): boolean {
    let changed = false;
    // Share one cluster view between the schedulers, and rebuild it only after an operator is added.
    let current: ClusterView | null = null;
    this.#list = this.#list.map((each) => {
      if (each.nextAt > now) return each;
      const ended = each.pausedUntil !== null && each.pausedUntil <= now;
      changed ||= ended;
      const proposal = proposalOfScheduler(each, (current ??= view()));
      if (proposal !== null) {
        add(proposal);
        current = null;
      }
      const interval = proposal === null ? Math.min(each.interval * 2, INTERVAL_MAX) : INTERVAL_MIN;
      return dueIn(each, interval, now);
    });
    return changed;
  }

  /** Makes the schedulers run soon, because a change may have created work for them. */
  hurry(now: Micros): void {
    this.#list = this.#list.map((each) =>
      each.pausedUntil === null && each.nextAt > now + INTERVAL_MIN
        ? dueIn(each, INTERVAL_MIN, now)
        : each,
    );
  }

  save(): SavedSchedulers {
    return this.#list;
  }
}

const newScheduler = ({ name, stores }: StoredScheduler, now: Micros): Scheduler => ({
  name,
  stores,
  pausedUntil: null,
  interval: INTERVAL_MIN,
  nextAt: now + INTERVAL_MIN,
});

const dueIn = (scheduler: Scheduler, interval: Micros, now: Micros): Scheduler => ({
  ...scheduler,
  pausedUntil: null,
  interval,
  nextAt: now + interval,
});

/** Returns the scheduler's current proposal, if any. */
export function proposalOfScheduler(
  { name, stores }: StoredScheduler,
  view: ClusterView,
): Proposal | null {
  switch (name) {
    case 'balance-leader-scheduler':
      return balanceLeader(view);
    case 'balance-region-scheduler':
      return balanceRegion(view);
    case 'balance-hot-region-scheduler':
      return balanceHotRegion(view);
    case 'evict-leader-scheduler':
    case EVICT_SLOW_STORE:
      return evictLeader(view, stores, name);
    case 'grant-leader-scheduler':
      return grantLeader(view, stores);
  }
}
