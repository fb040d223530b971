// Builds the command that sets a node's labels, and formats labels for the event list.

import { series } from '../../state/format.ts';
import type { Command } from '../../../sim/command.ts';
import { parseNodeId, type NodeId } from '../../../tikv/ids.ts';
import type { StoreLabel } from '../../../tikv/pd/message.ts';

/** Formats labels as in `zone a, host h1`. */
export const labelsWords = (labels: readonly { key: string; value: string }[]): string =>
  series(labels.map(({ key, value }) => `${key} ${value}`));

export function labeling(node: NodeId, labels: readonly StoreLabel[]): Command {
  const parsed = parseNodeId(node);
  return parsed?.kind === 'store'
    ? { type: 'pd', request: { type: 'label-store', store: parsed.number, labels } }
    : { type: 'label', node, labels };
}
