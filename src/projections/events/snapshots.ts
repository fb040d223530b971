// Snapshots, from the leader that generates one to the store that installs it.

import { plural } from '../state/format.ts';
import { verdictWords } from '../words/rule-words.ts';
import { replicates, type LinesTable } from './table.ts';

export const snapshots = {
  'raftstore/snapshot-generated': ({ index }, scene) =>
    replicates(scene, 'append', `generated a snapshot up to entry ${index}`),
  'raftstore/snapshot-sending': ({ chunks }, scene) =>
    replicates(scene, 'append', `started to send the snapshot in ${plural(chunks, 'chunk')}`),
  'raftstore/snapshot-receiving': ({ index, chunk, chunks }, scene) => {
    if (chunk === 0)
      return replicates(scene, 'append', `started to receive a snapshot up to entry ${index}`);
    // The chunks between the first and the last are seen as messages.
    return chunk < chunks ? null : replicates(scene, 'append', 'received the whole snapshot');
  },
  'raftstore/snapshot-broken': ({ side, why }, scene) =>
    replicates(
      scene,
      'refused',
      side === 'sender'
        ? `could not send its snapshot: ${why}`
        : `discarded an incomplete snapshot: ${why}`,
    ),
  'raftstore/snapshot-refused': ({ index, verdict }, scene) =>
    replicates(
      scene,
      'refused',
      `rejected the snapshot up to entry ${index}: ${verdictWords(verdict)}`,
    ),
  'raftstore/snapshot-installing': ({ stage }, scene) => replicates(scene, 'append', STAGES[stage]),
  'raftstore/snapshot-installed': ({ index }, scene) =>
    replicates(scene, 'commit', `installed the snapshot up to entry ${index}`),
} satisfies LinesTable<'raftstore'>;

const STAGES = {
  kv: 'marked its replica as installing a snapshot',
  raft: 'deleted its old log to make way for the snapshot',
  data: 'started to replace its data with the snapshot',
} as const;
