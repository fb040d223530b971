// Gives PD and each store a port that is open while the node has power. A dead node refuses connections, as a dead
// process does, and it gets the same port back when it restarts.

import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { NodeStatuses } from '../../sim/commands/refusing.ts';
import { parseNodeId, PD_NODE, type NodeId } from '../../tikv/ids.ts';
import type { Services } from './call.ts';
import { GrpcServer } from './grpc-server.ts';
import type { Connection } from './key-spaces.ts';
import { CONNECTIONS_MAX } from './limits.ts';

export const PD_PORT = 2379;
/** The first store's port in `tiup playground`. */
const STORE_PORT = 20_160;

export interface PortsOptions {
  readonly host: string;
  /** The first PD's port; 0 is any free one. */
  readonly port: number;
  readonly say: (text: string) => void;
  readonly onRefusal: (text: string) => void;
  /** A program has closed the connection on which it took timestamps. Clients close others while they run, as after a probe. */
  readonly onHangUp: () => void;
}

interface Port {
  number: number;
  readonly grpc: GrpcServer;
  listener: Server | null;
  /** By `address:port`, as gRPC names a peer. */
  readonly connections: Map<string, Connection & { readonly socket: Socket }>;
}

export class Ports {
  readonly #options: PortsOptions;
  readonly #services: Services;
  readonly #ports = new Map<NodeId, Port>();
  readonly #inFlight = { requests: 0, bytes: 0 };
  #seen: NodeStatuses | null = null;

  constructor(options: PortsOptions, services: Omit<Services, 'portOf'>) {
    this.#options = options;
    this.#services = { ...services, portOf: (node) => this.numberOf(node) };
  }

  numberOf(node: NodeId): number | undefined {
    return this.#ports.get(node)?.number;
  }

  /** Open connections to PD. */
  get programs(): number {
    const sizes = [...this.#ports].map(([node, port]) =>
      node.startsWith('pd') ? port.connections.size : 0,
    );
    return Math.max(0, ...sizes);
  }

  /**
   * Opens and closes ports to match the nodes.
   * @throws the socket's error if the first PD's port cannot be opened at the start.
   */
  async follow(statuses: NodeStatuses): Promise<void> {
    if (statuses === this.#seen) return;
    const isStart = this.#seen === null;
    this.#seen = statuses;
    if (isStart) await this.#listen(PD_NODE, this.#portFor(PD_NODE));
    for (const [node, status] of statuses) {
      if (parseNodeId(node)?.kind === 'client') continue;
      const port = this.#portFor(node);
      if (status !== 'up' && status !== 'paused') shut(port);
      else if (port.listener === null) await this.#open(node, port, isStart);
    }
  }

  close(): void {
    for (const port of this.#ports.values()) shut(port);
  }

  #portFor(node: NodeId): Port {
    const known = this.#ports.get(node);
    if (known !== undefined) return known;
    const connections: Port['connections'] = new Map();
    const grpc = new GrpcServer({
      node,
      services: this.#services,
      inFlight: this.#inFlight,
      connectionOf: (peer) => connections.get(peer) ?? { space: null },
      onRefusal: this.#options.onRefusal,
    });
    const port = { number: this.#wanted(node), grpc, listener: null, connections };
    this.#ports.set(node, port);
    return port;
  }

  /** Beside the usual port of PD, the other nodes try their usual ports. Clients learn all of them from PD anyway. */
  #wanted(node: NodeId): number {
    const { port } = this.#options;
    if (node === PD_NODE) return port;
    const { kind, number = 1 } = parseNodeId(node) ?? {};
    if (port !== PD_PORT) return 0;
    return kind === 'pd' ? PD_PORT + 2 * (number - 1) : STORE_PORT + number - 1;
  }

  async #open(node: NodeId, port: Port, isStart: boolean): Promise<void> {
    const wanted = port.number;
    try {
      await this.#listen(node, port);
    } catch {
      port.number = 0;
      await this.#listen(node, port);
      if (!isStart)
        this.#options.say(
          `Port ${wanted} is in use, so ${node.toUpperCase()} now listens on ${port.number}.`,
        );
    }
  }

  async #listen(node: NodeId, port: Port): Promise<void> {
    const listener = createServer({ noDelay: true }, (socket) => {
      const peer = `${socket.remoteAddress}:${socket.remotePort}`;
      const connection: Connection & { socket: Socket } = { space: null, socket };
      port.connections.set(peer, connection);
      socket.on('close', () => {
        port.connections.delete(peer);
        if (port.listener === listener && connection.space === 'txn') this.#options.onHangUp();
      });
      port.grpc.injector.injectConnection(socket);
    });
    listener.maxConnections = CONNECTIONS_MAX;
    await once(listener.listen(port.number, this.#options.host), 'listening');
    listener.on('error', ({ message }) =>
      this.#options.onRefusal(`${node.toUpperCase()} could not accept a connection: ${message}.`),
    );
    port.listener = listener;
    port.number = (listener.address() as AddressInfo).port;
  }
}

function shut(port: Port): void {
  port.listener?.close();
  port.listener = null;
  for (const { socket } of port.connections.values()) socket.destroy();
}
