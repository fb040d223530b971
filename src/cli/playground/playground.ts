// Assembles a running playground (a cluster for real TiKV clients) from the cluster, its ports and its housekeeping.

import type { ClusterLab } from '../../lab/lab.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { plural } from '../../projections/state/format.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { PD_NODE, type Micros } from '../../tikv/ids.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import { getReady, startSegment } from './segment.ts';
import { EncodedSplits } from './encoded-splits.ts';
import { Housekeeping } from './housekeeping.ts';
import { PlaygroundCluster, PROGRAM, type PlaygroundClusterOptions } from './playground-cluster.ts';
import { LockTags } from './lock-tags.ts';
import { Notices } from './notices.ts';
import { Ports } from './ports.ts';
import { SpaceGuesses } from './space-guesses.ts';
import type { PlaygroundStatus, PlaygroundControl } from './playground-control.ts';
import { Codec } from './wire/codec.ts';

export interface PlaygroundOptions extends Omit<PlaygroundClusterOptions, 'onTick'> {
  readonly seed: number;
  readonly cluster: ClusterConfig;
  /** The engine version. Defaults to the newest. */
  readonly edition?: number;
  readonly host: string;
  readonly port: number;
  readonly gcLifeTime: Micros;
  /** Prints a line in the terminal. */
  readonly say: (text: string) => void;
}

/** How long to wait for a disconnected program's requests to finish. */
const SETTLE_MS = 500;

export class Playground implements PlaygroundControl {
  readonly live: PlaygroundCluster;
  readonly #options: PlaygroundOptions;
  readonly #ports: Ports;
  readonly #shift: bigint;
  readonly #notices: Notices;
  #settling: NodeJS.Timeout | undefined;

  private constructor(
    options: PlaygroundOptions,
    live: PlaygroundCluster,
    housekeeping: Housekeeping,
  ) {
    const origin = live.lab.world.cluster.program?.origin ?? 0;
    this.live = live;
    this.#options = options;
    this.#notices = new Notices(options.say);
    this.#shift = BigInt(origin) * BigInt(composeTs(1, 0));
    this.#ports = new Ports(
      { ...options, onHangUp: () => this.#afterHangUp() },
      {
        live,
        housekeeping,
        origin,
        spaces: new SpaceGuesses(),
        encodedSplits: new EncodedSplits(),
        notices: this.#notices,
        lockTags: new LockTags(),
        codec: new Codec(this.#shift),
      },
    );
  }

  /**
   * Starts a playground, or returns null if its cluster never elects a leader.
   * @throws the socket's error if PD's port cannot be opened.
   */
  static async start(options: PlaygroundOptions): Promise<Playground | null> {
    const { edition = NEWEST_EDITION, seed, cluster } = options;
    const plan = { edition, seed, cluster };
    // The first election is fast-forwarded, which would put PD's clock ahead of real time. Time it in a dry run, and set
    // the clock back by that much.
    const dryRun = await startSegment(plan, () => undefined);
    if (!(await getReady(dryRun))) return null;
    const origin = Date.now() - Math.ceil(dryRun.lab.now());
    const housekeeping = new Housekeeping(options.gcLifeTime);
    const live = await PlaygroundCluster.start(
      { ...plan, cluster: { ...plan.cluster, program: { client: PROGRAM, origin } } },
      {
        ...options,
        onRecords: (records) => {
          for (const record of records) housekeeping.take(record);
          options.onRecords(records);
        },
        onTick: async () => {
          await housekeeping.tick(live.lab);
          await playground.#ports.follow(live.lab.conductor.nodes);
        },
      },
    );
    const playground: Playground = new Playground(options, live, housekeeping);
    await playground.#ports.follow(live.lab.conductor.nodes);
    live.wake();
    return playground;
  }

  get lab(): ClusterLab {
    return this.live.lab;
  }

  give(command: Command): Promise<RunAnswer> {
    return this.#act((lab) => lab.give(command));
  }

  run(line: string): Promise<RunAnswer> {
    return this.#act((lab) => lab.run(line));
  }

  /** Runs a command, and updates the ports before replying, so that a killed node's port is already closed. */
  #act(work: (lab: ClusterLab) => Promise<RunAnswer>): Promise<RunAnswer> {
    return this.live.inTurn(async (lab) => {
      const answer = await work(lab);
      await this.#ports.follow(lab.conductor.nodes);
      this.live.wake();
      return answer;
    });
  }

  setPaused(paused: boolean): void {
    this.live.setPaused(paused);
  }

  status(): PlaygroundStatus {
    const { host } = this.#options;
    const reachable = host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host;
    const name = reachable.includes(':') ? `[${reachable}]` : reachable;
    return {
      pd: `${name}:${this.#ports.numberOf(PD_NODE)}`,
      programs: this.#ports.programs,
      paused: this.live.isPaused,
      tsShift: `${this.#shift}`,
    };
  }

  async close(): Promise<void> {
    await this.live.close();
    this.#ports.close();
    clearTimeout(this.#settling);
  }

  /** Warns about locks that remain after a program disconnects. This is a guess, since locks do not record their connection. */
  #afterHangUp(): void {
    const before = this.#locks();
    clearTimeout(this.#settling);
    this.#settling = setTimeout(() => {
      const remaining = [...this.#locks()].filter((lock) => before.has(lock)).length;
      if (remaining > 0)
        this.#notices.add(
          `A program disconnected while a transaction held ${plural(remaining, 'lock')}. If nobody finishes it, the next transaction that meets one of its locks resolves it. See: locks`,
        );
    }, SETTLE_MS).unref();
  }

  /** Identifies every lock on the running stores by its transaction and key. */
  #locks(): Set<string> {
    const { transactions, nodes } = this.lab.world;
    const keys = Object.entries(transactions.versions).flatMap(([store, each]) =>
      nodes[store]?.status === 'up' ? each : [],
    );
    return new Set(
      keys.flatMap(({ key, lock }) => (lock === null ? [] : `${lock.startTs} ${key}`)),
    );
  }
}
