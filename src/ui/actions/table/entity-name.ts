// Names an entity (a node, link, key and so on) for its action bar and the titles of its actions.

import { t } from '../../../language/translate.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import { flightById } from '../../../projections/state/flights.ts';
import { nameIn, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import type { Entity } from '../../state/selection/viewer-store.ts';

/** A name or a noun phrase, such as “S3” or “the link between S1 and S2”. */
export function entityName(world: World, entity: Entity): string {
  switch (entity.type) {
    case 'node':
      return nameIn(world, entity.node);
    case 'link': {
      const from = nameIn(world, entity.from);
      const to = nameIn(world, entity.to);
      return entity.both
        ? t('the link between {from} and {to}', { from, to })
        : t('the link from {from} to {to}', { from, to });
    }
    case 'message': {
      const flight = flightById(world, entity.id);
      if (flight === undefined) return t('message {id}', { id: entity.id });
      return t('the {rpc} from {from} to {to}', {
        rpc: rpcName(flight.message),
        from: nameIn(world, flight.from),
        to: nameIn(world, flight.to),
      });
    }
    case 'key':
      return entity.space === 'raw'
        ? t('raw key {name}', { name: shown(entity.key) })
        : t('key {name}', { name: shown(entity.key) });
    case 'transaction':
      return t('transaction {name}', { name: txnLabel(world, entity.startTs) });
    case 'region':
      return t('Region {region}', { region: entity.region });
  }
}
