// Nodes, beside what was done to them.

import { mending } from '../words/event-line.ts';
import { nameIn } from '../state/format.ts';
import { strong } from '../words/line.ts';
import type { LinesTable } from './table.ts';

export const nodes = {
  'node/panicked': ({ node, message }, { world }) => ({
    glyph: 'bug',
    family: 'faults',
    nodes: [node],
    pieces: [strong(`${nameIn(world, node)} stopped because of a bug in Loom`), `: ${message}`],
  }),
  // A store says it itself, with what its disk had.
  'node/booted': ({ node, incarnation }, { world }) =>
    incarnation === 1 || world.nodes[node]?.kind === 'store'
      ? null
      : mending('start', [node], `${nameIn(world, node)} restarted`),
} satisfies LinesTable<'node'>;
