// Builds the event list's lines for unsafe recovery and the consistency check.

import { rich, t } from '../../../language/translate.ts';
import { storeNode } from '../../../tikv/ids.ts';
import { nodeNames } from '../../state/format.ts';
import { encodedRangeWords } from '../../topics/pd/operator-words.ts';
import { stageWords } from '../../topics/recovery/recovery-words.ts';
import {
  electionLine,
  lineOf,
  namingRegion,
  replicationLine,
  type LinesTable,
} from './lines-table.ts';

/** The line for each way in which a forced leadership can end. */
const ENDS = {
  done: (store: string) =>
    rich('{store} is no longer a forced leader, and asks for an ordinary election', { store }),
  refused: (store: string) =>
    rich(
      '{store} does not force its leadership: another survivor has a newer log, or a majority is alive',
      { store },
    ),
  deposed: (store: string) => rich('{store} lost its forced leadership', { store }),
  'timed-out': (store: string) =>
    rich('{store} gave up its forced leadership, because PD sent no further plan', { store }),
};

export const recoveryLines = {
  'pd/recovery-stage': (event, { node }) => ({
    glyph: event.stage === 'Failed' ? 'refused' : 'pd',
    family: 'pd',
    nodes: [node],
    parts: [{ text: stageWords(event), tone: 'strong' }],
  }),
  'raftstore/leader-forced': ({ region, failed, applied, tail }, { name: store }) => {
    const parts = rich(
      '<strong>{store} forces its leadership of Region {region}</strong> without {failed}. Its log, up to entry {index}, is now the only truth',
      {
        store,
        region,
        failed: nodeNames(failed.map(storeNode)),
        index: applied + tail.length,
      },
    );
    return namingRegion(electionLine('leader', parts));
  },
  'raftstore/force-ended': ({ why }, { name: store }) => electionLine('follower', ENDS[why](store)),
  'raftstore/region-recreated': ({ region, described }, { name: store }) => {
    const keys =
      described.startKey + described.endKey === '' ? t('all keys') : encodedRangeWords(described);
    const parts = rich('{store} created the empty Region {region} for {keys}', {
      store,
      region,
      keys,
    });
    return namingRegion(lineOf('pd', 'pd', parts));
  },
  'raftstore/region-salvaged': ({ region, described, from }, { name: store }) => {
    const parts = rich(
      '{store} created Region {region} for {keys}, with the data of its outdated replica of Region {outdated}',
      { store, region, keys: encodedRangeWords(described), outdated: from.id },
    );
    return namingRegion(lineOf('pd', 'pd', parts));
  },
  'raftstore/members-edited': ({ region, described }, { name: store }) => {
    const members = nodeNames(described.peers.map(({ storeId }) => storeNode(storeId)));
    const parts = rich(
      '{store} edited its own list of Region {region}’s members. It now names {members}',
      { store, region, members },
    );
    return namingRegion(lineOf('fault', 'faults', parts));
  },
  'raftstore/hash-verified': ({ region, index, hash, leaderHash }, { name: store }) => {
    if (hash === leaderHash) {
      const parts = rich(
        '{store} has the same members and data of Region {region} as the leader, as of entry {index}',
        { store, region, index },
      );
      return namingRegion(replicationLine('commit', parts));
    }
    const parts = rich(
      '<strong>{store} differs from the leader of Region {region}</strong> in its members or data, as of entry {index}',
      { store, region, index },
    );
    return namingRegion(lineOf('conflict', 'faults', parts));
  },
} satisfies LinesTable<'pd' | 'raftstore'>;
