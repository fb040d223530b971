// Determines which nodes can communicate, considering only cut links.

import type { NodeId } from '../../../tikv/ids.ts';
import { pdNode } from './pd-group.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';

/** Checks that the link is open in both directions, because a request also needs its response to come back. */
export const canTalk = ({ links }: StableWorld, a: NodeId, b: NodeId): boolean =>
  links[linkKey(a, b)]?.cut !== true && links[linkKey(b, a)]?.cut !== true;

/** Returns the stores and the PD leader that this node cannot reach. */
export const cutFrom = (world: StableWorld, node: NodeId): NodeId[] =>
  Object.values(world.nodes)
    .filter(({ id, kind }) => kind === 'store' || id === pdNode(world))
    .filter(({ id }) => !canTalk(world, node, id))
    .map(({ id }) => id);

export const hasCuts = ({ links }: StableWorld): boolean =>
  Object.values(links).some(({ cut }) => cut);
