// Builds the message for a `settle` that timed out: what the clients are still waiting for, and which fault blocks them.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { duration } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { operationSentence } from '../../topics/clients/operation-words.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { busyOperations, hasWorkPending } from '../../topics/clients/client-status.ts';
import { clientBlocked, pdCutOff } from './obstacles.ts';
import { narrateForced, pdOutage, narrateStopped } from './cluster-problems.ts';

function clientWords(world: World, client: NodeId): string[] {
  const [first] = busyOperations(world, client);
  if (first === undefined)
    return hasWorkPending(world, client)
      ? [t('{client} is still removing locks in the background.', { client })]
      : [];
  const obstacle = clientBlocked(world, client, [first.region]) ?? pdCutOff(world, client);
  return [
    t('{client} asked to {operation}.', { client, operation: requestWords(first.request) }),
    obstacle?.what ?? operationSentence(world, first.op) ?? '',
  ];
}

export const unsettledWords = (world: World): string =>
  paragraph([
    ...Object.keys(world.clients).flatMap((client) => clientWords(world, client)),
    ...[narrateStopped(world) ?? narrateForced(world), pdOutage(world)].flatMap((narration) =>
      [narration?.what ?? [], narration?.then ?? []].flat(),
    ),
  ]);

export const notSettledWords = (world: World, within: Micros): string =>
  paragraph([
    t('The clients did not settle within {time}.', { time: duration(within) }),
    unsettledWords(world),
  ]);
