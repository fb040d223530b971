// The lines of unsafe recovery and of the consistency check.

import { storeNode } from '../../tikv/ids.ts';
import { nodeNames } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { rangeWords } from '../words/operator-words.ts';
import { stageWords } from '../words/recovery-words.ts';
import { elects, lineOf, replicates, type LinesTable } from './table.ts';

const ENDS = {
  done: 'is no longer a forced leader, and asks for an ordinary election',
  refused:
    'does not force its leadership: another survivor has a newer log, or a majority is alive',
  deposed: 'lost its forced leadership',
  'timed-out': 'gave up its forced leadership, because PD sent no further plan',
} as const;

export const recovery = {
  'pd/recovery-stage': (event, { node }) => ({
    glyph: event.stage === 'Failed' ? 'refused' : 'pd',
    family: 'pd',
    nodes: [node],
    pieces: [strong(stageWords(event))],
  }),
  'raftstore/leader-forced': ({ region, failed, applied, tail }, scene) =>
    elects(
      scene,
      'leader',
      strong(`forces its leadership of Region ${region}`),
      ` without ${nodeNames(failed.map(storeNode))}. Its log, up to entry ${applied + tail.length}, is now the only truth`,
    ),
  'raftstore/force-ended': ({ why }, scene) => elects(scene, 'follower', ENDS[why]),
  'raftstore/region-recreated': ({ region, described }, scene) =>
    lineOf(
      scene,
      'pd',
      'pd',
      `created the empty Region ${region} for ${described.startKey + described.endKey === '' ? 'all keys' : rangeWords(described)}`,
    ),
  'raftstore/region-salvaged': ({ region, described, from }, scene) =>
    lineOf(
      scene,
      'pd',
      'pd',
      `created Region ${region} for ${rangeWords(described)}, with the data of its outdated replica of Region ${from.id}`,
    ),
  'raftstore/members-edited': ({ region, described }, scene) =>
    lineOf(
      scene,
      'fault',
      'faults',
      `edited its own list of Region ${region}’s members. It now names ${nodeNames(described.peers.map(({ storeId }) => storeNode(storeId)))}`,
    ),
  'raftstore/hash-verified': ({ region, index, hash, leaderHash }, scene) =>
    hash === leaderHash
      ? replicates(
          scene,
          'commit',
          `has the same members and data of Region ${region} as the leader, as of entry ${index}`,
        )
      : lineOf(
          scene,
          'conflict',
          'faults',
          strong(`differs from the leader of Region ${region}`),
          ` in its members or data, as of entry ${index}`,
        ),
} satisfies LinesTable<'pd' | 'raftstore'>;
