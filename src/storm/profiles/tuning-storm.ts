// A storm (randomized fault test) that keeps Requests on, and changes Tune's controls at random among the faults. It
// plans both as the page does. One more client reads from leases, which a change of the election timeout endangers.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { TryRequest } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';
import {
  REQUESTS_CHOICES,
  REQUESTS_RATE_MAX,
  requestsOf,
} from '../../projections/topics/requests/requests.ts';
import { TUNE_VALUES } from '../../projections/topics/tune/tuning.ts';
import { CLIENTS_MAX, withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { PAGE_SETTINGS, settingsFrom } from '../../tikv/config.ts';
import { SECOND } from '../../tikv/ids.ts';
import { isTiming, TUNE_CONTROLS, tunedValue, type Tuning } from '../../tikv/tuning.ts';
import { unfinished } from '../run/progress.ts';
import { knownCauseOf, type Storm, type StormKind, type StormViolation } from '../run/storm-run.ts';
import { fault, newNemesis, pauseBetween, request, unreadable } from './nemesis.ts';
import { profileConfigOf } from './profiles.ts';

const ACCOUNTS = ['ann', 'bob', 'eva', 'hal', 'joe', 'kim', 'mia', 'sam', 'zoe'];
const BALANCE = 100;
/** Requests leave this client to the user. */
const READER = 'c1';

function drawTuning(rng: Rng): Tuning {
  const control = chance(rng, 400_000) ? 'timeout' : pick(rng, TUNE_CONTROLS);
  if (control === 'replicas' || chance(rng, 500_000))
    return { control, value: pick(rng, TUNE_VALUES[control]) };
  if (control === 'region-size') return { control, value: between(rng, 6, 60) };
  return control === 'delay'
    ? { control, value: between(rng, 1, 150) * 1000 }
    : { control, value: between(rng, 2, 200) * 10_000 };
}

/** Gives an action's commands, unless it is unavailable or would first have to create accounts. */
async function attempt(storm: Storm, action: TryRequest): Promise<void> {
  const offer = offerOf(storm.world, action);
  if (offer.ok && (offer.setup?.create.length ?? 0) === 0) await storm.giveAll(offer.commands);
}

async function openAccounts(storm: Storm): Promise<void> {
  const puts = ACCOUNTS.map((key): ClientRequest => ({
    type: 'txn-put',
    key,
    value: `${BALANCE}`,
  }));
  const begin = { type: 'begin', name: null } as const;
  await storm.ask(READER, [begin, ...puts, { type: 'commit', name: null }]);
  await storm.conductor.advance(storm.conductor.now + SECOND / 2);
}

async function totalProblems(storm: Storm): Promise<StormViolation[]> {
  const outcome = await storm.ask(READER, [{ type: 'read', keys: ACCOUNTS, at: null }]);
  const pairs = outcome?.status === 'ok' && 'pairs' in outcome.result ? outcome.result.pairs : [];
  const total = pairs.reduce((sum, [, value]) => sum + Number(value), 0);
  return total === ACCOUNTS.length * BALANCE
    ? []
    : [`the last read of the accounts ends with ${JSON.stringify(outcome)}`];
}

export function tuningStorm(seed: number, seconds: number, given: ClusterConfig): StormKind {
  const rng = newRng(seed, 'tuning storm');
  const nemesis = newNemesis(seed, 'tuning');
  const { faults, settings: ofProfile } = profileConfigOf('tuning');
  const settings = withPds(
    {
      ...PAGE_SETTINGS,
      ...ofProfile,
      'raftstore.hibernate-regions': chance(rng, 250_000),
      'schedule.split-merge-interval': pick(rng, [2000, 60_000]),
    },
    pick(rng, [1, 1, 3]),
  );
  let isOpen = false;
  return {
    cluster: { ...given, clients: CLIENTS_MAX, settings, accounts: ACCOUNTS },
    knownCause: knownCauseOf,
    isOver: ({ conductor }) => isOpen && conductor.now >= seconds * SECOND,
    async act(storm) {
      const { conductor, world } = storm;
      if (!isOpen) await openAccounts(storm);
      isOpen = true;
      if (requestsOf(world) === null || chance(rng, 20_000)) {
        const rate = between(rng, 1, REQUESTS_RATE_MAX);
        await attempt(storm, { type: 'requests', choice: pick(rng, REQUESTS_CHOICES), rate });
      }
      await conductor.advance(conductor.now + pauseBetween(nemesis));
      const isFault = chance(rng, faults * 10_000);
      if (isFault) await conductor.give(fault(nemesis, world));
      // A tuning is most dangerous right after a fault, while a leader that was cut off still has its lease.
      if (chance(rng, isFault ? 300_000 : 40_000))
        await attempt(storm, { type: 'tune', ...drawTuning(rng) });
      if (openOperations(world).every(({ client }) => client !== READER))
        await conductor.give(request(nemesis, world, [READER]));
    },
    async clear(storm) {
      for (const control of TUNE_CONTROLS.filter(isTiming))
        await attempt(storm, {
          type: 'tune',
          control,
          value: tunedValue(settingsFrom(settings), control),
        });
    },
    async afterwards(storm) {
      const { world } = storm;
      const restless = await storm.settle('', () => unfinished(world).length === 0);
      if (restless !== null) return unfinished(world).map((problem) => `${problem}${restless}`);
      return [...(await totalProblems(storm)), ...(await unreadable(storm, nemesis.keys))];
    },
  };
}
