// Streams the playground's recording to one browser tab. Only the tab's position in the recording is stored, so a slow,
// hidden or frozen tab costs the playground nothing.

import type { WebSocket } from 'ws';
import {
  readFromTab,
  type FeedOrder,
  type FeedBatch,
  type FromPlayground,
} from '../../lab/recording/feed.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { lineRefused, type RefusalKind } from '../../lab/verbs/refusals.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { planOf } from '../../sim/recording.ts';
import type { PlaygroundControl } from './playground-control.ts';

/** The limits on one batch of recorded commands sent to a tab. */
const CHUNK_COMMANDS = 500;
const CHUNK_CHARACTERS = 512 * 1024;
/** Backpressure limit: while more bytes than this are buffered for a tab, nothing is sent to it or read from it. */
const UNSENT_MAX = 1024 * 1024;

const WATCH_ONLY =
  'This tab can only watch. To give commands, open the address that `loom playground` printed, with its secret.';

export class TabFeed {
  readonly #socket: WebSocket;
  readonly #playground: PlaygroundControl;
  readonly #mayCommand: boolean;
  /**
   * The conductor of the segment that the tab is following. A long recording is split into segments, each with its own
   * conductor. The reference is weak, so that a frozen tab cannot keep an old segment in memory.
   */
  #segment: WeakRef<Conductor> | null = null;
  /** How many of the segment's commands have been sent to the tab, and how many it had in total when last checked. */
  #sent = 0;
  #total = 0;
  #lastPosition = '';
  #lastStatusJson = '';
  #wantsBatch = false;
  #pendingRequests = 0;
  #requestQueue: Promise<void> = Promise.resolve();

  constructor(socket: WebSocket, playground: PlaygroundControl, mayCommand: boolean) {
    this.#socket = socket;
    this.#playground = playground;
    this.#mayCommand = mayCommand;
    socket.on('message', (data: Buffer) => this.#receive(data.toString()));
    // Ignore errors, because `ws` closes the connection itself with a suitable close code.
    socket.on('error', () => undefined);
  }

  /** Sends the next batch if the tab has requested one. With `isFinal`, sends it even without a request. */
  async feed(isFinal = false): Promise<void> {
    if (this.#socket.bufferedAmount > UNSENT_MAX) return;
    if (this.#pendingRequests === 0) this.#socket.resume();
    this.#sendStatus();
    const { lab } = this.#playground;
    await lab.serve(() => {
      const { conductor } = lab;
      const isSameSegment = this.#segment?.deref() === conductor;
      if (isSameSegment) this.#total = conductor.commands.length;
      if (!this.#wantsBatch && !(isFinal && isSameSegment)) return;
      if (!isSameSegment) this.#beginSegment(conductor);
      const position = `${conductor.records} ${conductor.now}`;
      if (position === this.#lastPosition) return;
      const chunk = chunkOf(conductor, this.#sent);
      this.#sent += chunk.commands.length;
      // A chunk without a hash is partial, so forget the position to make sure that the rest is sent.
      this.#lastPosition = chunk.hash === null ? '' : position;
      this.#wantsBatch = false;
      this.#send(chunk);
    });
  }

  #sendStatus(): void {
    const { pd, programs, paused } = this.#playground.status();
    const status = { pd, programs, paused };
    if (JSON.stringify(status) === this.#lastStatusJson) return;
    this.#lastStatusJson = JSON.stringify(status);
    this.#send({ type: 'status', status, mayCommand: this.#mayCommand });
  }

  #beginSegment(conductor: Conductor): void {
    const skipped = this.#total - this.#sent;
    this.#send({
      type: 'history',
      plan: planOf(conductor.recording()),
      dialect: this.#playground.lab.dialect,
      skipped,
    });
    this.#segment = new WeakRef(conductor);
    this.#sent = 0;
    this.#total = conductor.commands.length;
    this.#lastPosition = '';
  }

  #send(message: FromPlayground): void {
    this.#socket.send(JSON.stringify(message));
  }

  #receive(text: string): void {
    const message = readFromTab(text);
    if (message === null) return this.#socket.close(1008, 'This is not a message of Loom’s page.');
    if (message.type === 'next') return void (this.#wantsBatch = true);
    // Pause the socket, so that requests run one at a time and later ones queue up in the tab.
    this.#pendingRequests += 1;
    this.#socket.pause();
    this.#requestQueue = this.#requestQueue.then(async () => {
      const answer = await this.#execute(message.order).catch((error: unknown) =>
        this.#refuse(
          'bug',
          `The playground could not do this, which is a bug in Loom: ${String(error)}`,
        ),
      );
      const { records } = this.#playground.lab.conductor;
      this.#sendStatus();
      this.#send({ type: 'answer', id: message.id, answer, records });
      this.#pendingRequests -= 1;
      if (this.#pendingRequests === 0 && this.#socket.bufferedAmount <= UNSENT_MAX)
        this.#socket.resume();
    });
  }

  async #execute(order: FeedOrder): Promise<RunAnswer> {
    const playground = this.#playground;
    if (!this.#mayCommand) return this.#refuse('watch-only', WATCH_ONLY);
    if (order.type === 'give') return playground.give(order.command);
    playground.setPaused(order.type === 'step' || order.on);
    if (order.type === 'step') return playground.run('step');
    return { ok: true, kind: 'time', at: playground.lab.now() };
  }

  #refuse(kind: RefusalKind, reason: string): RunAnswer {
    return lineRefused({ kind, reason }, this.#playground.lab.now());
  }
}

function chunkOf(conductor: Conductor, from: number): FeedBatch {
  const commands = [];
  let characters = 0;
  for (const timed of conductor.commands.slice(from, from + CHUNK_COMMANDS)) {
    if (characters > CHUNK_CHARACTERS) break;
    characters += JSON.stringify(timed).length;
    commands.push(timed);
  }
  const next = conductor.commands[from + commands.length];
  const end = next === undefined ? conductor.position : { at: next.at, after: next.after };
  const hash = next === undefined ? conductor.hash() : null;
  return { type: 'stretch', commands, end, hash, ahead: conductor.position.at - end.at };
}
