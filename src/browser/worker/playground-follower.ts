// Mirrors a playground (a shared cluster on a server) by replaying its commands in this thread's cluster and comparing
// hashes. The user's commands are sent to the playground, and are replayed here like everyone else's. The connection
// closes if the local cluster diverges.

import { workQueue } from '../../base/work-queue.ts';
import {
  TAB_MESSAGE_MAX,
  type FeedSegment,
  type FeedOrder,
  type FeedBatch,
  type FromPlayground,
  type FromTab,
  type Upstream,
} from '../../lab/recording/feed.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { equalPlain } from '../../base/plain.ts';
import { lineRefused, type RefusalKind } from '../../lab/verbs/refusals.ts';
import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import { planOf, RECORDING_FORMAT, type Recording } from '../../sim/recording.ts';
import type { Done, PlaygroundConnection } from '../protocol/session-types.ts';
import { pumpMax } from './advance-frame.ts';
import { Playback } from './playback.ts';
import type { RunningCluster } from './running-cluster.ts';
import type { ActiveCluster } from './active-cluster.ts';

/** The subset of WebSocket that is needed. */
export type FeedSocket = Pick<WebSocket, 'send' | 'close' | 'addEventListener'>;

export interface FollowerOptions {
  readonly cluster: RunningCluster;
  readonly connect: () => FeedSocket;
  /** Replaces the open cluster with one at the start of this recording. */
  readonly open: (recording: Recording) => Promise<Done>;
  /** Adds work to the queue of calls that open and close clusters. `join` already runs in that queue. */
  readonly inTurn: (work: () => Promise<void>) => Promise<void>;
}

/** While the user views the past, the copy gains at most this many records, so the page keeps the viewed ones. */
const HELD_RECORDS = 20_000;
/** The replay time budget per frame. */
const BUDGET_MS = 200;

const INITIAL_STATE: PlaygroundConnection = {
  link: 'connecting',
  pd: '127.0.0.1:2379',
  programs: 0,
  paused: false,
  isClosed: false,
  mayCommand: false,
  behind: 0,
  rolledOver: null,
};

type Reply = Extract<FromPlayground, { type: 'answer' }>;

export class PlaygroundFollower implements Upstream {
  readonly #options: FollowerOptions;
  #state = INITIAL_STATE;
  /** Null once the socket is closed. Messages that it already delivered are still replayed. */
  #socket: FeedSocket | null = null;
  /** The local cluster that mirrors the playground. */
  #copy: ActiveCluster | null = null;
  /** Messages to replay. A `stretch` is a batch of commands, and a `history` starts a new recording. */
  #queue: (FeedSegment | FeedBatch)[] = [];
  #playback: Playback | null = null;
  /** The journal's length when the user began to view the past, or null otherwise. */
  #heldAt: number | null = null;
  /** The id of the last request sent to the playground. `#answers` is keyed by these ids. */
  #lastRequestId = 0;
  readonly #answers = new Map<number, (answered: Reply | null) => void>();
  /** Callbacks waiting for the next message. */
  readonly #waiting: (() => void)[] = [];
  /** Serializes replay work, which both animation frames and pending commands can trigger. */
  readonly #serialize = workQueue();

  constructor(options: FollowerOptions) {
    this.#options = options;
  }

  /** Connects and opens the playground's current history. Returns false if there is no playground. */
  async join(): Promise<boolean> {
    const wasFollowing = this.#state !== INITIAL_STATE;
    this.leave('connecting');
    const socket = this.#options.connect();
    this.#socket = socket;
    this.#set({ isClosed: false });
    socket.addEventListener('open', () => this.#send({ type: 'next' }));
    socket.addEventListener('message', ({ data }: MessageEvent<string>) => {
      if (this.#socket === socket) this.#receive(JSON.parse(data) as FromPlayground);
    });
    // Ignore `error` events, because a `close` event always follows.
    socket.addEventListener('error', () => undefined);
    socket.addEventListener('close', () => this.#socket === socket && this.#disconnect());
    while (this.#socket === socket && this.#queue.length === 0) await this.#nextMessage();
    const first = this.#queue.shift();
    if (first?.type === 'history') await this.#begin(first, null);
    else this.leave(wasFollowing ? 'ended' : 'absent');
    return this.#state.link === 'following';
  }

  /** Whether the local cluster still mirrors the playground's. */
  get follows(): boolean {
    this.leaveIfReplaced();
    return this.#state.link === 'following';
  }

  leaveIfReplaced(): void {
    if (this.#copy !== null && this.#copy !== this.#options.cluster.running) this.leave('private');
  }

  hold(on: boolean): void {
    this.#heldAt = on ? (this.#copy?.lab.conductor.records ?? 0) : null;
  }

  /** Replays received commands for up to one frame. Returns true if the connection has ended or the local copy has diverged. */
  async frame(): Promise<boolean> {
    await this.#serialize(() => this.#replay(this.#heldAt));
    return this.#state.link === 'ended' || this.#state.link === 'differs';
  }

  async more(): Promise<void> {
    if (this.#queue.length === 0 && this.#socket !== null) await this.#nextMessage();
    await this.#serialize(() => this.#replay(null));
  }

  give(command: Command): Promise<RunAnswer> {
    return this.order({ type: 'give', command });
  }

  async step(): Promise<boolean> {
    return (await this.order({ type: 'step' })).ok;
  }

  /** Sends a request to the playground, and resolves once the local copy has caught up with its effect. */
  async order(order: FeedOrder): Promise<RunAnswer> {
    const copy = this.#copy;
    const at = copy?.lab.now() ?? 0;
    const refused = (kind: RefusalKind, reason: string): RunAnswer =>
      lineRefused({ kind, reason }, at);
    const message = { type: 'order', id: ++this.#lastRequestId, order } as const;
    if (new Blob([JSON.stringify(message)]).size > TAB_MESSAGE_MAX)
      return refused(
        'value-too-large',
        t('A page can send a playground at most 1 MiB at once. Use a smaller value.'),
      );
    const reply = await new Promise<Reply | null>((resolve) => {
      if (this.#socket === null) return resolve(null);
      this.#answers.set(message.id, resolve);
      this.#send(message);
    });
    if (reply === null)
      return refused(
        'disconnected',
        t('The connection to the playground ended before it answered.'),
      );
    const isBehind = (): boolean => copy !== null && copy.lab.conductor.records < reply.records;
    while (reply.answer.ok && this.follows && this.#copy === copy && isBehind()) await this.more();
    return reply.answer;
  }

  async #replay(heldAt: number | null): Promise<void> {
    const { cluster, inTurn } = this.#options;
    const deadline = performance.now() + BUDGET_MS;
    await cluster.outbox.waitForPage();
    while (this.follows && performance.now() < deadline) {
      const next = this.#queue[0];
      const copy = this.#copy;
      if (next === undefined && this.#socket === null) this.leave('ended');
      if (next === undefined || copy === null) return;
      const { conductor } = copy.lab;
      if (heldAt !== null && (next.type === 'history' || conductor.records > heldAt + HELD_RECORDS))
        return;
      if (next.type === 'stretch') await this.#replayBatch(copy, next);
      else {
        this.#queue.shift();
        const rolledOver = {
          count: (this.#state.rolledOver?.count ?? 0) + 1,
          skipped: next.skipped,
        };
        await inTurn(async () => {
          if (this.follows) await this.#begin(next, rolledOver);
        });
      }
    }
  }

  async #replayBatch(copy: ActiveCluster, batch: FeedBatch): Promise<void> {
    const { cluster } = this.#options;
    const { lab, underWay, judging } = copy;
    const { conductor } = lab;
    if (this.#playback === null) {
      // Request the next part now, so that it arrives while this one is being replayed.
      this.#send({ type: 'next' });
      this.#playback = new Playback(conductor, batch, (check) => {
        const isSame = check.hash === (batch.hash ?? check.hash);
        if (!isSame || !check.fits || check.dropped.length > 0) this.leave('differs');
        return Promise.resolve();
      });
    }
    const context = {
      conductor,
      playback: this.#playback,
      underWay,
      judging,
      goal: null,
      hasCommand: () => false,
    };
    const isDone = await lab.serve(
      () => cluster.running === copy && pumpMax(context, () => performance.now()),
    );
    if (cluster.running === copy) cluster.outbox.flush(conductor.now);
    if (!this.follows || this.#copy !== copy) return;
    if (isDone) {
      this.#queue.shift();
      this.#playback = null;
    }
    const newest = this.#queue.findLast((each) => each.type === 'stretch') ?? batch;
    const behind = Math.max(0, newest.end.at + newest.ahead - conductor.now);
    this.#set({ behind: Math.floor(behind / 1_000_000) });
  }

  async #begin(
    { plan, dialect }: FeedSegment,
    rolledOver: PlaygroundConnection['rolledOver'],
  ): Promise<void> {
    const { cluster, open } = this.#options;
    this.#release();
    cluster.dialect = dialect;
    const done = await open({ format: RECORDING_FORMAT, ...planOf(plan), commands: [], end: null });
    if (!done.ok || cluster.running === null) return this.leave('differs');
    this.#copy = cluster.running;
    this.#copy.playback = null;
    this.#copy.lab.upstream = this;
    this.#set({ link: 'following', rolledOver });
  }

  #receive(message: FromPlayground): void {
    if (message.type === 'status') this.#set({ ...message.status, mayCommand: message.mayCommand });
    else if (message.type === 'answer') {
      this.#answers.get(message.id)?.(message);
      this.#answers.delete(message.id);
    } else this.#queue.push(message);
    this.wake();
  }

  #nextMessage(): Promise<void> {
    return new Promise((resolve) => void this.#waiting.push(resolve));
  }

  wake(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #send(message: FromTab): void {
    this.#socket?.send(JSON.stringify(message));
  }

  #disconnect(): void {
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
    for (const resolve of this.#answers.values()) resolve(null);
    this.#answers.clear();
    this.#set({ isClosed: true, programs: 0 });
    this.wake();
  }

  /** Detaches the local copy from the playground, making it an ordinary cluster. */
  #release(): void {
    if (this.#copy !== null) this.#copy.lab.upstream = null;
    this.#copy = null;
    this.#playback = null;
    this.#heldAt = null;
  }

  /** Stops following the playground, and records the reason in `link`. */
  leave(link: PlaygroundConnection['link']): void {
    this.#disconnect();
    this.#release();
    this.#queue = [];
    this.#set({ link, paused: false, behind: 0, rolledOver: null });
  }

  #set(change: Partial<PlaygroundConnection>): void {
    const { cluster } = this.#options;
    this.#state = { ...this.#state, ...change };
    if (!equalPlain(this.#state, cluster.state.playground))
      cluster.set({ playground: this.#state });
  }
}
