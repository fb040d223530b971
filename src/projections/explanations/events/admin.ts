// Builds the event list's lines for admin commands and for PD's instructions to stores. It expands the journal's
// abbreviations, such as `+s4 ~s1` or `r5`.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { EventOfType } from '../../../sim/record.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import { listed, nodeName, series } from '../../state/format.ts';
import { replicationLine, type LinesTable } from './lines-table.ts';

export const adminLines = {
  'raftstore/admin-proposed': (event, { name: store }) =>
    replicationLine('append', proposedParts(event, store), event.index),
  'raftstore/admin-refused': ({ reason }, { name: store }) => {
    const parts = rich('{store} refused: {reason}', { store, reason: journalWords(reason) });
    return replicationLine('refused', parts);
  },
  'raftstore/order-received': ({ order, detail, refused }, { name: store }) => {
    if (refused === null) return replicationLine('append', ORDERS[order](store, detail));
    const reason = journalWords(refused);
    const parts = rich("{store} rejected PD's order: {reason}", { store, reason });
    return replicationLine('refused', parts);
  },
} satisfies LinesTable<'raftstore'>;

function proposedParts(
  { command, detail, index }: EventOfType<'raftstore/admin-proposed'>,
  store: string,
): TextPart[] {
  switch (command) {
    case 'change-peer':
      return rich('{store} proposed a membership change ({changes}) as entry {index}', {
        store,
        changes: changesIn(detail),
        index,
      });
    case 'compute-hash':
      return rich('{store} proposed that every replica hashes its state as entry {index}', {
        store,
        index,
      });
    case 'verify-hash':
      return rich('{store} proposed its own hash, for the others to compare, as entry {index}', {
        store,
        index,
      });
    case 'compact-log':
      return rich('{store} proposed to compact the log as entry {index}', { store, index });
    case 'batch-split':
      return rich('{store} proposed to split the Region as entry {index}', { store, index });
    case 'prepare-merge':
      return rich(
        '{store} proposed to freeze the Region and merge it into Region {target} as entry {index}',
        { store, target: regionIn(detail), index },
      );
    case 'commit-merge':
      return rich('{store} proposed to take over Region {source} as entry {index}', {
        store,
        source: regionIn(detail),
        index,
      });
    case 'rollback-merge':
      return rich('{store} proposed to roll back the merge as entry {index}', { store, index });
    default:
      return rich('{store} proposed {command} as entry {index}', { store, command: detail, index });
  }
}

const ORDERS = {
  'change-peer': (store: string, detail: string) =>
    rich("{store} accepted PD's order to change the members: {changes}", {
      store,
      changes: changesIn(detail),
    }),
  'transfer-leader': (store: string, detail: string) => {
    const heirs = listed((detail.match(/s\d+/g) ?? []).map(nodeName), 'or');
    return rich("{store} accepted PD's order to transfer leadership to {heirs}", { store, heirs });
  },
  split: (store: string) => rich("{store} accepted PD's order to split the Region", { store }),
  merge: (store: string, detail: string) =>
    rich("{store} accepted PD's order to merge the Region into Region {target}", {
      store,
      target: regionIn(detail),
    }),
};

const regionIn = (detail: string): string => /\br(\d+)/.exec(detail)?.[1] ?? '';

/** Describes a membership change such as `+s4 ~s1`. An empty change means leaving the joint configuration. */
function changesIn(detail: string): string {
  const changes = (detail.match(/[-+~]s\d+/g) ?? []).map((change) => {
    const store = nodeName(change.slice(1));
    if (change.startsWith('+')) return t('{store} becomes a voter', { store });
    if (change.startsWith('~')) return t('{store} becomes a learner', { store });
    return t('{store} leaves', { store });
  });
  return changes.length === 0 ? t('leave joint') : series(changes);
}
