// Why PD had no route for a key, or an outdated one. PD learns of a Region only from that Region's leader.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { isPdNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { regionHolds } from '../../tikv/raftstore/region.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { nodeName } from '../state/format.ts';
import { cause, type Cause } from './cause.ts';
import { diskWaits } from './disk-waits.ts';
import { lastElection, leaderLost, vacancy } from './elections.ts';
import { mergeCause } from './merges.ts';
import { diskTroubles, linkTroubles, SLOW_DISK } from './obstacles.ts';
import { whyRecovering } from './recovery.ts';
import { whySplit } from './scheduling.ts';
import { during, last, latest, withId, type Asked, type Span } from '../journal/search.ts';

/** Empty unless PD told the client during this time that it knew no Region for a key. */
export function routeGaps(asked: Asked, client: NodeId, span: Span): Cause[] {
  const answers = during(
    asked,
    'pd/region-answered',
    span,
    ({ event }) => event.to === client && event.region === null,
  );
  const first = answers[0];
  const final = answers.at(-1);
  if (first === undefined || final === undefined) return [];
  const call = (
    withId(asked, 'network/sent', first, first.cause) ??
    last(asked, 'network/sent', first, ({ event }) => event.from === client && isPdNode(event.to))
  )?.event.message;
  const key = call?.type === 'pd-request' && call.call.type === 'get-region' ? call.call.key : null;
  const sentence = t(
    '{client} could not route the request, because PD knew no Region for the key.',
    { client: nodeName(client) },
  );
  return [
    cause('no-route', first, sentence, () => (key === null ? [] : whyGap(asked, key, final))),
  ];
}

/** The newest thing that took an encoded key away from the Region that PD knew for it. */
function whyGap(asked: Asked, key: Bytes, before: JournalRecord): Cause[] {
  const split = last(asked, 'raftstore/region-split', before, ({ event }) =>
    regionHolds(event.from, key),
  );
  const merged = last(asked, 'raftstore/region-merged', before, ({ event }) =>
    regionHolds(event.to, key),
  );
  const known = last(asked, 'pd/region-learned', before, ({ event }) =>
    regionHolds(event.region, key),
  );
  const forgotten = last(
    asked,
    'pd/regions-forgotten',
    before,
    ({ n, event }) =>
      known !== null && n > known.n && event.regions.includes(known.event.region.id),
  );
  if (forgotten !== null) {
    const sentence = t(
      'PD had forgotten the key’s Region during an unsafe recovery, and no survivor had reported in its place.',
    );
    const holder = Object.values(asked.world.regions).find(({ region }) =>
      regionHolds(region, key),
    );
    return [
      cause('recovery-effect', forgotten, sentence, () => [
        ...whyRecovering(asked, forgotten),
        ...(holder === undefined ? [] : unreported(asked, holder.region.id, before)),
      ]),
    ];
  }
  const newest = latest([split, merged]);
  if (merged !== null && newest === merged)
    return [mergeCause(asked, merged), ...unreported(asked, merged.event.region, before)];
  const part = split?.event.regions.find((region) => regionHolds(region, key));
  if (split === null || part === undefined) return [];
  const sentence = t('Region {parent} had split, which left the key in Region {region}.', {
    parent: split.event.region,
    region: part.id,
  });
  return [
    cause(['region-changed', part.id], split, sentence, () => whySplit(asked, split)),
    ...unreported(asked, part.id, before),
  ];
}

/** Why a Region's leader had not told PD of the Region's present state by then. */
export function unreported(asked: Asked, region: RegionId, before: JournalRecord): Cause[] {
  const { at } = before;
  const instant = { from: at, to: at };
  const won = lastElection(asked, region, at);
  if (won === null || leaderLost(asked, won, instant).length > 0) {
    const sentence = t('Region {region} had no leader, and only a leader reports a Region to PD.', {
      region,
    });
    return [cause(['unreported', region], before, sentence, () => vacancy(asked, region, at))];
  }
  const store = won.id.node;
  const pd = pdNode(asked.world);
  const causes = [
    ...linkTroubles(asked, { from: store, to: pd }, { from: won.at, to: at }),
    ...diskWaits(asked, { store, region }, instant),
    ...diskTroubles(asked, pd, instant, SLOW_DISK),
  ];
  const sentence = t('{store} led Region {region}, but its report had not reached PD.', {
    store: nodeName(store),
    region,
  });
  return [cause(['unreported', region], before, sentence, () => causes)];
}

/** Empty unless PD still sent clients to a Region that had been merged away before that record. */
export function staleRoute(asked: Asked, source: RegionId, before: JournalRecord): Cause[] {
  const merged = last(
    asked,
    'raftstore/region-merged',
    before,
    ({ event }) => event.source.id === source,
  );
  if (merged === null) return [];
  const answer = last(
    asked,
    'pd/region-answered',
    before,
    ({ event }) => event.region?.id === source,
  );
  if (answer === null || answer.n < merged.n) return [];
  const sentence = t(
    'PD still sent clients to Region {region}, because it had not heard of the merge.',
    { region: source },
  );
  return [
    cause('no-route', answer, sentence, () => unreported(asked, merged.event.region, answer)),
  ];
}
