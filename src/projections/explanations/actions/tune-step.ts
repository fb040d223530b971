// Suggests the next step after a change in Tune: one that shows its effect, or that puts a harmful value back.

import { t } from '../../../language/translate.ts';
import { tunedValue, type TuneControl } from '../../../tikv/tuning.ts';
import { nodeName } from '../../state/format.ts';
import { tuneBasis, type World } from '../../state/world.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { hasLoad, leaderOf } from '../../topics/cluster/selectors.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { topplesLeaders } from '../../topics/tune/effects.ts';
import { tuningWords } from '../../topics/tune/tune-words.ts';
import { tuningOf } from '../../topics/tune/tuning.ts';
import type { Narration } from '../narrator/narration.ts';
import { lastChange } from '../narrator/tune-change.ts';
import type { SuggestedStep } from './offer.ts';
import { firstRepair } from './repair.ts';

const USUAL_REPLICAS = 3;

export function tuneStep(world: World, { kind, pace, claims }: Narration): SuggestedStep | null {
  if (kind === 'toppling') return restoreTiming(world);
  if (kind === 'at-risk') return (pace === 'rest' && newLeader(world)) || restoreTiming(world);
  const change = kind === 'tuned' && pace === 'rest' ? lastChange(world) : null;
  if (change === null || firstRepair(world) !== null) return null;
  if (change.control === 'replicas' && change.value === 1)
    return putBack('replicas', USUAL_REPLICAS);
  if (change.control === 'replicas' || change.control === 'timeout')
    return { label: t('Kill a leader'), request: { type: 'kill' } };
  const isMeasured = claims.some(({ type }) => type === 'took');
  if (!isMeasured)
    return hasLoad(world) ? null : { label: t('Write a key'), request: { type: 'write' } };
  const first = firstValue(world, 'delay');
  return change.value > first ? putBack('delay', first) : null;
}

const firstValue = (world: World, control: TuneControl): number =>
  tunedValue(tuneBasis(world).first, control);

function putBack(control: TuneControl, value: number): SuggestedStep {
  const words = tuningWords({ control, value });
  return {
    label: t('Set {name} back to {value}', { name: words.name, value: words.value }),
    request: { type: 'tune', control, value },
  };
}

/** Puts the timeout back if that is enough for leaders to last, and otherwise the delay. */
function restoreTiming(world: World): SuggestedStep {
  const timing = tuningOf(world);
  const timeout = firstValue(world, 'timeout');
  const delay = firstValue(world, 'delay');
  return topplesLeaders({ ...timing, timeout })
    ? putBack('delay', delay)
    : putBack('timeout', timeout);
}

/** Suggests a leader transfer, which shows what happens to a new leader without breaking anything. */
function newLeader(world: World): SuggestedStep | null {
  for (const { id: region, voters } of mapRegions(world)) {
    const leader = leaderOf(world, region)?.store;
    const to = Object.values(world.pd.stores).find(
      ({ node }) => node !== leader && voters.includes(node) && canServe(world, node),
    );
    if (leader === undefined || to === undefined) continue;
    return {
      label: t('Make {store} the leader', { store: nodeName(to.node) }),
      command: { type: 'pd', request: { type: 'transfer-leader', region, store: to.id } },
    };
  }
  return null;
}
