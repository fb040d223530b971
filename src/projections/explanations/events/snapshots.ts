// Builds the event list's lines for Raft snapshots, from generation on the leader to installation on the follower.

import { rich } from '../../../language/translate.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import { verdictWords } from '../../topics/rules/rule-words.ts';
import { replicationLine, type LinesTable } from './lines-table.ts';

export const snapshotLines = {
  'raftstore/snapshot-generated': ({ index }, { name: store }) => {
    const parts = rich('{store} generated a snapshot up to entry {index}', { store, index });
    return replicationLine('append', parts);
  },
  'raftstore/snapshot-sending': ({ chunks }, { name: store }) => {
    const parts = rich(
      '{store} started to send the snapshot in {chunks, plural, one {# chunk} other {# chunks}}',
      { store, chunks },
    );
    return replicationLine('append', parts);
  },
  'raftstore/snapshot-receiving': ({ index, chunk, chunks }, { name: store }) => {
    // List only the start and end of the transfer. The chunks in between are shown only as messages.
    if (chunk > 0 && chunk < chunks) return null;
    const parts =
      chunk === 0
        ? rich('{store} started to receive a snapshot up to entry {index}', { store, index })
        : rich('{store} received the whole snapshot', { store });
    return replicationLine('append', parts);
  },
  'raftstore/snapshot-broken': ({ side, why }, { name: store }) => {
    const reason = journalWords(why);
    const parts =
      side === 'sender'
        ? rich('{store} could not send its snapshot: {reason}', { store, reason })
        : rich('{store} discarded an incomplete snapshot: {reason}', { store, reason });
    return replicationLine('refused', parts);
  },
  'raftstore/snapshot-refused': ({ index, verdict }, { name: store }) => {
    const parts = rich('{store} rejected the snapshot up to entry {index}: {reason}', {
      store,
      index,
      reason: verdictWords(verdict),
    });
    return replicationLine('refused', parts);
  },
  'raftstore/snapshot-installing': ({ stage }, { name: store }) =>
    replicationLine('append', STAGES[stage](store)),
  'raftstore/snapshot-installed': ({ index }, { name: store }) => {
    const parts = rich('{store} installed the snapshot up to entry {index}', { store, index });
    return replicationLine('commit', parts);
  },
} satisfies LinesTable<'raftstore'>;

const STAGES = {
  kv: (store: string) => rich('{store} marked its replica as installing a snapshot', { store }),
  raft: (store: string) =>
    rich('{store} deleted its old log to make way for the snapshot', { store }),
  data: (store: string) => rich('{store} started to replace its data with the snapshot', { store }),
};
