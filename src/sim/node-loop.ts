// Runs one node through a window of virtual time, taking messages, timers and disk completions in the total order. The
// same code runs in every host; only the disk differs.
// (determinism.md#node-inputs, #node-loop, #power-loss, #disk-commits, #pauses)

import { assert, errorText, must } from '../base/assert.ts';
import { newRng, RngStreams, type Rng } from '../base/rng.ts';
import { newList, NONE, pushed } from '../base/lists.ts';
import { clonePlain, type Plain } from '../base/plain.ts';
import { microsOf } from '../tikv/config.ts';
import { isPdNode, nodeRank, type Micros } from '../tikv/ids.ts';
import { createNode } from '../tikv/node/create-node.ts';
import type {
  DiskImage,
  DiskOp,
  DiskWrite,
  Node,
  NodeInput,
  NodeOutput,
  TimerRequest,
} from '../tikv/node/node.ts';
import { stepOnWrittenRules, type AppendCounts } from '../tikv/node/written-step.ts';
import { writtenIn } from '../tikv/rules/written-rules.ts';
import {
  copyClock,
  instantOf,
  readClock,
  setClock,
  setRate,
  steadyClock,
  type NodeClock,
} from './clock.ts';
import {
  completeWrite,
  dropComplete,
  faultDisk,
  newDisk,
  nextCompletion,
  submit,
  usageOn,
  type DiskState,
  type PendingWrite,
} from './disk.ts';
import type { SimEvent } from './event.ts';
import { isBefore, KIND, inputKeyOf, type InputKey } from './input-key.ts';
import { imageDigest } from './memory-disk.ts';
import type { Arrival, Boot, DiskBackend, RunRequest, RunResult, StepResult } from './host.ts';
import type { RecordId } from './record-id.ts';

type WindowRequest = Extract<RunRequest, { readonly type: 'window' }>;

interface Timer {
  readonly name: string;
  /** `at` is the deadline on the node's own clock. `due` is the virtual time at which that clock will reach it. */
  at: Micros;
  due: Micros;
  n: number;
  cause: RecordId | null;
}

/**
 * Collects the results of one request. Each request gets a new object, because writing to a young object costs the
 * garbage collector less than writing to the long-lived loop.
 */
interface Run {
  steps: readonly StepResult[];
  last: InputKey | null;
  /** The disk operations that completed during the window. They become durable when the window is committed. */
  ops: readonly DiskOp[];
}

const newRun = (): Run => ({ steps: NONE, last: null, ops: NONE });

/** The loop's state as plain data. It does not include the node itself or the contents of its disk. */
interface LoopState {
  clock: NodeClock;
  /**
   * The wall clock of a member of a PD group. Such a node uses `clock` as its monotonic clock, which can drift but
   * never jumps. On other nodes this is null, and `clock` serves both purposes.
   */
  wall: NodeClock | null;
  /** The pending timers, sorted so that the next one to fire is last. */
  timers: Timer[];
  /** The number of timers set so far, which supplies each timer's `n`. */
  timersSet: number;
  disk: DiskState;
  nextRecord: number;
  paused: boolean;
  /** Writes that finished while the node was paused. */
  finished: PendingWrite[];
  /**
   * Counts the appends sent without a commit, so that the node can be stopped if a student's rule makes it send them
   * forever. Null until the node is given a student's rule.
   */
  talk: AppendCounts | null;
}

export interface LoopOptions {
  /** Wraps the node, so that test hosts can clone or freeze its inputs and outputs. */
  readonly wrap?: (node: Node) => Node;
  readonly create?: typeof createNode;
}

export class NodeLoop {
  readonly #boot: Boot;
  readonly #rank: number;
  readonly #backend: DiskBackend;
  readonly #options: LoopOptions;
  readonly #streams: RngStreams;
  #node: Node | null = null;
  #state: LoopState;
  #run = newRun();
  #end: RunResult['end'] = null;
  /** A lower bound on when the next timer or disk completion is due. Messages that arrive earlier skip that check. */
  #nextInternalAt: Micros = 0;
  /** The timer that fired as the node's most recent input, or null if that input was not a timer. */
  #justFired: Timer | null = null;

  constructor(boot: Boot, backend: DiskBackend, options: LoopOptions = {}) {
    this.#boot = boot;
    this.#rank = nodeRank(boot.node);
    this.#backend = backend;
    this.#options = options;
    this.#streams = new RngStreams(boot.seed);
    const hasMonotonicClock = isPdNode(boot.node) && boot.settings['pd.members'] > 1;
    this.#state = {
      clock: hasMonotonicClock ? steadyClock(boot.at, boot.clock.ppm) : copyClock(boot.clock),
      wall: hasMonotonicClock ? copyClock(boot.clock) : null,
      timers: newList(),
      timersSet: 0,
      disk: newDisk(
        {
          fsync: microsOf(boot.settings['disk.fsync']),
          jitter: microsOf(boot.settings['disk.fsync-jitter']),
          rng: diskRng(boot, boot.seed),
        },
        boot.diskFault,
      ),
      nextRecord: boot.nextRecord,
      paused: false,
      finished: [],
      talk: null,
    };
    this.#noteRules(boot.broken);
  }

  #noteRules(rules: readonly string[]): void {
    if (writtenIn(rules) !== null) this.#state.talk ??= { since: 0, appends: {} };
  }

  /** Restores a loop from the state that a `save` request returned. */
  static resumeFrom(
    boot: Boot,
    backend: DiskBackend,
    saved: Plain,
    options: LoopOptions = {},
  ): NodeLoop {
    const loop = new NodeLoop(boot, backend, options);
    const { state, node } = clonePlain(saved) as unknown as { state: LoopState; node: Plain };
    loop.#state = state;
    loop.#node = loop.#create(node);
    return loop;
  }

  #create(saved?: Plain): Node {
    const { node, incarnation, settings, stores, labels, broken, diskFault } = this.#boot;
    const create = this.#options.create ?? createNode;
    const created = create({
      id: node,
      streams: this.#streams,
      incarnation,
      settings,
      stores,
      labels,
      broken,
      diskUsage: usageOn(diskFault),
      ...(saved === undefined ? {} : { saved }),
    });
    return this.#options.wrap === undefined ? created : this.#options.wrap(created);
  }

  /** The state of the simulated disk. It is exposed so that the inspector can show writes that are not durable yet. */
  get disk(): Readonly<DiskState> {
    return this.#state.disk;
  }

  /** Runs a request. The result is a promise only if the disk backend is asynchronous. */
  run(request: RunRequest): RunResult | Promise<RunResult> {
    this.#run = newRun();
    return request.type === 'window' ? this.#runWindow(request) : this.#runBetweenWindows(request);
  }

  /**
   * Fires the next timer, which must be the node's next input and have this `key`. No disk write completes during this
   * call, so there is nothing to commit.
   */
  fireTimer(key: InputKey): RunResult {
    this.#run = newRun();
    this.#fire(key, this.#state.timers.at(-1) as Timer);
    return this.#result();
  }

  /**
   * Returns the time until which the node stays idle, unless a message or command arrives. A tick that only re-arms its
   * timer counts as idle.
   */
  idleUntil(): Micros {
    const { timers, clock, disk, talk } = this.#state;
    const timer = this.#justFired;
    // Ticks cannot be skipped if the clock drifts, because they are then unevenly spaced. Nor can they be skipped under
    // a student's rule, which may read the time.
    if (timer !== timers.at(-1) || clock.ppm !== 0 || talk !== null)
      return this.#nextInternalKey()?.[0] ?? Infinity;
    const ticks = this.#node?.idleTicks?.(timer.name) ?? 0;
    return Math.min(
      timer.due + ticks * (timer.at - clock.shown),
      timers.at(-2)?.due ?? Infinity,
      nextCompletion(disk)?.dueAt ?? Infinity,
    );
  }

  /**
   * Fast-forwards an idle node by skipping all its ticks before `end` except the last. The last tick runs with the same
   * ordering key as if none had been skipped.
   */
  passIdleTicks(end: Micros): RunResult {
    const timer = must(this.#justFired, 'a timer that ticks');
    const period = timer.at - this.#state.clock.shown;
    const skipped = Math.ceil((end - timer.due) / period) - 1;
    if (skipped > 0) {
      this.#node?.skipTicks?.(skipped);
      this.#state.timersSet += skipped - 1;
      const { name, at, due, cause } = timer;
      this.#setTimer(due, { name, at: at + skipped * period }, cause);
    }
    return this.fireTimer([timer.due, KIND.timer, this.#rank, timer.n]);
  }

  #runBetweenWindows(request: Exclude<RunRequest, WindowRequest>): RunResult | Promise<RunResult> {
    this.#nextInternalAt = 0;
    this.#justFired = null;
    switch (request.type) {
      case 'boot':
        return this.#runBoot(request.cause);
      case 'command': {
        const now = this.#localTime(request.key);
        if (request.command.type === 'break-rules') this.#noteRules(request.command.rules);
        this.#step(request.key, request.cause, { type: 'command', now, command: request.command });
        return this.#result();
      }
      case 'reseed':
        this.#streams.reseed(request.seed);
        Object.assign(this.#state.disk.rng, diskRng(this.#boot, request.seed));
        return this.#result();
      case 'pause':
        this.#state.paused = true;
        return this.#result();
      case 'skew':
        this.#skew(request.at, request);
        return this.#result();
      case 'disk':
        faultDisk(this.#state.disk, request.at, request.fault);
        return this.#result();
      case 'resume':
        this.#resume(request.key, request.arrivals);
        return this.#result();
      case 'save':
        assert(this.#node !== null, 'a node is saved after its boot');
        for (const queue of Object.values(this.#state.disk.pending)) dropComplete(queue);
        return {
          ...this.#result(),
          saved: { state: clonePlain(this.#state), node: this.#node.save() } as unknown as Plain,
        };
    }
  }

  #runBoot(cause: RecordId): RunResult | Promise<RunResult> {
    const image = this.#backend.load();
    return image instanceof Promise
      ? image.then((disk) => this.#bootFrom(disk, cause))
      : this.#bootFrom(image, cause);
  }

  #bootFrom(disk: DiskImage, cause: RecordId): RunResult {
    this.#node = this.#create();
    const digest = imageDigest(disk);
    const key = inputKeyOf(this.#boot.at, KIND.command, this.#boot.node, 0);
    this.#step(key, cause, { type: 'boot', now: this.#localTime(key), disk });
    return Object.assign(this.#result(), { digest });
  }

  #runWindow({ from, until, arrivals }: WindowRequest): RunResult | Promise<RunResult> {
    for (let i = 0; i < arrivals.length; i++) {
      const arrival = arrivals[i] as Arrival;
      const { key } = arrival;
      if (!isBefore(key, until)) break;
      if (this.#nextInternalAt <= key[0]) this.#runInternalInputs(key);
      if (this.#end === null) this.#arrive(key, arrival);
    }
    const result = this.#result(this.#runInternalInputs(until));
    const { ops } = this.#run;
    if (ops.length === 0) return result;
    const committed = this.#backend.commit(ops, { from, to: until });
    return committed === undefined ? result : resolveAfter(committed, result);
  }

  /** Runs the timers and disk completions before `until`, and returns the key of the next one. */
  #runInternalInputs(until: InputKey): InputKey | null {
    while (this.#end === null) {
      const key = this.#nextInternalKey();
      if (key === null || !isBefore(key, until)) {
        this.#nextInternalAt = key?.[0] ?? 0;
        return key;
      }
      if (key[1] === KIND.timer) this.#fire(key, this.#state.timers.at(-1) as Timer);
      else this.#complete(key, nextCompletion(this.#state.disk) as PendingWrite);
    }
    return null;
  }

  /** Returns the key of the next disk completion or timer, whichever is earlier. A paused node's timers do not fire. */
  #nextInternalKey(): InputKey | null {
    const { disk, timers, paused } = this.#state;
    const pending = nextCompletion(disk);
    const timer = paused ? undefined : timers.at(-1);
    if (pending !== undefined && (timer === undefined || pending.dueAt <= timer.due))
      return [pending.dueAt, KIND.disk, this.#rank, pending.write.n];
    return timer === undefined ? null : [timer.due, KIND.timer, this.#rank, timer.n];
  }

  #complete(key: InputKey, pending: PendingWrite): void {
    const ops = completeWrite(this.#state.disk, pending);
    const run = this.#run;
    for (let i = 0; i < ops.length; i++) run.ops = pushed(run.ops, ops[i]!);
    run.last = key;
    if (pending.flushed || !pending.write.awaited) return;
    if (this.#state.paused) this.#state.finished.push(pending);
    else this.#persisted(key, pending);
  }

  #arrive(key: InputKey, arrival: Arrival): void {
    const now = this.#localTime(key);
    const { message, from, sent } = arrival;
    if (arrival.word) this.#step(key, sent, { type: 'send-failed', now, to: from, message });
    else this.#step(key, sent, { type: 'message', now, from, message });
  }

  /**
   * Fires a timer. The node usually sets the same timer again, so the timer stays in the list while the node handles
   * it, and is removed afterward only if it was not set again.
   */
  #fire(key: InputKey, timer: Timer): void {
    const { name, n, cause } = timer;
    this.#step(key, cause, { type: 'timer', now: this.#localTime(key), name });
    const { timers } = this.#state;
    if (timers.at(-1)?.n === n) timers.pop();
    this.#justFired = timer;
  }

  #persisted(key: InputKey, pending: PendingWrite): void {
    const { queue, n, sync } = pending.write;
    const durable: SimEvent | null = sync ? { type: 'disk/durable', queue, write: n } : null;
    this.#step(
      key,
      pending.cause,
      { type: 'persisted', now: this.#localTime(key), queue, n },
      durable,
    );
  }

  /** Delivers all inputs that queued up during the pause: first finished writes, then due timers, then messages. */
  #resume(key: InputKey, arrivals: readonly Arrival[]): void {
    const { node } = this.#boot;
    const at = key[0];
    this.#state.paused = false;
    const finished = this.#state.finished;
    this.#state.finished = [];
    for (const pending of finished)
      this.#persisted(inputKeyOf(at, KIND.disk, node, pending.write.n), pending);
    const { timers } = this.#state;
    for (let timer = timers.at(-1); timer !== undefined && timer.due <= at; timer = timers.at(-1))
      this.#fire(inputKeyOf(at, KIND.timer, node, timer.n), timer);
    for (const arrival of arrivals)
      this.#arrive(inputKeyOf(at, KIND.message, node, arrival.key[3]), arrival);
  }

  /** Gives the node one input, and reports everything that results as one step. */
  #step(
    key: InputKey,
    cause: RecordId | null,
    input: NodeInput,
    durable: SimEvent | null = null,
  ): void {
    this.#run.last = key;
    this.#justFired = null;
    if (this.#end !== null) return;
    assert(this.#node !== null, 'a node boots first');
    let output: NodeOutput;
    try {
      const { wall, talk } = this.#state;
      const timed = wall === null ? input : { ...input, wall: readClock(wall, key[0]) };
      output = talk ? stepOnWrittenRules(this.#node, timed, talk) : this.#node.step(timed);
      if (output.timers.length > 0) checkTimers(output, this.#state.clock.shown);
    } catch (error) {
      this.#end = { key, cause, bug: errorText(error) };
      return;
    }
    const { events, messages, writes, timers } = output;
    const firstRecord = this.#state.nextRecord;
    const records = (durable === null ? 0 : 1) + events.length + messages.length;
    let started: readonly SimEvent[] = NONE;
    if (writes.length + timers.length > 0) {
      // Each new timer and disk write remembers the journal record that caused it. That is the first record that this
      // input produces or, if it produces none, the record that caused the input.
      const silent = records === 0 && !writes.some(isSynced);
      const stepCause = silent ? cause : { node: this.#boot.node, n: firstRecord };
      for (let i = 0; i < writes.length; i++) {
        const pending = submit(this.#state.disk, writes[i] as DiskWrite, key[0], stepCause);
        this.#nextInternalAt = Math.min(this.#nextInternalAt, pending.dueAt);
        if (pending.write.sync) started = pushed(started, writeStarted(pending));
      }
      for (let i = 0; i < timers.length; i++)
        this.#setTimer(key[0], timers[i] as TimerRequest, stepCause);
    }
    if (records + started.length === 0) return;
    this.#state.nextRecord += records + started.length;
    this.#run.steps = pushed(this.#run.steps, {
      key,
      cause,
      firstRecord,
      durable,
      events,
      started,
      messages,
    });
    if (output.isLast !== true) return;
    const lastEvent = firstRecord + records - messages.length - 1;
    const bug = output.panic ?? null;
    this.#end = { key, cause: { node: this.#boot.node, n: lastEvent }, bug };
  }

  #setTimer(now: Micros, { name, at }: TimerRequest, cause: RecordId | null): void {
    const { timers, clock } = this.#state;
    let old = timers.length - 1;
    while (old >= 0 && (timers[old] as Timer).name !== name) old--;
    const existing = old < 0 ? undefined : timers[old];
    if (old === timers.length - 1) timers.pop();
    else if (old >= 0) timers.splice(old, 1);
    if (at === null) return;
    const timer = existing ?? { name, at, due: 0, n: 0, cause };
    timer.at = at;
    timer.due = instantOf(clock, at, now + 1);
    timer.n = this.#state.timersSet++;
    timer.cause = cause;
    this.#nextInternalAt = Math.min(this.#nextInternalAt, timer.due);
    let index = timers.push(timer) - 1;
    for (; index > 0 && (timers[index - 1] as Timer).due <= timer.due; index--)
      timers[index] = timers[index - 1] as Timer;
    timers[index] = timer;
  }

  /** Reads the node's local clock at the virtual time of the given input. */
  #localTime(key: InputKey): Micros {
    return readClock(this.#state.clock, key[0]);
  }

  /** Changes the clock's offset and drift, and recomputes the virtual time at which each timer is due. */
  #skew(at: Micros, skew: { offset: Micros; ppm: number }): void {
    const { clock, wall, timers } = this.#state;
    setClock(wall ?? clock, at, skew);
    if (wall !== null) setRate(clock, at, skew.ppm);
    this.#state.timers = timers
      .map((timer) => ({ ...timer, due: instantOf(clock, timer.at, at + 1) }))
      .toSorted((a, b) => b.due - a.due || b.n - a.n);
  }

  #result(next = this.#nextInternalKey()): RunResult {
    return {
      steps: this.#run.steps,
      next: this.#end === null ? next : null,
      last: this.#run.last,
      end: this.#end,
      nextRecord: this.#state.nextRecord,
    };
  }
}

const diskRng = ({ node, incarnation }: Boot, seed: number): Rng =>
  newRng(seed, `disk ${node}#${incarnation}`);

const isSynced = ({ sync }: DiskWrite): boolean => sync;

const resolveAfter = <T>(done: Promise<void>, value: T): Promise<T> => done.then(() => value);

function checkTimers({ timers }: NodeOutput, now: Micros): void {
  for (let i = 0; i < timers.length; i++) {
    const { name, at } = timers[i]!;
    if (at !== null && at <= now)
      throw new Error(`timer ${name} is set to a moment that has passed`);
  }
}

const writeStarted = ({ write: { queue, n, ops }, dueAt }: PendingWrite): SimEvent => ({
  type: 'disk/write-started',
  queue,
  write: n,
  ops: ops.length,
  durableAt: dueAt,
});
