// Describes the state of the Requests control, and the changes that it offers. It steers either Requests or, wherever
// that load runs, `load traffic`.

import { t } from '../../../language/translate.ts';
import { RATE_MAX, TRAFFIC_KEYS, TRAFFIC_PATHS, type Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { trafficKeysName } from '../../topics/clients/request-words.ts';
import { changedLoad } from '../../topics/traffic/changed-load.ts';
import { requestsDone, trafficLoad } from '../../topics/traffic/loads.ts';
import {
  lastRequestsChoice,
  REQUESTS_DEFAULT_RATE,
  REQUESTS_RATE_MAX,
  requestsChoiceHint,
  requestsChoiceName,
  requestsOf,
  type RequestsChoice,
} from '../../topics/requests/requests.ts';

/** What the clients are asked to send. A rate of 0 is off, and the rest then describes what would start. */
export type Demand = { readonly rate: number } & (
  | { readonly type: 'requests'; readonly choice: RequestsChoice }
  | { readonly type: 'traffic'; readonly client: NodeId; readonly load: Load }
);

export function demandOf(world: World, type: Demand['type']): Demand {
  const running = trafficLoad(world);
  const traffic = running ?? world.traffic.lastLoad;
  if (type === 'requests' || !traffic)
    return {
      type: 'requests',
      choice: lastRequestsChoice(world),
      rate: requestsOf(world)?.rate ?? 0,
    };
  const { client, load } = traffic;
  return { type: 'traffic', client, load: changedLoad(load, {}), rate: running ? load.rate : 0 };
}

export const RATE_SCALES: Readonly<Record<Demand['type'], { max: number; step: number }>> = {
  requests: { max: REQUESTS_RATE_MAX, step: 1 },
  traffic: { max: RATE_MAX, step: 10 },
};

export const withRate = (demand: Demand, rate: number): Demand =>
  demand.type === 'traffic' && rate > 0
    ? { ...demand, rate, load: changedLoad(demand.load, { rate }) }
    : { ...demand, rate };

export const rateWords = (rate: number): string =>
  rate === 0 ? t('off (context: no requests are sent)') : t('{rate} a second', { rate });

/** A smaller gap between the wanted and the done rate can come from where the measured seconds happen to begin. */
const MEASURING_ERROR = 0.65;

/** Whether this many requests per second are clearly fewer than Requests ask for. */
export const fallsShort = (world: World, done: number): boolean =>
  done < (requestsOf(world)?.rate ?? 0) - MEASURING_ERROR;

/** Returns how many of the Requests get done per second, or null unless that is clearly less than what is asked for. */
export function shortRate(world: World): number | null {
  const done = requestsDone(world);
  return done !== null && fallsShort(world, done) ? done : null;
}

export interface DemandOption {
  readonly label: string;
  readonly hint: string;
  readonly isOn: boolean;
  /** The demand after choosing this option, which also starts a load that is off. */
  readonly demand: Demand;
}

export interface DemandGroup {
  readonly name: string;
  readonly options: readonly DemandOption[];
}

export function optionsOf(demand: Demand, choices: readonly RequestsChoice[]): DemandGroup[] {
  if (demand.type === 'traffic') return trafficGroups(demand);
  const options = choices.map((choice) => ({
    label: requestsChoiceName(choice),
    hint: requestsChoiceHint(choice),
    isOn: choice === demand.choice,
    demand: { ...demand, choice, rate: demand.rate || REQUESTS_DEFAULT_RATE },
  }));
  return [{ name: t('Kind of requests'), options }];
}

const KEYS_HINTS: Readonly<Record<(typeof TRAFFIC_KEYS)[number], () => string>> = {
  all: () => t('The requests spread over all Regions.'),
  growing: () => t('Every new key lands in the last Region.'),
  one: () => t('Every request needs the same key.'),
};

const PATH_WORDS: Readonly<Record<(typeof TRAFFIC_PATHS)[number], () => [string, string]>> = {
  leader: () => [t('leader'), t('Each Region’s leader serves all of its reads.')],
  any: () => [t('all replicas'), t('Followers serve reads too.')],
};

function trafficGroups(demand: Demand & { readonly type: 'traffic' }): DemandGroup[] {
  const { reads, keys, path } = trafficOptions(demand.load);
  const option = (
    change: Partial<Load>,
    isOn: boolean,
    label: string,
    hint: string,
  ): DemandOption => {
    const load = changedLoad(demand.load, change);
    return { label, hint, isOn, demand: { ...demand, load, rate: load.rate } };
  };
  const kinds = [
    option({ reads: 0 }, reads === 0, t('writes'), t('Every replica has to copy each write.')),
    option({ reads: 100 }, reads === 100, t('reads'), t('One replica is enough for each read.')),
  ];
  const keyChoices = TRAFFIC_KEYS.map((each) =>
    option({ keys: each }, each === keys, trafficKeysName(each), KEYS_HINTS[each]()),
  );
  const paths = TRAFFIC_PATHS.map((each) =>
    option({ path: each }, each === path, ...PATH_WORDS[each]()),
  );
  return [
    { name: t('Kind of requests'), options: kinds },
    { name: t('Keys'), options: keyChoices },
    ...(reads > 0 ? [{ name: t('Who serves reads'), options: paths }] : []),
  ];
}

/** Names the chosen options, such as “transfers” or “writes · all keys”, from the longest wording to the shortest. */
export function choiceWordings(demand: Demand): string[] {
  if (demand.type === 'requests') return [requestsChoiceName(demand.choice)];
  const { reads, keys, path } = trafficOptions(demand.load);
  const kind =
    reads === 0 ? t('writes') : reads === 100 ? t('reads') : t('{share}% reads', { share: reads });
  const parts = [kind, trafficKeysName(keys), ...(path === 'any' ? [t('all replicas')] : [])];
  return parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(' · '));
}
