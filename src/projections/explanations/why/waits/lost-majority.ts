// Detects when killed stores cost a Region its majority, so that “Why?” blames that instead of the missing leader.

import { t } from '../../../../language/translate.ts';
import { storeNode, type RegionId } from '../../../../tikv/ids.ts';
import type { Blame } from '../blame/blame.ts';
import { regionWords } from './delay-words.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { commandOfCause, nodesNamed, repairOf } from '../blame/suspects.ts';
import { regionAt } from '../../../topics/raft/past-state.ts';

export function lostMajority(
  query: Query,
  { suspect, others }: Blame,
  region: RegionId,
): string | null {
  const { at } = suspect.cause.record;
  const kills = [suspect.cause, ...others].filter(
    (each) =>
      commandOfCause(each)?.type === 'kill' &&
      each.record.at <= at &&
      (repairOf(query, each)?.at ?? Infinity) > at,
  );
  const down = kills.flatMap((kill) => nodesNamed(commandOfCause(kill)));
  if (down[0] === undefined || kills[0] !== suspect.cause) return null;
  const peers = regionAt(query, { store: down[0], region }, at)?.peers ?? [];
  // With learners or in a joint configuration, a simple count does not determine the majority.
  if (peers.some(({ role }) => role !== 'Voter')) return null;
  const left = peers.filter(({ storeId }) => !down.includes(storeNode(storeId))).length;
  if (left === 0 || 2 * left > peers.length) return null;
  return t(
    '{region} lost its majority: only {left} of {all} replicas {left, plural, one {was} other {were}} left',
    { region: regionWords(query, region), left, all: peers.length },
  );
}
