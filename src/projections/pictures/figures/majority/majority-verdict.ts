// The Majority figure's summary line: whether the Region accepts writes, and how many more failures it can tolerate.

import { rich, t } from '../../../../language/translate.ts';
import { capital, counted, nodeName, nodeNames, shown } from '../../../state/format.ts';
import { verdict, type FigureVerdict, type Hue } from '../kit/figure.ts';
import type { VoterCount } from './majority-count.ts';
import { shows, type MajorityFacts, type LatestRequest } from './majority-facts.ts';
import { outlinesOf, overlapOf } from './majority-outlines.ts';

const verdictWith = (state: string, judgment: string, hue: Hue): FigureVerdict =>
  verdict(rich('{state} <strong>{judgment}</strong>', { state, judgment }), hue);

function upClause({ working, voters, isTorn }: VoterCount): string {
  const all = counted(voters.length);
  if (working === voters.length)
    return t(
      '{working, plural, one {The only replica is up} =2 {Both are up} other {All {all} are up}}',
      { working, all },
    );
  return t(
    '{count, plural, =0 {None of {all} is} one {One of {all} is} other {{working} of {all} are}} {isTorn, select, true {up and connected} other {up}}',
    { count: working, working: capital(counted(working)), all, isTorn },
  );
}

function upSentence(count: VoterCount, write: LatestRequest | null): string {
  const up = upClause(count);
  if (write === null) return t('{up}.', { up });
  return t(
    '{up}, and {status, select, ok {{client} wrote {key} = {value}} other {{client}’s write is not confirmed}}.',
    {
      up,
      status: write.status,
      client: nodeName(write.client),
      key: shown(write.key),
      value: shown(write.value ?? ''),
    },
  );
}

/**
 * Says how many more store failures the Region can tolerate. `isOutlined` means that the figure already shows the size of
 * a majority, so the sentence need not repeat it.
 */
function marginVerdict(
  count: VoterCount,
  write: LatestRequest | null,
  isOutlined: boolean,
): FigureVerdict {
  const { spare, sets, voters, working } = count;
  const up = upSentence(count, write);
  const isWhole = working === voters.length;
  if (sets.length > 1) {
    const both = t('A write needs both majorities.');
    return verdictWith(up, both, spare < 0 ? 'fault' : 'lock');
  }
  if (spare < 0) {
    const needed = counted(sets[0]?.needed ?? 0);
    const why = isOutlined ? t('Too few are left.') : t('A majority is {needed}.', { needed });
    return verdictWith(up, why, 'fault');
  }
  if (spare === 0) {
    const stops = t('{isWhole, select, true {Any} other {One more}} failure stops all writes.', {
      isWhole,
    });
    return verdictWith(up, stops, 'fault');
  }
  const margin = t('{isWhole, select, true {{spare}} other {{spare} more}} may fail.', {
    isWhole,
    spare: capital(counted(spare)),
  });
  return verdictWith(up, margin, 'commit');
}

/**
 * Says whether the Region would survive the loss of any one zone. The sentence is hedged, because Loom knows a store's
 * zone only from its label, which can be wrong.
 */
function zoneVerdict({ weakZone, voters }: VoterCount): FigureVerdict {
  if (weakZone === null) {
    const state = t('No zone holds a majority, if the labels are true.');
    return verdictWith(state, t('Any one zone may fail.'), 'commit');
  }
  const share = t('Zone {zone} holds {inside} of {all} voters.', {
    zone: weakZone.zone,
    inside: counted(weakZone.voters),
    all: counted(voters.length),
  });
  return verdictWith(share, t('Losing it stops all writes.'), 'fault');
}

export function majorityVerdict(facts: MajorityFacts): FigureVerdict {
  const { count, request, leaders, lists, cards } = facts;
  if (count === null || count.voters.length === 0)
    return verdict(rich('No store has a replica yet.'));
  const write = request?.type === 'put' && request.isFresh ? request : null;
  if (facts.isChangeBlocked) {
    const judgment = t('Changing the members needs a majority too.');
    return verdictWith(upSentence(count, null), judgment, 'fault');
  }
  if (overlapOf(facts)?.length === 0) {
    const judgment = t('The new leader can lack the write.');
    return verdictWith(t('No store is in both groups.'), judgment, 'fault');
  }
  if (leaders.length > 1) {
    const rivals = t('{stores} each act as the leader.', { stores: nodeNames(leaders.toSorted()) });
    return verdictWith(rivals, t('A Region should have only one.'), 'fault');
  }
  if (write === null && shows(facts, 'lists') && lists.length > 1) {
    const many = t('There are {lists} lists of voters.', { lists: counted(lists.length) });
    return verdictWith(many, t('Each store goes by its own.'), 'lock');
  }
  const isLabeled = cards.every(
    ({ store, zone }) => zone !== null || !count.voters.includes(store),
  );
  const isHealthy =
    write === null && count.working === count.voters.length && count.sets.length === 1;
  if (shows(facts, 'zones') && isLabeled && isHealthy) return zoneVerdict(count);
  const isOutlined = outlinesOf(facts)[0]?.mark === 'voters' && shows(facts, 'voters');
  return marginVerdict(count, write, isOutlined);
}
