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
  'raftstore/leader-forced': ({ region, failed, applied, tail }, site) => {
    const parts = rich(
      '<strong>{store} forces its leadership of Region {region}</strong> without {failed}. Its log, up to entry {index}, is now the only truth',
      {
        store: site.name,
        region,
        failed: nodeNames(failed.map(storeNode)),
        index: applied + tail.length,
      },
    );
    return namingRegion(electionLine(site, 'leader', parts));
  },
  'raftstore/force-ended': ({ why }, site) => electionLine(site, 'follower', ENDS[why](site.name)),
  'raftstore/region-recreated': ({ region, described }, site) => {
    const keys =
      described.startKey + described.endKey === '' ? t('all keys') : encodedRangeWords(described);
    const parts = rich('{store} created the empty Region {region} for {keys}', {
      store: site.name,
      region,
      keys,
    });
    return namingRegion(lineOf(site, 'pd', 'pd', parts));
  },
  'raftstore/region-salvaged': ({ region, described, from }, site) => {
    const parts = rich(
      '{store} created Region {region} for {keys}, with the data of its outdated replica of Region {outdated}',
      { store: site.name, region, keys: encodedRangeWords(described), outdated: from.id },
    );
    return namingRegion(lineOf(site, 'pd', 'pd', parts));
  },
  'raftstore/members-edited': ({ region, described }, site) => {
    const members = nodeNames(described.peers.map(({ storeId }) => storeNode(storeId)));
    const parts = rich(
      '{store} edited its own list of Region {region}’s members. It now names {members}',
      { store: site.name, region, members },
    );
    return namingRegion(lineOf(site, 'fault', 'faults', parts));
  },
  'raftstore/hash-verified': ({ region, index, hash, leaderHash }, site) => {
    const { name: store } = site;
    if (hash === leaderHash) {
      const parts = rich(
        '{store} has the same members and data of Region {region} as the leader, as of entry {index}',
        { store, region, index },
      );
      return namingRegion(replicationLine(site, 'commit', parts));
    }
    const parts = rich(
      '<strong>{store} differs from the leader of Region {region}</strong> in its members or data, as of entry {index}',
      { store, region, index },
    );
    return namingRegion(lineOf(site, 'conflict', 'faults', parts));
  },
} satisfies LinesTable<'pd' | 'raftstore'>;
