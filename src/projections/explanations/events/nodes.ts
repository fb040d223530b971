// Builds the event list's lines for node events that no command caused directly, such as a panic.

import { rich } from '../../../language/translate.ts';
import { nameIn } from '../../state/format.ts';
import { ruleAnswerWords, culpritOf, yesOrNo } from '../../topics/rules/written-words.ts';
import type { LinesTable } from './lines-table.ts';

export const nodeLines = {
  'node/panicked': ({ node, message }, { world }) => ({
    glyph: 'bug',
    family: 'faults',
    nodes: [node],
    parts: rich('<strong>{node} stopped because of {culprit}</strong>: {error}', {
      node: nameIn(world, node),
      culprit: culpritOf(world),
      error: message,
    }),
  }),
  // List a user-written rule's decision only if it differs from TiKV's, because the rule is evaluated on every append.
  'node/rule-asked': (answer, { node, name }) => {
    if (answer.said === answer.tikvSays) return null;
    const parts = rich('<strong>Your rule said {answer} on {store}</strong>: {consequence}', {
      answer: yesOrNo(answer.said),
      store: name,
      consequence: ruleAnswerWords(answer),
    });
    return { glyph: 'fault', family: 'faults', nodes: [node], parts };
  },
  // Skip first boots. Also skip stores, because a store's restart has its own line that describes its disk.
  'node/booted': ({ node, incarnation }, { world }) => {
    if (incarnation === 1 || world.nodes[node]?.kind === 'store') return null;
    const parts = rich('{node} restarted', { node: nameIn(world, node) });
    return { glyph: 'start', family: 'faults', nodes: [node], parts };
  },
} satisfies LinesTable<'node'>;
