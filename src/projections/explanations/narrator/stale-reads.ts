// Narrates a stale read: a replica answers by itself or is not ready, and the answer may be out of date.

import { paragraph, t } from '../../../language/translate.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { silentNode } from '../../pictures/cluster/client-waits.ts';
import type { Operation } from '../../state/clients.ts';
import { duration, nodeName, nodeNames, shown } from '../../state/format.ts';
import { isVersion } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import { isStaleRead, notReadyStore, servedAloneBy } from '../../topics/transactions/staleness.ts';
import { ongoing, narrating, type Story, type Narration } from './narration.ts';

/** Narrates a stale read. Returns null for a failure or a long wait, which the generic request narration covers. */
export function staleReadStory(world: World, clientOp: Operation): Story | null {
  const { client, request, outcome, startedAt, endedAt, readTs = Infinity } = clientOp;
  if (!isStaleRead(request)) return null;
  if (endedAt === null) {
    const narration = narratePending(world, clientOp);
    return narration && ongoing(narration);
  }
  if (outcome?.status !== 'ok') return null;
  const servers = servedAloneBy(clientOp);
  const time = duration(endedAt - startedAt);
  const changed = request.keys.find(
    (key) => Number(versionsOfKey(world, key)?.writes.find(isVersion)?.commitTs) > readTs,
  );
  const lookedUpAt = world.clients[client]?.askedPdAt ?? -Infinity;
  const hasLookedUp = lookedUpAt > startedAt && lookedUpAt < endedAt;
  let remark = servers.length > 0 && world.broken.length === 0 ? safeTsReason() : null;
  if (hasLookedUp)
    remark = t('In that time, {client} also asked PD for a Region that its cache lacked.', {
      client,
    });
  if (changed !== undefined)
    remark = t('{key} was written after that moment, so the read misses that write.', {
      key: shown(changed),
    });
  const narration = narrating('answered', 'rest')(
    servers.length > 0
      ? t('The stale read needed only {stores}.', { stores: nodeNames(servers) })
      : t('The stale read fell back, and took {time}.', { time }),
    paragraph([endedSentence(client, { ...clientOp, outcome }), remark]),
  );
  return { narration, until: endedAt };
}

const safeTsReason = (): string =>
  t('A replica has every commit up to its safe-ts, so it need not ask anyone.');

function narratePending(world: World, clientOp: Operation): Narration | null {
  const { client, waiting, tries = [] } = clientOp;
  const last = tries.at(-1);
  if (last === undefined || waiting !== null || silentNode(world, clientOp) !== null) return null;
  const narrateAs = narrating('asking', 'watch');
  const refusing = notReadyStore(clientOp);
  if (refusing !== undefined && (last.store === refusing || !last.isStaleRead))
    return narrateAs(
      t('{store} is not ready for this read.', { store: nodeName(refusing) }),
      t(
        'Its safe-ts has not reached that moment, so {client} has to try the leader or another replica.',
        { client },
      ),
    );
  const store = nodeName(last.store);
  if (last.type === 'get-store-safe-ts')
    return narrateAs(
      t('{client} asks {store} for its safe-ts.', { client, store }),
      safeTsReason(),
    );
  return last.isStaleRead
    ? narrateAs(t('{client} asks {store} to answer alone.', { client, store }), safeTsReason())
    : null;
}
