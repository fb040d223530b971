// Plans a change to one of Tune's controls, together with the stores that more replicas need.

import { paragraph, t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import { tuningRefusal } from '../../../sim/commands/settings.ts';
import { linkTiming } from '../../../sim/geography.ts';
import { PD_NODE, type NodeId } from '../../../tikv/ids.ts';
import { isTiming, tunedSettings, type Tuning } from '../../../tikv/tuning.ts';
import { tuneBasis, type World } from '../../state/world.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { storesOf } from '../../topics/cluster/selectors.ts';
import { refusalWords } from '../../topics/commands/refusal-words.ts';
import { tuningWords } from '../../topics/tune/tune-words.ts';
import { tuningOf } from '../../topics/tune/tuning.ts';
import { simplePlan, unavailable, type ActionOffer } from './offer.ts';
import { storeOffer } from './store-offer.ts';

/** A smaller Region size is refused if the stored keys would need more Regions than this, which would slow down the page. */
const TUNED_REGIONS_MAX = 200;

/** With a longer delay, the vote requests of endless elections could fill the simulated network. */
const DELAY_IN_TIMEOUTS_MAX = 10;

export function tuneOffer(world: World, { control, value }: Tuning): ActionOffer {
  const command: Command = { type: 'tune', control, value };
  const refusal = tuningRefusal(command, {
    firstSettings: tuneBasis(world).first,
    statuses: new Map(Object.values(world.nodes).map(({ id, status }) => [id, status])),
    pdLeader: world.settings['pd.members'] === 1 ? PD_NODE : pdLeader(world),
  });
  if (refusal !== null) return unavailable(refusalWords(refusal));
  const words = tuningWords(command);
  const hint = t('Sets {name} to {value}.', { name: words.name, value: words.value });
  const plan = simplePlan(hint, [command]);
  if (control === 'delay' && !usesDefaultDelay(world))
    return unavailable(
      t(
        'In this cluster, the zones decide every link’s delay. Change the delay between two zones instead.',
      ),
    );
  const after = { ...tuningOf(world), [control]: value };
  if (isTiming(control) && after.delay > DELAY_IN_TIMEOUTS_MAX * after.timeout)
    return unavailable(
      t(
        'The delay can be at most {count} times the election timeout, or vote requests would flood the network. Choose a shorter delay or a longer timeout.',
        { count: DELAY_IN_TIMEOUTS_MAX },
      ),
    );
  if (control === 'region-size') return tooManyRegions(world, value) ?? plan;
  if (control !== 'replicas') return plan;
  if (world.pd.maxReplicas === null)
    return unavailable(t('The cluster is still starting. Try again in a second.'), {
      isBrief: true,
    });
  const missing = value - storesOf(world).filter((store) => mayHoldReplicas(world, store)).length;
  if (missing <= 0) return plan;
  const joins = storeOffer(world, missing);
  return joins.ok
    ? simplePlan(paragraph([joins.hint, plan.hint]), [...joins.commands, command])
    : joins;
}

/** A store that is down counts, because it may return. One that is destroyed or retired does not. */
function mayHoldReplicas({ nodes, pd }: World, store: NodeId): boolean {
  const known = Object.values(pd.stores).find(({ node }) => node === store);
  const isRetired = known?.state === 'Offline' || known?.state === 'Tombstone';
  return nodes[store]?.status !== 'destroyed' && !isRetired;
}

function usesDefaultDelay({ nodes, geography }: World): boolean {
  const ids = Object.keys(nodes);
  return ids.some((from) => ids.some((to) => from !== to && !linkTiming(geography, from, to)));
}

function tooManyRegions(world: World, value: number): ActionOffer | null {
  if (value >= tuningOf(world)['region-size']) return null;
  const changes = tunedSettings(tuneBasis(world), { control: 'region-size', value });
  const keys = Object.values(world.pd.flow).reduce((sum, flow) => sum + flow.approximateKeys, 0);
  const regions = Math.ceil(keys / (changes['coprocessor.region-split-keys'] ?? value));
  if (regions <= TUNED_REGIONS_MAX) return null;
  return unavailable(
    t(
      'The cluster’s {keys, number} rows would need about {regions, number} Regions, and Tune stops at {most}. Choose a larger size.',
      { keys, regions, most: TUNED_REGIONS_MAX },
    ),
  );
}
