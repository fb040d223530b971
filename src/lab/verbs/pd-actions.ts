// Helpers for PD's console commands. They build actions that send PD a command or query its state, and parse store IDs.

import { t } from '../../language/translate.ts';
import { parseNodeId, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { isPdGroup, pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import type { World } from '../../projections/state/world.ts';
import type { Args } from '../syntax/line-args.ts';
import {
  toAction,
  toQuery,
  type LineAction,
  type CommandAction,
  type QueryReports,
} from './verb.ts';

export const pdAction = (request: PdCommand): CommandAction => toAction({ type: 'pd', request });

function caveatOf(world: World): string | null {
  if (isPdGroup(world))
    return pdLeader(world) === null ? t('PD has no leader. Its last one knew:') : null;
  const isDown = world.nodes['pd1']?.status === 'down';
  return isDown ? t('PD1 is down. When it stopped, it knew:') : null;
}

/** Queries PD's state. If PD is down or has no leader, the answer notes that this is its last known state. */
export const pdQuery = (report: (world: World, reports: QueryReports) => string): LineAction =>
  toQuery((world, reports) => {
    const text = report(world, reports);
    const caveat = caveatOf(world);
    return caveat === null ? text : [caveat, text].join('\n');
  });

export const numberOf = (node: NodeId): StoreId => parseNodeId(node)?.number ?? 0;

export const storeOf = (args: Args): StoreId => numberOf(args.node(['store'], 'store'));

/** Parses a duration as pd-ctl does, where a bare number means seconds. */
export const pdDurationOf = (text: string): Micros | null =>
  durationOf(/^\d+$/.test(text) ? `${text}s` : text);
