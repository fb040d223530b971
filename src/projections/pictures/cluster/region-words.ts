// What a Region's Raft group is doing right now, in plain words or with Raft's numbers.

import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { momentOf } from '../../topics/status/moment.ts';
import { freshWriteSentences, plainMoment } from '../../topics/status/plain-moment.ts';
import type { Detail } from './cards.ts';

interface RegionWords {
  readonly title: string;
  readonly sentences: readonly string[];
  /** If there is room for only one sentence, it is the last one and not the first. */
  readonly keepsLast?: boolean;
}

export function regionWords(
  world: World,
  now: Micros,
  region: RegionId,
  detail: Detail,
): RegionWords {
  if (detail === 'numbers') {
    const { title, lines, tone } = momentOf(world, region, now);
    // While all is well, the first sentence only names the leader, which the cards show too.
    return { title, sentences: lines, keepsLast: tone === 'calm' || tone === 'replication' };
  }
  const { title, sentences } = plainMoment(world, region);
  const fresh = detail === 'plain' ? [] : freshWriteSentences(world, region);
  return { title, sentences: fresh.length > 0 ? fresh : sentences };
}
