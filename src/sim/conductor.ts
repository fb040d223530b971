// The conductor drives the simulation: it owns virtual time, the network, faults, the recording and the journal's order.
// This is a conservative discrete-event simulation. No message is faster than the smallest link latency L, so all nodes
// run a window of up to L in parallel and their results are merged by key. Window boundaries do not affect the outcome.
// Make one call at a time; calls are async because a node may run in another thread.

import { assert } from '../base/assert.ts';
import type { Plain } from '../base/plain.ts';
import { settingsFrom } from '../tikv/config.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../tikv/editions.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { PdCommand } from '../tikv/pd/command.ts';
import { pdRefusalOf } from './ask-pd-copy.ts';
import { copyClock } from './clock.ts';
import type { Command } from './command.ts';
import { issueCommand, commandRefusal, type SimCommandResult } from './carry-out-command.ts';
import type { CommandRefusal } from './commands/refusal.ts';
import { HostDied } from './host.ts';
import { hasDenseTicks, passIdleTicks } from './idle-ticks.ts';
import { isBefore, startOf, type InputKey } from './input-key.ts';
import { bootNode } from './node-lifecycle.ts';
import type { JournalRecord } from './record.ts';
import type { NodeStatuses } from './commands/validation.ts';
import type { IssueOptions } from './commands/table.ts';
import { RECORDING_FORMAT, TIME_MAX, type Recording, type TimedCommand } from './recording.ts';
import { newWorldNode, Simulation, type SimulationOptions, type WorldNode } from './simulation.ts';
import { runInput, runWindow } from './window.ts';

export interface ConductorOptions extends SimulationOptions<Command> {
  readonly base?: Recording['base'];
  /** Called with the new journal records, in order, after every window (batch of inputs) and every command. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
  /** Called between windows, when all nodes are idle and it is safe to save. The simulation waits for the returned promise. */
  readonly betweenWindows?: (conductor: Conductor) => Promise<void> | null;
}

/** The shape of the data that `save` returns. */
interface SavedConductor extends Pick<
  Simulation,
  'now' | 'lastKey' | 'ops' | 'worldRecords' | 'settings' | 'broken' | 'edition' | 'seed'
> {
  readonly nodes: readonly { readonly node: WorldNode; readonly loop: Plain | null }[];
  readonly network: Plain;
  readonly journal: Plain;
  readonly written?: Simulation['written'];
}

/** Copies a node without its host. Starting from a fresh node keeps one object shape, which keeps the hot loops fast. */
const copyOf = (node: WorldNode): WorldNode =>
  Object.assign(newWorldNode(node.id), node, {
    host: null,
    clock: copyClock(node.clock),
    waiting: [...node.waiting],
  });

export class Conductor {
  readonly #options: ConductorOptions;
  readonly #sim: Simulation<Command>;
  /** The edition to upgrade to before running anything new. In a replay it stays at `FIRST_EDITION`. */
  #liveEdition = FIRST_EDITION;

  private constructor(options: ConductorOptions) {
    this.#options = options;
    this.#sim = new Simulation(options);
  }

  /** Starts a cluster at virtual time 0, with every node booted from its empty (or base) disk. */
  static async start(options: ConductorOptions): Promise<Conductor> {
    const conductor = new Conductor(options);
    const sim = conductor.#sim;
    const { seed, cluster } = options;
    const cause = sim.emit({ type: 'world/started', seed, cluster }, null);
    for (const node of sim.nodes.values()) await bootNode(sim, node, cause);
    conductor.#flush();
    return conductor;
  }

  get now(): Micros {
    return this.#sim.now;
  }

  /** The number of records in the journal so far. */
  get records(): number {
    return this.#sim.journal.count;
  }

  get nodes(): NodeStatuses {
    return this.#sim.statuses();
  }

  /** The journal's hash so far, as sixteen digits. */
  hash(): string {
    return this.#sim.journal.digits();
  }

  /** The key of the next input on any node, or null if nothing more will happen. */
  nextKey(): InputKey | null {
    return this.#sim.nextKey();
  }

  /** The time of the next input on any node, or null if nothing more will happen. */
  nextAt(): Micros | null {
    return this.#sim.nextKey()?.[0] ?? null;
  }

  /**
   * Switches from replaying to running live. An older engine version is upgraded only just before the next command or
   * input, so that until then the hash still matches the recording.
   */
  goLive(edition: number): void {
    this.#liveEdition = edition;
  }

  get #needsUpgrade(): boolean {
    return this.#sim.edition < this.#liveEdition;
  }

  async #upgrade(): Promise<void> {
    await issueCommand(this.#sim, { type: 'upgrade', edition: this.#liveEdition });
    this.#flush();
  }

  /**
   * Runs all inputs up to and including `to`, and sets the clock to that time. `stop` is checked after each input: once
   * it returns true, the clock stays there and this method returns true. With `grain` set to `window`, `stop` is
   * checked only after each window, which is faster. While `ignoresTicks` returns true, `stop` may be skipped after
   * idle ticks. (determinism.md#shown-instant, #single-steps)
   */
  async advance(
    to: Micros,
    stop?: () => boolean,
    grain: 'input' | 'window' = 'input',
    ignoresTicks?: () => boolean,
  ): Promise<boolean> {
    const sim = this.#sim;
    const byWindow = stop === undefined || grain === 'window';
    const isDense = hasDenseTicks(sim);
    const end = Math.min(to, TIME_MAX);
    if (this.#needsUpgrade && end > sim.now) await this.#upgrade();
    for (;;) {
      const next = sim.nextKey();
      if (next === null || next[0] > end) break;
      const maySkip = isDense && (byWindow || ignoresTicks?.() === true);
      const until = byWindow ? startOf(Math.min(end + 1, next[0] + sim.network.lookahead)) : null;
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
      const windowEnd = startOf(next[0] + sim.network.lookahead);
      const running = this.#window(next, isBefore(windowEnd, until) ? windowEnd : until);
      if (running !== null) await running;
    }
  }

  /** Moves the clock to `at`. No input may be due before then. */
  moveTo(at: Micros): void {
    const next = this.nextAt();
    assert(next === null || next >= at, 'the clock passes no input that has not run');
    this.#sim.now = Math.max(this.#sim.now, at);
  }

  /** Runs exactly one input. Returns false if there is none. */
  async step(): Promise<boolean> {
    if (this.#needsUpgrade) await this.#upgrade();
    const next = this.#sim.nextKey();
    if (next === null) return false;
    await this.#window(next, null);
    return true;
  }

  /** Carries out a command now and records it. If that is not possible, returns the refusal and records nothing. */
  async give(command: Command, options: IssueOptions = {}): Promise<SimCommandResult> {
    if (this.#needsUpgrade && this.check(command) === null) await this.#upgrade();
    const result = await issueCommand(this.#sim, command, options);
    this.#flush();
    return result;
  }

  /** Returns why a command would be refused now, or null if it would run. */
  check(command: Command): CommandRefusal | null {
    return commandRefusal(command, this.#sim.validationContext());
  }

  /** Returns why PD would refuse this request now, or null. It changes nothing. Call it between windows. */
  pdRefusalOf(request: PdCommand): Promise<string | null> {
    return pdRefusalOf(this.#sim, request);
  }

  get commands(): readonly TimedCommand[] {
    return this.#sim.commands;
  }

  /** Returns a recording that replays the run so far. */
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

  /** Returns each node's disk generation, which increases when the disk is wiped. Hosts use it to name their databases. */
  generations(): [NodeId, number][] {
    return [...this.#sim.nodes.values()].map((node) => [node.id, node.generation]);
  }

  /**
   * Runs one window (batch of inputs), or only the input `from` if `until` is null, and sets the clock to the last
   * input's time. Returns null if it finished synchronously.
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

  /** Returns the whole simulation as plain data, except for its recording and the contents of the hosts' disks. */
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

  /** Migrates every running node to a new host, such as another worker. Call it between windows. The journal is unaffected. */
  async moveNodes(): Promise<void> {
    const sim = this.#sim;
    const move = async (node: WorldNode): Promise<void> => {
      if (node.host === null) return;
      try {
        const { saved } = await node.host.run({ type: 'save' });
        await node.host.stop();
        node.host = await sim.hosts.start(sim.bootOf(node), saved);
      } catch (error) {
        // Ignore a dead host here. It is handled as a crash when the node gets its next input.
        if (!(error instanceof HostDied)) throw error;
      }
    };
    await Promise.all([...sim.nodes.values()].map(move));
  }

  /** The current position, which is the `end` of a recording that stops here. */
  get position(): NonNullable<Recording['end']> {
    const { now, lastKey } = this.#sim;
    return { at: Math.max(now, lastKey?.[0] ?? 0), after: lastKey };
  }

  /** Resumes from a state that `save` returned after `commands` had run. The hosts' disks must be from the same moment. */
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
    for (const { node: savedNode, loop } of state.nodes) {
      const node = sim.node(savedNode.id);
      if (loop !== null) node.host = await options.hosts.start(sim.bootOf(node), loop);
    }
    return conductor;
  }
}
