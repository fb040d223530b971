// Regions on their stores: proposals, reads, members, splits, merges, sleep.

import { storeNode } from '../../tikv/ids.ts';
import { listed, nodeName, plural } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { regionErrorWords } from '../words/region-error-words.ts';
import { elects, lineOf, replicates, serves, type LinesTable } from './table.ts';

export const raftstore = {
  'raftstore/peer-started': ({ term, lastIndex }, scene) => {
    if ((scene.world.nodes[scene.node]?.incarnation ?? 1) < 2) return null;
    const what = `restarted from its disk: term ${term}, log up to entry ${lastIndex}`;
    return lineOf(scene, 'start', 'faults', what);
  },
  'raftstore/start-refused': ({ reason }, scene) =>
    lineOf(scene, 'bug', 'faults', strong('refused to start'), `: ${reason}`),
  'raftstore/hibernated': ({ region }, scene) =>
    elects(scene, 'timer', `hibernated Region ${region}: it is idle`),
  'raftstore/woken': ({ region, why }, scene) =>
    elects(scene, 'timer', `woke Region ${region}: ${WAKES[why]}`),

  'raftstore/proposed': ({ client, index }, scene) =>
    replicates(scene, 'append', `proposed ${nodeName(client)}'s command as entry ${index}`, index),
  'raftstore/read-served': ({ client, path, readIndex }, scene) =>
    serves(scene, 'read', `read for ${nodeName(client)} as of entry ${readIndex}, ${PATHS[path]}`),
  'raftstore/request-refused': ({ client, error }, scene) =>
    serves(scene, 'refused', `rejected ${nodeName(client)}'s request: ${regionErrorWords(error)}`),

  'raftstore/log-compacted': ({ index }, scene) =>
    replicates(scene, 'append', `compacted its log up to entry ${index}`),
  'raftstore/admin-proposed': ({ command, detail, index }, scene) => {
    const what = PROPOSED[command]?.(detail) ?? detail;
    return replicates(scene, 'append', `proposed ${what} as entry ${index}`, index);
  },
  'raftstore/admin-refused': ({ reason }, scene) =>
    replicates(scene, 'refused', `refused: ${reason}`),
  'raftstore/slow-leader-resigning': (_, scene) =>
    replicates(scene, 'append', 'began to hand over its leadership, because PD has found it slow'),
  'raftstore/order-received': ({ order, detail, refused }, scene) =>
    refused === null
      ? replicates(scene, 'append', `accepted PD's order ${ORDERS[order](detail)}`)
      : replicates(scene, 'refused', `rejected PD's order: ${refused}`),

  'raftstore/region-changed': ({ to }, scene) => {
    const members = to.peers.map(
      ({ storeId, role }) => `${nodeName(storeNode(storeId))}${ROLES[role]}`,
    );
    return replicates(scene, 'commit', `applied the new members: ${members.join(', ')}`);
  },
  'raftstore/peer-created': ({ region }, scene) =>
    replicates(scene, 'start', `created an empty replica of Region ${region}`),
  'raftstore/peer-destroyed': ({ region, reason }, scene) =>
    replicates(scene, 'refused', `deleted its replica of Region ${region}: ${DESTROYED[reason]}`),
  'raftstore/leader-missing': ({ region, state, asked }, scene) => {
    const others = asked.map((id) => nodeName(storeNode(id)));
    const whom = listed(state === 'ToValidate' ? [...others, 'PD'] : others);
    const what = `has not heard from a leader of Region ${region} for a long time`;
    const asks = whom === '' ? '' : `, so it asked ${whom} whether it is still a member`;
    return replicates(scene, 'overdue', `${what}${asks}`);
  },

  'raftstore/split-asked': ({ region, why }, scene) =>
    replicates(scene, 'append', `asked PD for ids to split Region ${region}${SPLITS[why]}`),
  'raftstore/region-split': ({ region, regions }, scene) => {
    const parts = listed(regions.map(({ id }) => String(id)));
    return replicates(scene, 'commit', `split Region ${region} into Regions ${parts}`);
  },
  'raftstore/merge-prepared': ({ region, target }, scene) =>
    replicates(scene, 'commit', `froze Region ${region} to merge it into Region ${target.id}`),
  'raftstore/merge-catching-up': ({ region, target, missing, commit }, scene) => {
    const what =
      missing === 0
        ? `learned from Region ${target} that entry ${commit} of Region ${region} is committed`
        : `took ${plural(missing, 'missing entry', 'missing entries')} of Region ${region} from the log of Region ${target}`;
    return replicates(scene, 'append', what);
  },
  'raftstore/region-merged': ({ region, source }, scene) =>
    replicates(scene, 'commit', `merged Region ${source.id} into Region ${region}`),
  'raftstore/merge-doubted': ({ region, target }, scene) =>
    replicates(
      scene,
      'refused',
      `asked to roll back the merge of Region ${region}: Region ${target} has changed`,
    ),
  'raftstore/merge-rolled-back': ({ region }, scene) =>
    replicates(scene, 'commit', `rolled back the merge: Region ${region} is serving again`),
} satisfies LinesTable<'raftstore'>;

const CHANGES: Readonly<Record<string, string>> = {
  '+': 'becomes a voter',
  '~': 'becomes a learner',
  '-': 'leaves',
};

/** The journal writes a membership change in signs, such as `+s4 ~s1`. */
const changeWords = (detail: string): string =>
  detail.replace(
    /([-+~])s(\d+)( ?)/g,
    (_, sign: string, store: string, more: string) => `S${store} ${CHANGES[sign]}${more && ', '}`,
  );

/** The journal writes a Region as `r5`. */
const regionsIn = (detail: string): string => detail.replace(/\br(\d+)/, 'Region $1');

const PROPOSED: Readonly<Record<string, (detail: string) => string>> = {
  'change-peer': (detail) => `a membership change (${changeWords(detail)})`,
  'compute-hash': () => 'that every replica hashes its state',
  'verify-hash': () => 'its own hash, for the others to compare,',
  'compact-log': () => 'to compact the log',
  'batch-split': () => 'to split the Region',
  'prepare-merge': (detail) => `to freeze the Region and merge it ${regionsIn(detail)}`,
  'commit-merge': (detail) => `to take over ${regionsIn(detail)}`,
  'rollback-merge': () => 'to roll back the merge',
};

const ORDERS = {
  'change-peer': (detail: string) => `to change the members: ${changeWords(detail)}`,
  'transfer-leader': (store: string) => `to transfer leadership to ${nodeName(store)}`,
  split: () => 'to split the Region',
  merge: (target: string) => `to merge the Region into ${regionsIn(target)}`,
} as const;

const WAKES = {
  message: 'a message arrived for it',
  request: 'a client needs it',
  doubt: 'it has not heard from its leader',
} as const;

const PATHS = {
  'read-index': 'after a majority confirmed its leadership',
  local: 'from its lease',
  replica: 'as a follower',
} as const;

const SPLITS = {
  size: ': it is too large',
  keys: ': it has too many keys',
  half: ' in the middle',
  command: '',
} as const;

const ROLES = {
  Voter: '',
  Learner: ' (learner)',
  IncomingVoter: ' (joining)',
  DemotingVoter: ' (leaving)',
} as const;

const DESTROYED = {
  removed: 'it is no longer a member',
  replaced: 'a newer replica takes its place',
  outdated: 'unsafe recovery found a newer Region with its keys',
  told: 'the other members say that it was removed',
  forgotten: 'PD says that it was removed',
  merged: 'the Region was merged into another',
  leftover: 'PD says that the Region no longer exists, and that newer ones hold its keys',
  unused: 'it never got any data, and PD does not list it',
} as const;
