// Says why entries were enough to bring a replica up to date, or why it needed a snapshot.

import { t } from '../../../language/translate.ts';
import type { CatchUpNeed } from '../../state/activity.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { hasManyRegions } from '../cluster/selectors.ts';

/** Returns null if the journal shows that a snapshot was sent, but not why. */
export function needSentence(world: World, need: CatchUpNeed | undefined): string | null {
  if (need === undefined) return null;
  const { region } = need;
  const store = nodeName(need.store);
  const isMany = hasManyRegions(world);
  switch (need.type) {
    case 'entries':
      return t(
        '{store} lacked the entries{isMany, select, true { of Region {region}} other {}} from {from} on. The leader’s log still had them, so no snapshot was needed.',
        { store, region, isMany, from: need.from },
      );
    case 'compacted':
      return t(
        '{store}’s log{isMany, select, true { of Region {region}} other {}} ended at entry {lastIndex}, but the leader had already dropped the entries before {firstIndex}.',
        { store, region, isMany, lastIndex: need.lastIndex, firstIndex: need.firstIndex },
      );
    case 'new':
      return t(
        '{store} had no log of Region {region}. A new replica starts from a snapshot, which is a copy of the whole Region.',
        { store, region },
      );
    case 'snapshot':
      return null;
  }
}
