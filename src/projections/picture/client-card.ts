// What a client's card says: its request, the steps of its transaction, and what it waits for.

import { t } from '../../language/translate.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { requestWords } from '../clients/request-words.ts';
import type { World } from '../state/world.ts';
import type { ClientCard } from './parts.ts';

export function clientCard(world: World, node: NodeId, _now: Micros): ClientCard {
  const request = world.clients[node]?.open[0]?.request;
  const doing = request === undefined ? t('idle') : requestWords(request);
  const status = world.nodes[node]?.status ?? 'down';
  return { node, status, doing, startTs: null, steps: [], waits: [], keys: [] };
}
