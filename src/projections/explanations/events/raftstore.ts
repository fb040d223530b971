// Builds the event list's lines for raftstore: proposals, reads, membership changes, splits, merges and hibernation.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import { type NodeId, storeNode, type RegionId } from '../../../tikv/ids.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import { shown, listed, nodeName, series } from '../../state/format.ts';
import type { Glyph } from '../../topics/wording/line.ts';
import { regionErrorWords } from '../../topics/clients/region-error-words.ts';
import {
  electionLine,
  lineOf,
  namingRegion,
  replicationLine,
  clientLine,
  type LinesTable,
  type TableLine,
} from './lines-table.ts';
import { readMethodOf, stateIn, type ReadMethod } from '../../topics/cluster/replica-state.ts';
import { isPlainTxnWrite } from '../../topics/transactions/plain-writes.ts';
import type { World } from '../../state/world.ts';
import type { Bytes } from '../../../base/bytes.ts';

const regionLine = (glyph: Glyph, parts: readonly TextPart[]): TableLine =>
  namingRegion(replicationLine(glyph, parts));

export const raftstoreLines = {
  'raftstore/peer-started': ({ term, lastIndex }, { world, node, name: store }) => {
    if ((world.nodes[node]?.incarnation ?? 1) < 2) return null;
    const parts = rich(
      '{store} restarted from its disk: term {term}, log up to entry {lastIndex}',
      { store, term, lastIndex },
    );
    return lineOf('start', 'faults', parts);
  },
  'raftstore/start-refused': ({ reason }, { name: store }) => {
    const parts = rich('<strong>{store} refused to start</strong>: {reason}', {
      store,
      reason: journalWords(reason),
    });
    return lineOf('bug', 'faults', parts);
  },
  'raftstore/hibernated': ({ region }, { name: store }) => {
    const parts = rich('{store} hibernated Region {region}: it is idle', { store, region });
    return namingRegion(electionLine('timer', parts));
  },
  'raftstore/woken': ({ region, why }, { name: store }) => {
    const parts = rich('{store} woke Region {region}: {reason}', {
      store,
      region,
      reason: WAKE_REASONS[why](),
    });
    return namingRegion(electionLine('timer', parts));
  },

  'raftstore/proposed': ({ client, index }, { name: store }) => {
    const parts = rich("{store} proposed {client}'s command as entry {index}", {
      store,
      client: nodeName(client),
      index,
    });
    return replicationLine('append', parts, index);
  },
  'raftstore/read-served': (
    { client, request, path, readIndex, region },
    { world, node, name: store },
  ) => {
    const method = readMethodOf(path, stateIn(world, { store: node, region }));
    const key = keyCheckedBy(world, client, request);
    if (key !== null) {
      const parts = rich(
        '{store} checked {key} for {client}’s write, {method, select, confirmed {after a majority confirmed its leadership} other {under its lease}}',
        { store, key: shown(key), client, method },
      );
      return clientLine('read', parts);
    }
    return clientLine('read', READS[method](store, nodeName(client), readIndex));
  },
  'raftstore/request-refused': ({ client, error, region }, { world, node, name: store }) => {
    const parts = rich("{store} rejected {client}'s request: {reason}", {
      store,
      client: nodeName(client),
      reason: regionErrorWords(error, stateIn(world, { store: node, region })),
    });
    return clientLine('refused', parts);
  },

  'raftstore/log-compacted': ({ index }, { name: store }) => {
    const parts = rich('{store} compacted its log up to entry {index}', { store, index });
    return replicationLine('append', parts);
  },
  'raftstore/slow-leader-resigning': (_, { name: store }) => {
    const parts = rich('{store} began to hand over its leadership, because PD has found it slow', {
      store,
    });
    return replicationLine('append', parts);
  },

  'raftstore/region-changed': ({ to }, { name: store }) => {
    const members = series(
      to.peers.map(({ storeId, role }) => ROLES[role](nodeName(storeNode(storeId)))),
    );
    const parts = rich('{store} applied the new members: {members}', { store, members });
    return replicationLine('commit', parts);
  },
  'raftstore/peer-created': ({ region }, { name: store }) => {
    const parts = rich('{store} created an empty replica of Region {region}', { store, region });
    return regionLine('start', parts);
  },
  'raftstore/peer-destroyed': ({ region, reason }, { name: store }) => {
    const parts = rich('{store} deleted its replica of Region {region}: {reason}', {
      store,
      region,
      reason: DESTROY_REASONS[reason](),
    });
    return regionLine('refused', parts);
  },
  'raftstore/leader-missing': ({ region, state, asked }, { name: store }) => {
    const peers = asked.map((id) => nodeName(storeNode(id)));
    const others = state === 'ToValidate' ? [...peers, 'PD'] : peers;
    const parts =
      others.length === 0
        ? rich('{store} has not heard from a leader of Region {region} for a long time', {
            store,
            region,
          })
        : rich(
            '{store} has not heard from a leader of Region {region} for a long time, so it asked {others} whether it is still a member',
            { store, region, others: listed(others) },
          );
    return regionLine('overdue', parts);
  },

  'raftstore/split-asked': ({ region, why }, { name: store }) =>
    regionLine('append', SPLITS[why](store, region)),
  'raftstore/region-split': ({ region, regions }, { name: store }) => {
    const parts = rich('{store} split Region {region} into Regions {parts}', {
      store,
      region,
      parts: listed(regions.map(({ id }) => String(id))),
    });
    return regionLine('commit', parts);
  },
  'raftstore/merge-prepared': ({ region, target }, { name: store }) => {
    const parts = rich('{store} froze Region {region} to merge it into Region {target}', {
      store,
      region,
      target: target.id,
    });
    return regionLine('commit', parts);
  },
  'raftstore/merge-catching-up': ({ region, target, missing, commit }, { name: store }) => {
    const parts =
      missing === 0
        ? rich(
            '{store} learned from Region {target} that entry {commit} of Region {region} is committed',
            { store, target, commit, region },
          )
        : rich(
            '{store} took {missing, plural, one {# missing entry} other {# missing entries}} of Region {region} from the log of Region {target}',
            { store, missing, region, target },
          );
    return regionLine('append', parts);
  },
  'raftstore/region-merged': ({ region, source }, { name: store }) => {
    const parts = rich('{store} merged Region {source} into Region {region}', {
      store,
      source: source.id,
      region,
    });
    return regionLine('commit', parts);
  },
  'raftstore/merge-doubted': ({ region, target }, { name: store }) => {
    const parts = rich(
      '{store} asked to roll back the merge of Region {region}: Region {target} has changed',
      {
        store,
        region,
        target,
      },
    );
    return regionLine('refused', parts);
  },
  'raftstore/merge-rolled-back': ({ region }, { name: store }) => {
    const parts = rich('{store} rolled back the merge: Region {region} is serving again', {
      store,
      region,
    });
    return regionLine('commit', parts);
  },
} satisfies LinesTable<'raftstore'>;

/** Returns the key if this call is a plain write on a transactional key, which the leader reads before it proposes. */
function keyCheckedBy({ clients }: World, client: NodeId, call: number): Bytes | null {
  const operation = clients[client]?.open.find(({ calls }) => calls.includes(call));
  const attempt = operation?.tries?.find((each) => each.call === call);
  return operation && attempt?.type === 'prewrite' && isPlainTxnWrite(operation.request)
    ? attempt.key
    : null;
}

const WAKE_REASONS = {
  message: () => t('a message arrived for it'),
  request: () => t('a client needs it'),
  doubt: () => t('it has not heard from its leader'),
};

const READS = {
  stale: (store: string, client: string) =>
    rich("{store} answered {client}'s stale read from its own data", { store, client }),
  confirmed: (store, client, index) =>
    rich(
      '{store} read for {client} as of entry {index}, after a majority confirmed its leadership',
      { store, client, index },
    ),
  local: (store, client, index) =>
    rich('{store} read for {client} as of entry {index}, from its lease', { store, client, index }),
  learner: (store, client, index) =>
    rich('{store} read for {client} as of entry {index}, as a learner', { store, client, index }),
  follower: (store, client, index) =>
    rich('{store} read for {client} as of entry {index}, as a follower', { store, client, index }),
} satisfies Record<ReadMethod, (store: string, client: string, index: number) => TextPart[]>;

const SPLITS = {
  size: (store, region) =>
    rich('{store} asked PD for ids to split Region {region}: it is too large', { store, region }),
  keys: (store, region) =>
    rich('{store} asked PD for ids to split Region {region}: it has too many keys', {
      store,
      region,
    }),
  load: (store, region) =>
    rich('{store} asked PD for ids to split Region {region}: it gets too many reads', {
      store,
      region,
    }),
  half: (store, region) =>
    rich('{store} asked PD for ids to split Region {region} in the middle', { store, region }),
  command: (store, region) =>
    rich('{store} asked PD for ids to split Region {region}', { store, region }),
} satisfies Record<string, (store: string, region: RegionId) => TextPart[]>;

const ROLES = {
  Voter: (store: string) => store,
  Learner: (store: string) => t('{store} (learner)', { store }),
  IncomingVoter: (store: string) => t('{store} (joining)', { store }),
  DemotingVoter: (store: string) => t('{store} (leaving)', { store }),
};

const DESTROY_REASONS = {
  removed: () => t('it is no longer a member'),
  replaced: () => t('a newer replica takes its place'),
  outdated: () => t('unsafe recovery found a newer Region with its keys'),
  told: () => t('the other members say that it was removed'),
  forgotten: () => t('PD says that it was removed'),
  merged: () => t('the Region was merged into another'),
  leftover: () => t('PD says that the Region no longer exists, and that newer ones hold its keys'),
  unused: () => t('it never got any data, and PD does not list it'),
};
