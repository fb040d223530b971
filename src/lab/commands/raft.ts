// Defines the recorded form and console line of each Raft command: elections, timers, leader transfers, membership
// changes, log compaction and splits.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { STORE_NUMBER_MAX } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import type { ReplicaCommand } from '../../sim/commands/raft.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import type { AdminRequest } from '../../tikv/raftstore/admin-command.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import { printDuration } from '../syntax/print-duration.ts';
import { count, listOf, missed, node, oneOf, region, splitKeys, store, integer } from './atoms.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

/** The replica that receives the request. */
interface AdminTarget {
  readonly node: NodeId;
  readonly region: RegionId;
}

const change = v.strictObject({
  do: oneOf(['join', 'add-peer', 'add-learner', 'promote', 'demote', 'remove-peer']),
  store,
});

const admin = unionSpec<AdminRequest, AdminTarget>(
  {
    'compact-log': entry(
      { index: v.nullable(integer(1, Number.MAX_SAFE_INTEGER)) },
      ({ index }, at: AdminTarget) =>
        `compact r${at.region}${index === null ? '' : ` ${index}`} at ${at.node}`,
    ),
    'transfer-leader': entry(
      { to: store },
      ({ to }, at: AdminTarget) => `transfer-leader r${at.region} s${to} at ${at.node}`,
    ),
    'change-peer': entry(
      { changes: listOf(change, STORE_NUMBER_MAX) },
      ({ changes }, at: AdminTarget) => {
        const [first] = changes;
        if (first === undefined) return `joint r${at.region} leave at ${at.node}`;
        if (changes.length === 1 && first.do !== 'join')
          return `${first.do} r${at.region} s${first.store} at ${at.node}`;
        const signs = changes.map((each) => `${each.do === 'join' ? '+' : '-'}s${each.store}`);
        return `joint r${at.region} ${signs.join(',')} at ${at.node}`;
      },
    ),
    split: entry(
      { policy: oneOf(['usekey', 'scan', 'approximate']), keys: splitKeys },
      (request, at: AdminTarget) => {
        const keys = request.keys.map((bound) => keyOfBound(bound));
        const txn = keys.some((key) => key?.space === 'txn') ? ' --space txn' : '';
        const words = keys.map((key) => ` ${wordOf(key?.key ?? '')}`).join('');
        return `split-at-leader r${at.region}${words}${txn} at ${at.node}`;
      },
    ),
    'consistency-check': entry(
      {},
      (_, at: AdminTarget) => `consistency-check r${at.region} at ${at.node}`,
    ),
    'request-snapshot': entry({}, (_, at: AdminTarget) => `snapshot ${at.node} r${at.region}`),
  },
  () => t('is not a request that a replica knows'),
);

export const raft: SpecTable<Command, ReplicaCommand['type']> = {
  campaign: entry({ node, region }, (command) => `campaign ${command.node} r${command.region}`),
  admin: entry({ node, region, request: admin.schema }, (command) =>
    admin.line(command.request, command),
  ),
  'set-timer': entry(
    {
      region,
      timers: listOf(v.strictTuple([node, count]), STORE_NUMBER_MAX),
      missed,
    },
    ({ region: id, timers }) => {
      const words = timers.map(([each, timeout]) => `${each} ${printDuration(timeout)}`);
      return `set-timer r${id} ${words.join(' ')}`;
    },
  ),
};
