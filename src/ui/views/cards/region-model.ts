// What a Region's picture shows: the cards of the first screen with all that a store can be doing, and its clients and PD. Dense
// cards add Raft's numbers and timers.

import { t } from '../../../language/translate.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import { culpritOf } from '../../../projections/rules/written-words.ts';
import { commas, nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { regionWords } from '../../../projections/picture/region-words.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { DialModel } from '../ring/dial-words.ts';
import {
  isOut,
  ringModel,
  type RingModel,
  type StoreCardModel,
  type VoterSet,
} from '../ring/ring-model.ts';
import {
  askingDial,
  clientLinks,
  keysOf,
  labelOf,
  type CardsModel,
  type LearnCard,
} from './card-model.ts';

export interface RegionOptions {
  readonly isDense: boolean;
  /** A scene may ask the visitor to find a fault, so its cards name none that a store would not show by itself. */
  readonly isScene: boolean;
  /** `all` has the clients and PD, and `no-members` leaves PD's members to a row of their own. */
  readonly cast: 'all' | 'no-members' | 'no-pd' | 'stores';
}

export interface RegionModel extends CardsModel {
  readonly region: RegionId;
  readonly sets: readonly VoterSet[];
  /** The lanes to and from PD on which something travels. */
  readonly busy: readonly string[];
}

const DISK_FAULTS = {
  slow: () => t('slow disk'),
  stuck: () => t('disk stuck'),
  lying: () => t('lying disk'),
  'almost-full': () => t('low on space'),
  full: () => t('disk full'),
} as const;

/** What is wrong with a running store. */
function faultOf(world: World, store: NodeId): string | null {
  const node = world.nodes[store];
  if (node === undefined) return null;
  const { kind } = storeStatus(world, store);
  if (kind === 'cut-off') return t('cut off');
  if (node.diskFault.type !== 'none') return DISK_FAULTS[node.diskFault.type]();
  if (node.clock.offset !== 0 || node.clock.ppm !== 0) return t('clock skewed');
  if (kind === 'retiring') return t('retiring');
  return kind === 'retired' ? t('retired') : null;
}

function remarkOf(
  world: World,
  { node, look }: StoreCardModel,
  { isDense, isScene }: RegionOptions,
): LearnCard['remark'] {
  if (look === 'destroyed') return undefined;
  if (look === 'down' && world.nodes[node]?.panic)
    return { text: t('stopped by {culprit}', { culprit: culpritOf(world) }), isFault: true };
  if (look === 'down') return isDense ? undefined : { text: t('disk intact'), isFault: false };
  const text = isScene ? null : faultOf(world, node);
  return text === null ? undefined : { text, isFault: true };
}

function numbersOf({ look, numbers, votedFor, installing }: StoreCardModel): string[] {
  if (numbers === null || look === 'destroyed') return [];
  const term = commas(numbers.term);
  const log = commas(numbers.lastIndex);
  const commit = commas(numbers.commit);
  const shortest = [t('term {term} · log {log}', { term, log }), t('term {term}', { term })];
  if (look === 'down')
    return [t('on disk: term {term} · log to {log}', { term, log }), ...shortest];
  const usual = [
    t('term {term} · log to {log} · commit {commit}', { term, log, commit }),
    t('term {term} · log {log} · commit {commit}', { term, log, commit }),
    ...shortest,
  ];
  if (installing !== null)
    return [t('term {term} · {snapshot}', { term, snapshot: installing }), installing, ...shortest];
  if (votedFor === null) return usual;
  const store = nodeName(votedFor);
  return [
    t('term {term} · log to {log} · voted for {store}', { term, log, store }),
    t('term {term} · voted for {store}', { term, store }),
    ...shortest,
  ];
}

function denseDial({ paused, timer, lease }: StoreCardModel): DialModel | null {
  if (paused) return null;
  return timer === null ? lease : { kind: 'election', ...timer };
}

function emptyWords({ look, hasReplica }: StoreCardModel): string {
  if (look === 'destroyed') return t('Its keys are gone.');
  return hasReplica ? t('No keys yet') : t('None of these keys');
}

function cardOf(
  world: World,
  ring: RingModel,
  store: StoreCardModel,
  options: RegionOptions,
): LearnCard {
  const { node, name, look, word, shortWord, paused, isLearner, votes, writing } = store;
  const { isDense, isScene } = options;
  const keys = keysOf(world, ring.region, store, !isScene);
  // The first lessons come before the word “key”.
  const saysEmpty = keys.writes.length === 0 && ring.isCreated && !isScene;
  const remark = remarkOf(world, store, options);
  const who = remark?.isFault
    ? t('{store}, {fault}', { store: store.ariaLabel, fault: remark.text })
    : store.ariaLabel;
  return {
    node,
    name,
    look,
    word,
    shortWord,
    paused,
    isLearner,
    isDense,
    ...keys,
    dial: isDense ? denseDial(store) : askingDial(ring, store),
    details: isDense ? numbersOf(store) : store.installing === null ? [] : [store.installing],
    ...(saysEmpty && { empty: emptyWords(store) }),
    ...(votes !== null && { votes }),
    ...(remark !== undefined && { remark }),
    ...(isDense && writing !== null && !isOut(look) && { writing }),
    ariaLabel: labelOf(who, keys),
  };
}

export function regionModel(
  world: World,
  now: Micros,
  region: RegionId,
  options: RegionOptions,
): RegionModel {
  const ring = ringModel(world, region);
  const { cast } = options;
  const members = cast === 'all' ? ring.members : [];
  const isPdShown = cast === 'no-pd' ? ring.pd?.status !== 'up' : cast !== 'stores';
  const busy = world.flights
    .filter(({ from, to }) => from.startsWith('pd') !== to.startsWith('pd'))
    .map(({ from, to }) => `${from}>${to}`);
  return {
    region,
    cards: ring.stores.map((store) => cardOf(world, ring, store, options)),
    clients: cast === 'stores' ? [] : ring.clients,
    pd: isPdShown ? ring.pd : null,
    members,
    links: [...clientLinks(world, ring), ...ring.memberLinks, ...ring.links],
    sets: ring.sets,
    busy: [...new Set(busy)].toSorted(),
    ...regionWords(world, now, region, options.isDense ? 'numbers' : 'usual'),
  };
}
