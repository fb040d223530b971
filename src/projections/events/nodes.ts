// Nodes, beside what was done to them.

import { mending } from '../words/event-line.ts';
import { nodeName } from '../state/format.ts';
import { strong } from '../words/line.ts';
import type { LinesTable } from './table.ts';

export const nodes = {
  'node/panicked': ({ node, message }) => ({
    glyph: 'bug',
    family: 'faults',
    nodes: [node],
    pieces: [strong(`${nodeName(node)} stopped because of a bug in Loom`), `: ${message}`],
  }),
  // A store says it itself, with what its disk had.
  'node/booted': ({ node, incarnation }, { world }) =>
    incarnation === 1 || world.nodes[node]?.kind === 'store'
      ? null
      : mending('start', [node], `${nodeName(node)} restarted`),
} satisfies LinesTable<'node'>;
