// Plans `try load`: a workload that writes names that are not in use yet.

import { t } from '../../../language/translate.ts';
import { type Load, namesOfRound, ROUND_MAX } from '../../../tikv/client/load.ts';
import type { World } from '../../state/world.ts';
import { loadKeyKind, takenNames } from './key-kinds.ts';
import { freeClients, noFreeClient, withSetup } from './obstacles.ts';
import { unavailable, type ActionOffer } from './offer.ts';

const RATE = 10;
/** Bounds on the workload's duration. It stops early enough to leave a few unnumbered names for the “Write a key” action. */
const SECONDS = { least: 5, most: 9 };

/**
 * Returns the highest name suffix in use (2 for `abe2`). Lower suffixes may look free only because old keys are no
 * longer tracked.
 */
const newestRound = (taken: ReadonlySet<string>): number =>
  [...taken].reduce((most, key) => Math.max(most, Number(/^abe(\d{1,3})$/.exec(key)?.[1] ?? 1)), 1);

export function loadOffer(world: World): ActionOffer {
  const [client] = freeClients(world);
  if (client === undefined) return unavailable(noFreeClient());
  const taken = takenNames(world);
  const secondsOf = (round: number): number =>
    Math.floor(namesOfRound(round).filter((name) => !taken.has(name)).length / RATE);
  let round = newestRound(taken);
  while (secondsOf(round) < SECONDS.least && round < ROUND_MAX) round += 1;
  const seconds = Math.min(SECONDS.most, secondsOf(round));
  const except = namesOfRound(round).filter((name) => taken.has(name));
  const load: Load = {
    kind: 'names',
    rate: RATE,
    duration: seconds * 1_000_000,
    ...(loadKeyKind(world) === 'txn' && { space: 'txn' }),
    ...(round > 1 && { round }),
    ...(except.length > 0 && { except }),
  };
  const hint = t(
    '{client} writes about {count} keys in {seconds} seconds. Regions that grow too large split.',
    { client, count: seconds * RATE, seconds },
  );
  return withSetup(world, { hint, clients: [client], commands: [{ type: 'load', client, load }] });
}
