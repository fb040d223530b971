// A toy node for testing the simulator in isolation. It randomly sends messages, sets timers and writes, and hashes
// everything into a digest, so any simulator error changes the digest.

import { below, between, type Rng } from '../../../base/rng.ts';
import { digestOf } from '../../../base/hash.ts';
import { clonePlain, type Plain } from '../../../base/plain.ts';
import type { createNode } from '../../../tikv/node/create-node.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type {
  DiskWrite,
  Node,
  NodeInput,
  NodeOutput,
  TimerRequest,
} from '../../../tikv/node/node.ts';
import type { TikvEvent } from '../../../tikv/node/event.ts';

interface ToyState {
  rng: Rng;
  writes: number;
  count: number;
  digest: string;
}

const PEERS = ['s1', 's2', 's3', 'pd1', 'c1'];

const toyMessage = (id: number): NodeMessage => ({
  type: 'pd-request',
  id,
  call: { type: 'alloc-id' },
});

export const createToyNode: typeof createNode = ({ id, streams, incarnation, saved }): Node => {
  const state: ToyState =
    saved === undefined
      ? { rng: streams.open(`${id}#${incarnation}`), writes: 0, count: 0, digest: '' }
      : clonePlain(saved as unknown as ToyState);
  return {
    id,
    save: () => clonePlain(state) as unknown as Plain,
    step(input: NodeInput): NodeOutput {
      state.digest = digestOf([state.digest, input as unknown as Plain]);
      const timers: TimerRequest[] = [];
      const messages: { to: string; message: NodeMessage }[] = [];
      const writes: DiskWrite[] = [];
      const events: TikvEvent[] = [];
      if (input.type === 'boot' || input.type === 'timer') {
        const name = input.type === 'boot' ? 'a' : input.name;
        timers.push({ name, at: input.now + between(state.rng, 1, 60_000) });
      }
      if (input.type === 'timer' || (input.type === 'message' && below(state.rng, 3) === 0)) {
        state.count += 1;
        const to = PEERS[below(state.rng, PEERS.length)] as string;
        if (to !== id) messages.push({ to, message: toyMessage(state.count) });
        if (below(state.rng, 8) === 0) timers.push({ name: 'b', at: input.now + 1 });
      }
      if (input.type === 'message' && below(state.rng, 2) === 0) {
        state.writes += 1;
        const sync = below(state.rng, 2) === 0;
        const op = {
          type: 'put',
          store: 'meta',
          key: `k${state.count % 7}`,
          value: state.digest,
        } as const;
        writes.push({
          awaited: true,
          n: state.writes,
          queue: sync ? 'raft' : 'kv',
          sync,
          ops: [op],
        });
        const content = { type: 'store-heartbeat', digest: state.digest };
        events.push({ type: 'pd/tso-bound-saved', boundMs: content.digest.length + state.count });
      }
      return { events, messages, writes, timers };
    },
  };
};
