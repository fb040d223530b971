// Wraps a client as a simulation node, and routes each input to the method that handles it.

import type { Rng } from '../../base/rng.ts';
import { clonePlain, type Plain } from '../../base/plain.ts';
import { KvClient } from '../client/client.ts';
import { firstLoadOp, LoadRunner } from '../client/load-runner.ts';
import { Relay, type SavedRelay } from '../client/outside.ts';
import type { Settings } from '../config.ts';
import { parseNodeId, type Micros, type NodeId } from '../ids.ts';
import { Outbox } from '../outbox.ts';
import type { StoreLabel } from '../pd/message.ts';
import { firstCall } from './call-ids.ts';
import type { NodeCommand } from './command.ts';
import type { TikvEvent } from './event.ts';
import type { NodeMessage } from './message.ts';
import type { CommonNodeOptions, Node, NodeInput, NodeOutput } from './node.ts';

interface Saved {
  readonly rng: Rng;
  readonly now: Micros;
  readonly client: Plain;
  readonly load: Plain;
  readonly relay: SavedRelay;
}

export interface ClientNodeOptions extends CommonNodeOptions {
  readonly incarnation: number;
  /** The random number generator for the client's workloads. */
  readonly loadRng: Rng;
  readonly labels: readonly StoreLabel[];
}

export class ClientNode implements Node {
  readonly id: NodeId;
  readonly #rng: Rng;
  readonly #settings: Settings;
  readonly #broken: { rules: readonly string[] };
  readonly #out = new Outbox<NodeMessage, TikvEvent>();
  readonly #client: KvClient;
  readonly #load: LoadRunner;
  readonly #relay: Relay;

  constructor(options: ClientNodeOptions, saved?: Plain) {
    const { settings, rng, incarnation, labels } = options;
    const state = saved as unknown as Saved | undefined;
    this.id = options.id;
    this.#rng = rng;
    this.#settings = settings;
    this.#broken = { rules: options.broken };
    const sink = this.#out;
    const first = firstCall(incarnation);
    this.#client = new KvClient(
      {
        sink,
        settings,
        rng,
        labels,
        firstCall: first,
        broken: this.#broken,
        onEnded: (op, request, outcome) => this.#load.onEnded(op, request, outcome),
      },
      state?.client,
    );
    const firstOp = firstLoadOp(parseNodeId(options.id)?.number ?? 0, incarnation);
    this.#load = new LoadRunner(
      {
        client: options.id,
        sink,
        rng: options.loadRng,
        firstOp,
        begin: (op, request) => this.#client.work(op, request),
        unanswered: () => this.#client.underWay(firstOp),
        regionOf: (key) => this.#client.cachedRegion(key),
        isFree: () => this.#client.isFree,
      },
      state?.load,
    );
    this.#relay = new Relay(sink, state?.relay);
    if (state === undefined) return;
    Object.assign(rng, state.rng);
    this.#out.now = state.now;
  }

  /** Handles one input, and returns the messages, timers and events that result from it. */
  step(input: NodeInput): NodeOutput {
    this.#out.now = input.now;
    this.#dispatch(input);
    return this.#out.take();
  }

  #dispatch(input: NodeInput): void {
    switch (input.type) {
      case 'command':
        return this.#onCommand(input.command);
      case 'message':
        return this.#onMessage(input.from, input.message);
      case 'send-failed':
        return this.#onSendFailed(input.to, input.message);
      case 'timer':
        if (this.#relay.onTimer(input.name) || this.#load.onTimer(input.name)) return;
        return this.#client.onTimer(input.name);
      // A client has no disk, so there is nothing to recover when it boots.
      case 'boot':
        return this.#client.refresh();
      case 'persisted':
        return;
    }
  }

  #onCommand(command: NodeCommand): void {
    if (command.type === 'request') this.#client.request(command.op, command.request);
    if (command.type === 'outside') this.#relay.pass(command.op, command.request);
    if (command.type === 'load') this.#load.start(command.load);
    if (command.type === 'load-stop') this.#load.stop('stopped');
    if (command.type === 'load-leave') this.#load.leave();
    if (command.type === 'kill-at') this.#client.setTrap(command.step);
    if (command.type === 'continue-commit') this.#client.continueCommit(command.toEnd);
    if (command.type === 'break-rules') this.#broken.rules = command.rules;
    if (command.type === 'set-labels') this.#client.labels = command.labels;
    if (command.type !== 'configure') return;
    Object.assign(this.#settings, command.changes);
    if ('resolved-ts.enable' in command.changes) this.#client.refresh();
  }

  #onMessage(from: NodeId, message: NodeMessage): void {
    const { type } = message;
    this.#client.onHeardFrom(from);
    if (type !== 'kv-response' && type !== 'txn-response' && type !== 'pd-response') return;
    if (this.#relay.onAnswer(message)) return;
    if (type === 'pd-response') this.#client.onPdResponse(from, message);
    else this.#client.onKvResponse(message);
  }

  #onSendFailed(to: NodeId, message: NodeMessage): void {
    const { type } = message;
    if (type !== 'kv-request' && type !== 'txn-request' && type !== 'pd-request') return;
    if (this.#relay.onSendFailed(message.id)) return;
    if (type === 'pd-request') this.#client.onPdUnreachable(to, message.id);
    else this.#client.onSendFailed(message.id);
  }

  save(): Plain {
    const saved: Saved = {
      rng: { ...this.#rng },
      now: this.#out.now,
      client: this.#client.save(),
      load: this.#load.save(),
      relay: this.#relay.save(),
    };
    return clonePlain(saved) as unknown as Plain;
  }
}
