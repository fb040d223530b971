// Explains why PD had no route for a key, or an outdated one. PD learns about a Region only from that Region's leader.

import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { regionHolds } from '../../../../tikv/raftstore/region.ts';
import { pdNode } from '../../../topics/cluster/pd-group.ts';
import { instantAt, last, type Query } from '../../../topics/journal/search.ts';
import { nodeName } from '../../../state/format.ts';
import type { TraceSpan } from '../../../topics/trace/trace.ts';
import { cause, type Cause, withClaims } from '../answer/cause.ts';
import { diskWaits } from './disk-waits.ts';
import { lastElection, leaderLost, whyLeaderless } from './elections.ts';
import { mergesOf, whyChanged } from './scheduling.ts';
import { diskFaults, linkFaults, SLOW_DISK } from './obstacles.ts';
import { whyRecovering } from './recovery.ts';
import { requestsOf } from './requests.ts';
import { ledClaim } from '../answer/claims.ts';

/** Explains the last Region lookup among these calls that failed because PD knew no Region for the key, if any. */
export function routeGaps(query: Query, calls: readonly TraceSpan[]): Cause[] {
  const failed = calls.filter(({ facts }) => facts.error === 'no-region');
  const [sent] = requestsOf(query, failed.slice(-1));
  const message = sent?.event.message;
  if (!sent || message?.type !== 'pd-request' || message.call.type !== 'get-region') return [];
  const { key } = message.call;
  const sentence = t(
    '{client} could not route the request, because PD knew no Region for the key.',
    { client: nodeName(sent.id.node) },
  );
  return [cause('no-route', sent, sentence, () => whyGap(query, key, sent))];
}

/** Explains why an encoded key left the Region that PD knew for it, and why its new Region had not reported. */
function whyGap(query: Query, key: Bytes, before: JournalRecord): Cause[] {
  const known = last(query, 'pd/region-learned', before, ({ event }) =>
    regionHolds(event.region, key),
  );
  if (known === null) return [];
  const { id } = known.event.region;
  const holder = Object.values(query.world.regions).find(({ region }) => regionHolds(region, key));
  const silent = holder === undefined ? [] : whyUnreported(query, holder.region.id, before);
  const forgotten = last(query, 'pd/regions-forgotten', before, ({ event }) =>
    event.regions.includes(id),
  );
  if (forgotten === null || forgotten.n < known.n)
    return [...whyChanged(query, id, before), ...silent];
  const sentence = t(
    'PD had forgotten the key’s Region during an unsafe recovery, and no survivor had reported in its place.',
  );
  const because = (): Cause[] => [...whyRecovering(query, forgotten), ...silent];
  return [cause('recovery-effect', forgotten, sentence, because)];
}

/** Explains why a Region's leader had not yet reported the Region's current state to PD. */
export function whyUnreported(query: Query, region: RegionId, before: JournalRecord): Cause[] {
  const { at } = before;
  const instant = instantAt(at);
  const won = lastElection(query, region, at);
  if (won === null || leaderLost(query, won, instant).length > 0) {
    const sentence = t('Region {region} had no leader, and only a leader reports a Region to PD.', {
      region,
    });
    return [
      cause(['unreported', region], before, sentence, () => whyLeaderless(query, region, at)),
    ];
  }
  const store = won.id.node;
  const pd = pdNode(query.world);
  const causes = [
    ...linkFaults(query, { from: store, to: pd }, { from: won.at, to: at }),
    ...diskWaits(query, { store, region }, instant),
    ...diskFaults(query, pd, instant, SLOW_DISK),
  ];
  const sentence = t('{store} led Region {region}, but its report had not reached PD.', {
    store: nodeName(store),
    region,
  });
  const unreported = cause(['unreported', region], before, sentence, () => causes);
  return [withClaims(unreported, ledClaim({ store, region }, at))];
}

/** Returns a cause if PD was still routing clients to a Region that had already been merged away. */
export function staleRoute(query: Query, id: RegionId, before: JournalRecord): Cause[] {
  const merged = mergesOf(query, id, before.at).findLast(({ n }) => n < before.n);
  if (merged === undefined) return [];
  const answer = last(query, 'pd/region-answered', before, ({ event }) => event.region?.id === id);
  if (answer === null || answer.n < merged.n) return [];
  const sentence = t(
    'PD still sent clients to Region {region}, because it had not heard of the merge.',
    { region: id },
  );
  return [
    cause('no-route', answer, sentence, () => whyUnreported(query, merged.event.region, answer)),
  ];
}
