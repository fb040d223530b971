// Gives PD and each store ports that are open while the node has power. A dead node refuses connections, as a dead
// process does, and it gets the same ports back when it restarts.

import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { NodeStatuses } from '../../sim/commands/validation.ts';
import { parseNodeId, PD_NODE, type NodeId } from '../../tikv/ids.ts';
import type { PortKind, PlaygroundServices } from './call.ts';
import { GrpcServer } from './grpc-server.ts';
import { httpServer, type HttpApi } from './http-server.ts';
import { PD_API } from './http-pd.ts';
import { GRPC_ONLY, STATUS_API } from './http-store.ts';
import type { Connection } from './key-spaces.ts';
import { CONNECTIONS_MAX } from './limits.ts';

export const PD_PORT = 2379;
/** The first store's ports in `tiup playground`. */
const STORE_PORTS = { main: 20_160, status: 20_180 };
/** The first bytes of every HTTP/2 connection. No HTTP/1 method starts with them. */
const HTTP2_START = 'PRI';

export interface PortsOptions {
  readonly host: string;
  /** The first PD's port. 0 picks any free port. */
  readonly port: number;
  readonly say: (text: string) => void;
  /** Called when a program closes its timestamp connection. Closing any other connection does not mean that it has quit. */
  readonly onHangUp: () => void;
}

interface Port {
  readonly node: NodeId;
  readonly kind: PortKind;
  number: number;
  /** The gRPC server, or null for a status port. */
  readonly grpc: GrpcServer | null;
  readonly http: Server;
  listener: Server | null;
  readonly sockets: Set<Socket>;
  /** The gRPC connections, keyed by gRPC's peer name (`address:port`). */
  readonly connections: Map<string, Connection>;
}

export class Ports {
  readonly #options: PortsOptions;
  readonly #services: PlaygroundServices;
  readonly #ports: Port[] = [];
  readonly #inFlight = { requests: 0, bytes: 0 };
  #lastStatuses: NodeStatuses | null = null;

  constructor(options: PortsOptions, services: Omit<PlaygroundServices, 'portOf'>) {
    this.#options = options;
    this.#services = { ...services, portOf: (node, kind) => this.numberOf(node, kind) };
  }

  numberOf(node: NodeId, kind: PortKind = 'main'): number | undefined {
    return this.#find(node, kind)?.number;
  }

  /** The number of open gRPC connections to PD. */
  get programs(): number {
    const sizes = this.#ports.map(({ node, connections }) => (isPd(node) ? connections.size : 0));
    return Math.max(0, ...sizes);
  }

  /**
   * Opens and closes ports to match the nodes.
   * @throws the socket's error if the first PD's port cannot be opened at the start.
   */
  async follow(statuses: NodeStatuses): Promise<void> {
    if (statuses === this.#lastStatuses) return;
    const isStart = this.#lastStatuses === null;
    this.#lastStatuses = statuses;
    if (isStart) await this.#listen(this.#portFor(PD_NODE, 'main'));
    for (const [node, status] of statuses) {
      if (parseNodeId(node)?.kind === 'client') continue;
      const kinds: PortKind[] = isPd(node) ? ['main'] : ['main', 'status'];
      for (const kind of kinds) {
        const port = this.#portFor(node, kind);
        if (status !== 'up' && status !== 'paused') shut(port);
        else if (port.listener === null) await this.#open(port, isStart);
      }
    }
  }

  close(): void {
    for (const port of this.#ports) shut(port);
  }

  #find(node: NodeId, kind: PortKind): Port | undefined {
    return this.#ports.find((port) => port.node === node && port.kind === kind);
  }

  #portFor(node: NodeId, kind: PortKind): Port {
    const known = this.#find(node, kind);
    if (known !== undefined) return known;
    const services = this.#services;
    const inFlight = this.#inFlight;
    const connections: Port['connections'] = new Map();
    const port: Port = {
      node,
      kind,
      number: this.#preferredPort(node, kind),
      grpc: kind === 'main' ? new GrpcServer({ node, services, inFlight, connections }) : null,
      http: httpServer(apiOf(node, kind), { node, host: this.#options.host, services }),
      listener: null,
      sockets: new Set(),
      connections,
    };
    this.#ports.push(port);
    return port;
  }

  /** Prefers a node's standard port if PD is on its standard port, or else any port. Clients learn the ports from PD. */
  #preferredPort(node: NodeId, kind: PortKind): number {
    const { port } = this.#options;
    if (node === PD_NODE) return port;
    const { number = 1 } = parseNodeId(node) ?? {};
    if (port !== PD_PORT) return 0;
    return isPd(node) ? PD_PORT + 2 * (number - 1) : STORE_PORTS[kind] + number - 1;
  }

  async #open(port: Port, isStart: boolean): Promise<void> {
    const wanted = port.number;
    try {
      await this.#listen(port);
    } catch {
      port.number = 0;
      await this.#listen(port);
      if (!isStart)
        this.#options.say(
          `Port ${wanted} is in use, so ${port.node.toUpperCase()} now listens on ${port.number}.`,
        );
    }
  }

  async #listen(port: Port): Promise<void> {
    const listener = createServer({ noDelay: true }, (socket) => this.#accept(port, socket));
    listener.maxConnections = CONNECTIONS_MAX;
    listener.on('drop', () =>
      this.#services.notices.add(
        `${port.node.toUpperCase()} closed a new connection, because a port takes at most ${CONNECTIONS_MAX}. Reuse your clients, or close some.`,
      ),
    );
    await once(listener.listen(port.number, this.#options.host), 'listening');
    listener.on('error', ({ message }) =>
      this.#services.notices.add(
        `${port.node.toUpperCase()} could not accept a connection: ${message}.`,
      ),
    );
    port.listener = listener;
    port.number = (listener.address() as AddressInfo).port;
  }

  /** gRPC and HTTP/1 share a port, as they do in PD. The first bytes tell them apart. */
  #accept(port: Port, socket: Socket): void {
    port.sockets.add(socket);
    socket.on('close', () => port.sockets.delete(socket));
    // Ignore errors, because a client may reset the connection before the gRPC or HTTP server takes it over.
    socket.on('error', () => undefined);
    peek(socket, HTTP2_START.length, (start) => {
      if (start === HTTP2_START && port.grpc !== null) this.#serveGrpc(port, port.grpc, socket);
      else port.http.emit('connection', socket);
    });
  }

  #serveGrpc(port: Port, grpc: GrpcServer, socket: Socket): void {
    const { listener } = port;
    const peer = `${socket.remoteAddress}:${socket.remotePort}`;
    const connection: Connection = { space: null };
    port.connections.set(peer, connection);
    socket.on('close', () => {
      port.connections.delete(peer);
      if (port.listener === listener && connection.space === 'txn') this.#options.onHangUp();
    });
    grpc.injector.injectConnection(socket);
  }
}

const isPd = (node: NodeId): boolean => parseNodeId(node)?.kind === 'pd';

function apiOf(node: NodeId, kind: PortKind): HttpApi {
  if (isPd(node)) return PD_API;
  return kind === 'status' ? STATUS_API : GRPC_ONLY;
}

/** Peeks at the first bytes of a socket without consuming them. */
function peek(socket: Socket, count: number, then: (start: string) => void): void {
  socket.on('readable', function onReadable(): void {
    const start = socket.read(count) as Buffer | null;
    if (start === null) return;
    socket.off('readable', onReadable);
    socket.unshift(start);
    then(start.toString('latin1'));
  });
}

function shut(port: Port): void {
  port.listener?.close();
  port.listener = null;
  for (const socket of port.sockets) socket.destroy();
}
