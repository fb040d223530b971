// Creates every kind of node. Hosts pass in plain data and get a state machine that has no clock or randomness of its
// own.

import { assert, assertNever, must } from '../../base/assert.ts';
import type { RngStreams } from '../../base/rng.ts';
import type { Plain } from '../../base/plain.ts';
import type { Settings } from '../config.ts';
import { parseNodeId, type NodeId } from '../ids.ts';
import type { StoreLabel } from '../pd/message.ts';
import type { DiskFullness } from '../raftstore/message.ts';
import { ClientNode } from './client-node.ts';
import type { Node } from './node.ts';
import { PdMemberNode } from './pd-member-node.ts';
import { PdNode } from './pd-node.ts';
import { StoreNode } from './store-node.ts';

export interface NodeOptions {
  readonly id: NodeId;
  readonly streams: RngStreams;
  /** Counts the node's boots, starting at 1. Each incarnation has its own random stream. */
  readonly incarnation: number;
  readonly settings: Settings;
  /** How many stores the cluster begins with. */
  readonly stores: number;
  /** The location labels. A store reports them to PD, and a client prefers replicas on stores with matching labels. */
  readonly labels?: readonly StoreLabel[];
  /** The rules that are switched off. */
  readonly broken?: readonly string[];
  /** How full a store's disk is when it starts. */
  readonly diskUsage?: DiskFullness;
  /** The result of `save()`, from which the node resumes. Without it, the node waits to be booted. */
  readonly saved?: Plain;
}

export function createNode(options: NodeOptions): Node {
  const { id, streams, incarnation, stores, saved } = options;
  const { labels = [], broken = [], diskUsage = 'Normal' } = options;
  // Give each node its own copy of the settings, because commands change them in place.
  const settings = { ...options.settings };
  const { kind } = must(parseNodeId(id), `a node called ${id}`);
  assert(Number.isSafeInteger(incarnation) && incarnation >= 0, 'incarnations are counted');
  const rng = streams.open(`${id}#${incarnation}`);
  const common = { id, settings, rng, broken };
  switch (kind) {
    case 'store':
      return new StoreNode({ ...common, incarnation, stores, labels, diskUsage }, saved);
    case 'pd':
      return settings['pd.members'] > 1
        ? new PdMemberNode(common, saved)
        : new PdNode(common, saved);
    case 'client': {
      const loadRng = streams.open(`${id}#${incarnation} load`);
      return new ClientNode({ ...common, incarnation, loadRng, labels }, saved);
    }
    default:
      return assertNever(kind);
  }
}
