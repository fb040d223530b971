// The conductor owns virtual time, the network, the faults, the recording and the order of the journal. A conservative
// discrete-event simulation: no message is faster than the smallest link latency L, so all nodes run a window of up to
// L in parallel, and what they answer is merged by key. How time is cut into windows changes nothing.
//
// Calls are made one at a time; each is a promise because a node may live in another thread.

import { assert } from '../base/assert.ts';
import type { Plain } from '../base/plain.ts';
import { settingsFrom, type Settings } from '../tikv/config.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../tikv/editions.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import { copyClock } from './clock.ts';
import type { Command } from './command.ts';
import { giveCommand, refusal, type Given } from './carry-out-command.ts';
import type { Refusal } from './commands/refusal.ts';
import { HostDied } from './host.ts';
import { hasDenseTicks, passIdleTicks } from './idle-ticks.ts';
import { isBefore, startOf, type InputKey } from './key.ts';
import { bootNode } from './node-lifecycle.ts';
import type { JournalRecord } from './record.ts';
import type { NodeStatuses } from './commands/refusing.ts';
import type { GiveOptions } from './commands/table.ts';
import { RECORDING_FORMAT, TIME_MAX, type Recording, type TimedCommand } from './recording.ts';
import { newWorldNode, Simulation, type SimulationOptions, type WorldNode } from './simulation.ts';
import { runInput, runWindow } from './window.ts';

export interface ConductorOptions extends SimulationOptions<Command> {
  readonly base?: Recording['base'];
  /** After every window and command, in journal order. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
  /** Between two windows, when nothing is under way in any host: may save the conductor. Time waits for its promise. */
  readonly betweenWindows?: (conductor: Conductor) => Promise<void> | null;
}

/** What `save` gives, as this file reads it back. */
interface SavedConductor {
  readonly nodes: readonly { readonly node: WorldNode; readonly loop: Plain | null }[];
  readonly network: Plain;
  readonly journal: Plain;
  readonly now: Micros;
  readonly lastKey: InputKey | null;
  readonly ops: number;
  readonly worldRecords: number;
  readonly settings: Settings;
  readonly broken: readonly string[];
  readonly written?: Readonly<Record<string, string>>;
  readonly edition: number;
  readonly seed: number;
}

/** A node without its host. Every copy has the shape of a new node, which keeps the loops over nodes fast. */
const copyOf = (node: WorldNode): WorldNode =>
  Object.assign(newWorldNode(node.id), node, {
    host: null,
    clock: copyClock(node.clock),
    waiting: [...node.waiting],
  });

export class Conductor {
  readonly #options: ConductorOptions;
  readonly #sim: Simulation<Command>;
  /** The edition that new history must have at least. A replay upgrades nothing by itself. */
  #liveEdition = FIRST_EDITION;

  private constructor(options: ConductorOptions) {
    this.#options = options;
    this.#sim = new Simulation(options);
  }

  /** A cluster at virtual time 0: every node booted from its empty (or base) disk. */
  static async start(options: ConductorOptions): Promise<Conductor> {
    const conductor = new Conductor(options);
    const sim = conductor.#sim;
    const cause = sim.emit(
      { type: 'world/started', seed: options.seed, cluster: options.cluster },
      null,
    );
    for (const node of sim.nodes.values()) await bootNode(sim, node, cause);
    conductor.#flush();
    return conductor;
  }

  get now(): Micros {
    return this.#sim.now;
  }

  /** How many records the journal has so far. */
  get records(): number {
    return this.#sim.journal.count;
  }

  /** How every node is. */
  get nodes(): NodeStatuses {
    return this.#sim.statuses();
  }

  /** The fingerprint of the journal so far: sixteen digits. */
  hash(): string {
    return this.#sim.journal.digits();
  }

  /** The key of the next input anywhere; null if nothing will happen any more. */
  nextKey(): InputKey | null {
    return this.#sim.nextKey();
  }

  /** The instant of the next input anywhere; null: nothing will happen any more. */
  nextAt(): Micros | null {
    return this.#sim.nextKey()?.[0] ?? null;
  }

  /**
   * What follows is new history, not a replay. A cluster of an earlier edition is upgraded to this one before its next
   * command or input, so until then its hash stays that of its recording.
   */
  goLive(edition: number): void {
    this.#liveEdition = edition;
  }

  get #needsUpgrade(): boolean {
    return this.#sim.edition < this.#liveEdition;
  }

  async #upgrade(): Promise<void> {
    await giveCommand(this.#sim, { type: 'upgrade', edition: this.#liveEdition });
    this.#flush();
  }

  /**
   * Runs all inputs up to and including the instant `to`, or the end of time; then it is that instant. With `stop`, inputs run one at a time, and
   * when `stop` answers true after one, it is that input's instant: returns whether this happened. (determinism.md#shown-instant, #single-steps) A
   * `stop` that is asked after each `window` only costs no haste: then it is the instant of the window's last input.
   * While `ignoresTicks` answers true, `stop` need not be asked after an idle tick.
   */
  async advance(
    to: Micros,
    stop?: () => boolean,
    grain: 'input' | 'window' = 'input',
    ignoresTicks?: () => boolean,
  ): Promise<boolean> {
    const sim = this.#sim;
    const whole = stop === undefined || grain === 'window';
    const isDense = hasDenseTicks(sim);
    const end = Math.min(to, TIME_MAX);
    if (this.#needsUpgrade && end > sim.now) await this.#upgrade();
    for (;;) {
      const next = sim.nextKey();
      if (next === null || next[0] > end) break;
      const maySkip = isDense && (whole || ignoresTicks?.() === true);
      const until = whole ? startOf(Math.min(end + 1, next[0] + sim.network.lookahead)) : null;
      const running =
        maySkip && passIdleTicks(sim, next[0], end + 1)
          ? this.#afterWindow(next)
          : this.#window(next, until);
      if (running !== null) await running;
      if (stop?.() === true) return true;
    }
    sim.now = Math.max(sim.now, end);
    return false;
  }

  /** Runs all inputs before `until`, and leaves the clock at the last of them. */
  async advanceBefore(until: InputKey): Promise<void> {
    const sim = this.#sim;
    for (;;) {
      const next = sim.nextKey();
      if (next === null || !isBefore(next, until)) return;
      const far = startOf(next[0] + sim.network.lookahead);
      const running = this.#window(next, isBefore(far, until) ? far : until);
      if (running !== null) await running;
    }
  }

  /** The clock moves to `at`, with nothing to run until then. */
  moveTo(at: Micros): void {
    const next = this.nextAt();
    assert(next === null || next >= at, 'the clock passes no input that has not run');
    this.#sim.now = Math.max(this.#sim.now, at);
  }

  /** Exactly one input; false if there is none. */
  async step(): Promise<boolean> {
    if (this.#needsUpgrade) await this.#upgrade();
    const next = this.#sim.nextKey();
    if (next === null) return false;
    await this.#window(next, null);
    return true;
  }

  /** Carries out a command now and records it. If that is not possible, returns the refusal and records nothing. */
  async give(command: Command, options: GiveOptions = {}): Promise<Given> {
    if (this.#needsUpgrade && this.check(command) === null) await this.#upgrade();
    const given = await giveCommand(this.#sim, command, options);
    this.#flush();
    return given;
  }

  /** Why a command would be refused now; null if it would be carried out. */
  check(command: Command): Refusal | null {
    return refusal(command, this.#sim.refusing());
  }

  /** The commands of the recording so far. */
  get commands(): readonly TimedCommand[] {
    return this.#sim.commands;
  }

  /** What has been done so far, to be done again. */
  recording(): Recording {
    const { edition = NEWEST_EDITION, seed, cluster, base } = this.#options;
    return {
      format: RECORDING_FORMAT,
      edition,
      seed,
      cluster,
      ...(base === undefined ? {} : { base }),
      commands: [...this.#sim.commands],
      end: { at: this.#sim.now, after: this.#sim.lastKey },
    };
  }

  /** The disk generation of every node: hosts name their databases by it. */
  generations(): [NodeId, number][] {
    return [...this.#sim.nodes.values()].map((node) => [node.id, node.generation]);
  }

  /**
   * Without `until`, the window is the single input `from`. Afterward it is the instant of the window's last input.
   * Returns null if nothing had to be waited for.
   */
  #window(from: InputKey, until: InputKey | null): Promise<void> | null {
    const running = until === null ? runInput(this.#sim, from) : runWindow(this.#sim, from, until);
    return running === null ? this.#afterWindow(from) : this.#afterWaiting(running, from);
  }

  async #afterWaiting(running: Promise<void>, from: InputKey): Promise<void> {
    await running;
    await this.#afterWindow(from);
  }

  #afterWindow(from: InputKey): Promise<void> | null {
    const sim = this.#sim;
    sim.now = Math.max(sim.now, from[0], sim.lastKey?.[0] ?? 0);
    this.#flush();
    return this.#options.betweenWindows?.(this) ?? null;
  }

  #flush(): void {
    const records = this.#sim.journal.take();
    if (records.length > 0) this.#options.onRecords?.(records);
  }

  /** The whole simulation as plain data, without its recording and without what its hosts' disks hold. */
  async save(): Promise<Plain> {
    const sim = this.#sim;
    const nodes: unknown[] = [];
    for (const node of sim.nodeList) {
      const result = await node.host?.run({ type: 'save' });
      nodes.push({ node: copyOf(node), loop: result?.saved ?? null });
    }
    const { now, lastKey, ops, worldRecords, settings, broken, written, edition, seed } = sim;
    const parts = { network: sim.network.save(), journal: sim.journal.save() };
    return {
      nodes,
      ...parts,
      now,
      lastKey,
      ops,
      worldRecords,
      settings,
      broken,
      written,
      edition,
      seed,
    } as unknown as Plain;
  }

  /**
   * Moves every node to the place in which the hosts would start it now. Call it between two windows. It leaves no
   * trace in the journal.
   */
  async moveNodes(): Promise<void> {
    const sim = this.#sim;
    const move = async (node: WorldNode): Promise<void> => {
      if (node.host === null) return;
      try {
        const { saved } = await node.host.run({ type: 'save' });
        await node.host.stop();
        node.host = await sim.hosts.start(sim.bootOf(node), saved);
      } catch (error) {
        // Its host has ended, which is met as a crash when the node is asked next.
        if (!(error instanceof HostDied)) throw error;
      }
    };
    await Promise.all([...sim.nodes.values()].map(move));
  }

  /** How far it has come: what a recording that ends here has as its end. */
  get stand(): NonNullable<Recording['end']> {
    const { now, lastKey } = this.#sim;
    return { at: Math.max(now, lastKey?.[0] ?? 0), after: lastKey };
  }

  /** Goes on from what `save` gave after these commands, over hosts whose disks hold what they held then. */
  static async load(
    options: ConductorOptions,
    saved: Plain,
    commands: readonly TimedCommand[],
  ): Promise<Conductor> {
    const conductor = new Conductor(options);
    const sim = conductor.#sim;
    const state = saved as unknown as SavedConductor;
    sim.network.load(state.network);
    sim.journal.load(state.journal);
    sim.commands = [...commands];
    sim.now = state.now;
    sim.lastKey = state.lastKey;
    sim.ops = state.ops;
    sim.worldRecords = state.worldRecords;
    sim.settings = settingsFrom(state.settings);
    sim.broken = state.broken;
    sim.written = state.written ?? {};
    sim.edition = state.edition;
    sim.seed = state.seed;
    sim.setNodes(state.nodes.map(({ node }) => copyOf(node)));
    for (const {
      node: { id },
      loop,
    } of state.nodes) {
      const node = sim.node(id);
      if (loop !== null) node.host = await options.hosts.start(sim.bootOf(node), loop);
    }
    return conductor;
  }
}
