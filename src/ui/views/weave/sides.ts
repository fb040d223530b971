// Clients and the placement driver, which have no row in All Regions: what each does, in a few words.

import { t } from '../../../language/translate.ts';
import { loadName } from '../../../projections/clients/request-words.ts';
import { isPdGroup, pdLeader, pdNode } from '../../../projections/cluster/pd-group.ts';
import { flightCount } from '../../../projections/state/flights.ts';
import { commas, series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { clientCard, type ClientCardModel } from '../ring/ring-model.ts';
import { nodesOf } from '../../state/cluster/readings.ts';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import { evictedStores } from '../../../projections/pd/evicted-stores.ts';

interface Side {
  readonly node: NodeId;
  readonly kind: 'client' | 'pd';
  readonly name: string;
  readonly does: string;
  readonly tone: ClientCardModel['tone'];
}

/** More clients are counted. */
const CLIENTS = 3;

export function sidesOf(world: World): { sides: readonly Side[]; more: number } {
  const clients = nodesOf(world, 'client');
  const pd = world.nodes[pdNode(world)];
  const state = isPdGroup(world) ? t('no leader') : nodeStatusWord(pd?.status ?? 'down');
  const serves = pdLeader(world) !== null;
  const sides = clients.slice(0, CLIENTS).map((node) => clientSide(world, clientCard(world, node)));
  if (pd !== undefined)
    sides.push({
      node: pd.id,
      kind: 'pd',
      name: 'PD',
      does: serves ? pdDoes(world) : state,
      tone: serves ? 'quiet' : 'failed',
    });
  return { sides, more: Math.max(0, clients.length - CLIENTS) };
}

function clientSide(world: World, { node, asks, answer, tone, cut }: ClientCardModel): Side {
  const client = world.clients[node];
  const base = { node, kind: 'client', name: node } as const;
  if (cut !== null)
    return { ...base, does: [cut, asks, answer].filter(Boolean).join(' · '), tone: 'failed' };
  const load = client?.load?.load;
  if (load !== undefined) {
    return {
      ...base,
      does: t('load {kind}, {rate} a second, {open} unanswered', {
        kind: loadName(load),
        rate: load.rate,
        open: client?.open.length ?? 0,
      }),
      tone: 'waits',
    };
  }
  const does = [asks ?? t('idle'), answer].filter(Boolean).join(' · ');
  return { ...base, does, tone };
}

function pdDoes(world: World): string {
  const operators = Object.keys(world.pd.operators).length;
  const calls = flightCount(world, 'pd');
  const given = world.pd.given;
  const evicted = evictedStores(world);
  return [
    ...(evicted.size === 0
      ? []
      : [t('evicts {stores}', { stores: series([...evicted].map((id) => `S${id}`)) })]),
    operators === 0
      ? t('no moves under way')
      : t('{count, plural, one {# operator} other {# operators}}', { count: operators }),
    ...(given === 0 ? [] : [t('timestamp {given}', { given: commas(given) })]),
    ...(calls === 0
      ? []
      : [t('{count, plural, one {# call} other {# calls}} in flight', { count: calls })]),
  ].join(' · ');
}
