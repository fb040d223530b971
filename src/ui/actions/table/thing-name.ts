// Names an entity (a node, link, key and so on) for its action bar and the titles of its actions.

import { t } from '../../../language/translate.ts';
import { rpcName } from '../../../projections/topics/network/rpc-name.ts';
import { flightById } from '../../../projections/state/flights.ts';
import { nameIn, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import type { Target } from '../../state/selection/viewer-store.ts';

/** A name or a noun phrase, such as “S3” or “the link between S1 and S2”. */
export function thingName(world: World, thing: Target): string {
  switch (thing.type) {
    case 'node':
      return nameIn(world, thing.node);
    case 'link': {
      const from = nameIn(world, thing.from);
      const to = nameIn(world, thing.to);
      return thing.both
        ? t('the link between {from} and {to}', { from, to })
        : t('the link from {from} to {to}', { from, to });
    }
    case 'message': {
      const flight = flightById(world, thing.id);
      if (flight === undefined) return t('message {id}', { id: thing.id });
      return t('the {rpc} from {from} to {to}', {
        rpc: rpcName(flight.message),
        from: nameIn(world, flight.from),
        to: nameIn(world, flight.to),
      });
    }
    case 'key':
      return thing.space === 'raw'
        ? t('raw key {name}', { name: shown(thing.key) })
        : t('key {name}', { name: shown(thing.key) });
    case 'transaction':
      return t('transaction {name}', { name: txnLabel(world, thing.startTs) });
    case 'region':
      return t('Region {region}', { region: thing.region });
  }
}
