// Says which kind of key the user chose for a cluster, by its `api` or by its settings.

import type { KeySpace } from '../../../tikv/raftstore/key-space.ts';
import type { StableWorld } from '../../state/world.ts';

/** Returns null if the user made no choice, so that the cluster's data decides. */
export const chosenKind = ({ dialect, settings }: StableWorld): KeySpace | null =>
  dialect.api ?? (settings['client.raw-keys'] ? 'raw' : null);
