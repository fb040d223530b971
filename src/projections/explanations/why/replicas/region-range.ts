// Explains a Region's current key range: the Region absorbed a neighbor, its reads yield no good split key, or the
// cluster has no room for another Region.

import { t } from '../../../../language/translate.ts';
import { SECOND, type RegionId } from '../../../../tikv/ids.ts';
import { rangesRead, splitKey } from '../../../../tikv/node/split-controller.ts';
import { clock, shown } from '../../../state/format.ts';
import { regionFill } from '../../../topics/cluster/region-fill.ts';
import { isAtRegionLimit } from '../../../topics/cluster/region-limit.ts';
import { leaderOf } from '../../../topics/cluster/selectors.ts';
import { callId, type SendRecord } from '../../../topics/journal/calls.ts';
import { during, having, newest, type Query } from '../../../topics/journal/search.ts';
import { keysIn } from '../../../topics/network/message-kind.ts';
import { regionLimitWords } from '../../../topics/wording/region-limit-words.ts';
import { answer } from '../answer/cause.ts';
import type { Explanation } from '../blame/explanation.ts';
import { sharesOf } from '../causes/queueing.ts';
import { mergeCause, mergesOf } from '../causes/scheduling.ts';

/** Extends the explanation of a Region's leader with the Region's last merge and whatever keeps it from splitting. */
export function withRange(query: Query, region: RegionId, usual: Explanation): Explanation {
  if (query.world.regions[region] === undefined) return usual;
  const merged = lastMerge(query, region);
  const merge =
    merged &&
    t('Region {source} was merged into Region {region} at {time}.', {
      source: merged.event.source.id,
      region,
      time: clock(merged.at),
    });
  const remarks = [...usual.brief.remarks, merge, unsplitWords(query, region)];
  return {
    ...usual,
    brief: { ...usual.brief, remarks: remarks.filter((remark) => remark !== null) },
    roots: [
      ...usual.roots,
      ...(merged ? [answer(null, '', () => [mergeCause(query, merged)])] : []),
    ],
    grounds: usual.grounds ?? usual.roots,
  };
}

/** Finds the first record of the merge that gave the Region its range. Null if it has split since or never merged. */
function lastMerge(query: Query, region: RegionId) {
  const merged = newest(query, 'raftstore/region-merged', having({ region }));
  if (merged === null) return null;
  const isLater = ({ event }: { event: { region: RegionId; index: number } }): boolean =>
    event.region === region && event.index > merged.event.index;
  if (newest(query, 'raftstore/region-split', isLater) !== null) return null;
  return mergesOf(query, merged.event.source.id, merged.at)[0] ?? merged;
}

/** How many seconds of recent reads to examine. */
const WINDOW_SECONDS = 3;
/** The maximum number of those reads that are used to search for a split key. */
const SAMPLE_MAX = 200;

/** Explains why a Region that is large enough or has enough reads for a split stays whole. Otherwise returns null. */
function unsplitWords(query: Query, region: RegionId): string | null {
  if (regionFill(query.world, region)?.isHeldBack) return regionLimitWords(region);
  const threshold = query.world.settings['split.qps-threshold'];
  if (threshold === 0) return null;
  const reads = recentReads(query, region);
  const ranges = reads.flatMap(({ event: { message } }) =>
    'context' in message ? rangesRead(message) : [],
  );
  const rate = Math.floor(ranges.length / WINDOW_SECONDS);
  const step = Math.ceil(ranges.length / SAMPLE_MAX);
  if (rate < threshold) return null;
  if (splitKey(ranges.filter((_, i) => i % step === 0)) !== null)
    return isAtRegionLimit(query.world) ? regionLimitWords(region) : null;
  const [hottest] = sharesOf(reads.flatMap(({ event }) => keysIn(event.message)));
  const { id: key = '', count = 0 } = hottest ?? {};
  const share = Math.round((100 * count) / ranges.length);
  return t(
    'Region {region} serves {rate, number} reads a second, which is enough for a split by load. But {isOneKey, select, true {{share}% of them are for {key}, and a split cannot divide one key} other {no key would divide them evenly}}.',
    // A load-based split needs 3/8 of the reads on each side, so a key with under 25% of them cannot prevent one.
    { region, rate, isOneKey: share >= 25, share, key: shown(key) },
  );
}

/** The read requests that the Region's leader has served recently. */
function recentReads(query: Query, region: RegionId): SendRecord[] {
  const { world } = query;
  const store = leaderOf(world, region)?.store ?? '';
  const span = { from: world.at - WINDOW_SECONDS * SECOND, to: world.at };
  const served = new Set(
    during(query, 'raftstore/read-served', span, having({ region }, store)).map(
      ({ event }) => `${event.client} ${event.request}`,
    ),
  );
  // Search 10 seconds further back, because a request may have waited a long time in the store's queue.
  const sending = { ...span, from: span.from - 10 * SECOND };
  return during(
    query,
    'network/sent',
    sending,
    (sent) => sent.event.to === store && served.has(`${sent.event.from} ${callId(sent)}`),
  );
}
