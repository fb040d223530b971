// Builds the side panel's details for any kind of selection.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Selection } from '../../state/selection/viewer-store.ts';
import { clientFacts, operationFacts } from './client-facts.ts';
import { entryFacts } from './entry-facts.ts';
import type { SelectionFacts } from './facts.ts';
import { linkFacts, messageFacts } from './network-facts.ts';
import { pdFacts } from './pd-facts.ts';
import { keyFacts, regionFacts } from './region-facts.ts';
import { plainStoreFacts, storeFacts } from './store-facts.ts';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';

interface FactsOptions {
  /** The Region in focus. */
  readonly region: RegionId;
  readonly now: Micros;
  /** Whether to give a store's simplified details, for newcomers. */
  readonly isPlain?: boolean;
}

/** Returns null if the entity does not exist at this moment. */
export function factsOf(
  world: World,
  selection: Selection,
  options: FactsOptions,
): SelectionFacts | null {
  switch (selection.type) {
    case 'node':
      return nodeFacts(world, selection.node, options);
    case 'region':
      return regionFacts(world, selection.region);
    case 'key':
      return keyFacts(world, selection);
    case 'entry':
      return entryFacts(world, options.region, selection.index);
    case 'link':
      return linkFacts(world, selection.from, selection.to, selection.both === true);
    case 'message':
      return messageFacts(world, selection.id, options.now);
    case 'operation':
      return operationFacts(world, selection.op, options.now);
    case 'event':
      return { title: t('Event'), state: selection.via?.text ?? '', parts: [] };
    // These two kinds render their own components below the title.
    case 'transaction': {
      const txn = txnOf(world, selection.startTs);
      if (txn === null) return null;
      const title = t('Transaction {name}', { name: nameWord(txn.name) });
      return { title, state: '', parts: [], links: ['figure-race'] };
    }
    case 'dying': {
      const title = t('Kill {client} at a step', { client: selection.client });
      return { title, state: '', parts: [] };
    }
  }
  return assertNever(selection);
}

function nodeFacts(
  world: World,
  node: NodeId,
  { region, now, isPlain }: FactsOptions,
): SelectionFacts | null {
  const kind = world.nodes[node]?.kind;
  if (kind === undefined) return null;
  if (kind === 'client') return clientFacts(world, node);
  if (kind === 'pd') return pdFacts(world, node, now);
  return isPlain ? plainStoreFacts(world, node, region) : storeFacts(world, node, region, now);
}
