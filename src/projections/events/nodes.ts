// Nodes, beside what was done to them.

import { fault, mending } from '../words/event-line.ts';
import { nameIn, nodeName } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { answerWords, culpritOf, yesOrNo } from '../words/written-words.ts';
import type { LinesTable } from './table.ts';

export const nodes = {
  'node/panicked': ({ node, message }, { world }) => ({
    glyph: 'bug',
    family: 'faults',
    nodes: [node],
    pieces: [
      strong(`${nameIn(world, node)} stopped because of ${culpritOf(world)}`),
      `: ${message}`,
    ],
  }),
  // It is asked on every append, so only the answers that change something get a line.
  'node/rule-asked': (answer, { node }) =>
    answer.said === answer.tikvSays
      ? null
      : fault(
          [node],
          strong(`Your rule said ${yesOrNo(answer.said)} on ${nodeName(node)}`),
          `: ${answerWords(answer)}`,
        ),
  // A store says it itself, with what its disk had.
  'node/booted': ({ node, incarnation }, { world }) =>
    incarnation === 1 || world.nodes[node]?.kind === 'store'
      ? null
      : mending('start', [node], `${nameIn(world, node)} restarted`),
} satisfies LinesTable<'node'>;
