// Computes both forms of the Timestamps figure: PD with its timestamps, or a Region's stores with their leases.

import { nodeRank, type Micros, type NodeId } from '../../../../tikv/ids.ts';
import { memberRole, pdLeader, pdMembers } from '../../../topics/cluster/pd-group.ts';
import { replicasOf } from '../../../topics/cluster/selectors.ts';
import { nameIn } from '../../../state/format.ts';
import type { World } from '../../../state/world.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { laneOperationsOf, type LaneOperation } from './lane-operations.ts';
import { instantsOf } from './instants.ts';
import { oracleOf, type Oracle } from './oracle.ts';
import { pdSpans } from './pd-spans.ts';
import type { LaneInstant, LaneSpan } from './spans.ts';
import { storeSpans } from './store-spans.ts';

export interface LaneNode {
  readonly node: NodeId;
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'elected' | 'down' | 'paused' | 'client';
}

export interface TimestampsFacts {
  readonly from: Micros;
  readonly now: Micros;
  /** The members of PD, or the Region's stores. */
  readonly servers: readonly LaneNode[];
  readonly clients: readonly LaneNode[];
  readonly spans: readonly LaneSpan[];
  readonly instants: readonly LaneInstant[];
  readonly operations: readonly LaneOperation[];
  /** The data for the chart of PD's timestamps, or null with the `lanes-only` option. */
  readonly oracle: Oracle | null;
  readonly showsBound: boolean;
  readonly showsClock: boolean;
  /** True if the newest timestamp is hidden, because it would give away why a read was stale. */
  readonly hidesNewest: boolean;
}

/** How far back the figure goes. */
const PD_PAST: Micros = 10_000_000;
const LEASE_PAST: Micros = 5_000_000;
/** The stores' lanes begin this long before the first lease. */
const LEAD_IN: Micros = 200_000;
const MAX_CLIENTS = 3;

function laneNodeOf(world: World, node: NodeId, role: LaneNode['role']): LaneNode {
  const status = world.nodes[node]?.status ?? 'down';
  const problem = status === 'paused' ? 'paused' : 'down';
  return { node, name: nameIn(world, node), role: status === 'up' ? role : problem };
}

function clientsOf(world: World, ops: readonly LaneOperation[]): LaneNode[] {
  const busy = ops.map(({ client }) => client).toReversed();
  return [...new Set([...busy, ...Object.keys(world.clients)])]
    .slice(0, MAX_CLIENTS)
    .toSorted((a, b) => nodeRank(a) - nodeRank(b))
    .map((node) => laneNodeOf(world, node, 'client'));
}

function pdPart(run: FigureRun) {
  const { world, now } = run;
  const from = Math.max(0, now - PD_PAST);
  const servers = pdMembers(world).map((node) =>
    laneNodeOf(world, node, pdLeader(world) === node ? 'leader' : memberRole(world, node)),
  );
  return { from, servers, spans: pdSpans(run, from), oracle: oracleOf(run, from) };
}

function storePart(run: FigureRun, { region }: FigureOptions) {
  const { world, now } = run;
  const all = storeSpans(run, region);
  const first = all.find(({ kind }) => kind === 'lease')?.from ?? 0;
  const from = Math.max(0, now - LEASE_PAST, first - LEAD_IN);
  const servers = replicasOf(world, region).map(({ store, role }) =>
    laneNodeOf(world, store, role === 'pre-candidate' ? 'candidate' : role),
  );
  return { from, servers, spans: all.filter(({ to }) => to >= from), oracle: null };
}

/** Removes the facts that explain a stale read: votes, orders to take over, and a timestamp that went backward. */
export function withoutSpoilers(facts: TimestampsFacts): TimestampsFacts {
  const { spans, instants, oracle } = facts;
  const isHidden = oracle?.stamps.at(-1)?.isBack === true;
  return {
    ...facts,
    spans: spans.filter(({ kind }) => kind !== 'order'),
    instants: instants.filter(({ kind }) => kind !== 'vote'),
    oracle: oracle && {
      ...oracle,
      stamps: oracle.stamps.filter(({ isBack }) => !isBack),
      earlier: isHidden ? null : oracle.earlier,
    },
    hidesNewest: facts.hidesNewest || isHidden,
  };
}

export function timestampsFacts(run: FigureRun, options: FigureOptions): TimestampsFacts {
  const { show, region } = options;
  const part = show.includes('lanes-only') ? storePart(run, options) : pdPart(run);
  const ops = laneOperationsOf(run, part.from);
  const clients = clientsOf(run.world, ops);
  const isDrawn = (node: NodeId): boolean => part.servers.some((each) => each.node === node);
  const facts = {
    ...part,
    now: run.now,
    clients,
    spans: part.spans.filter(({ node }) => isDrawn(node)),
    instants: instantsOf(run, region, part.spans).filter(
      ({ node, at }) => at >= part.from && isDrawn(node),
    ),
    operations: ops.filter(({ client }) => clients.some(({ node }) => node === client)),
    showsBound: show.includes('bound') || show.includes('clock'),
    showsClock: show.includes('clock'),
    hidesNewest: false,
  };
  return show.includes('unsolved') ? withoutSpoilers(facts) : facts;
}
