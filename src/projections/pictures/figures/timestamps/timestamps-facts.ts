// Computes the data for both forms of the Timestamps figure: PD with its timestamps, or a Region's stores with their
// leases.

import { nodeRank, type Micros, type NodeId } from '../../../../tikv/ids.ts';
import { memberRole, pdLeader, pdMembers } from '../../../topics/cluster/pd-group.ts';
import { replicasOf } from '../../../topics/cluster/questions.ts';
import { nameIn } from '../../../state/format.ts';
import type { World } from '../../../state/world.ts';
import type { FigureAsk } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { deedsOf, type Deed } from './deeds.ts';
import { instantsOf } from './instants.ts';
import { oracleOf, type Oracle } from './oracle.ts';
import { pdSpans } from './pd-spans.ts';
import type { Instant, Span } from './spans.ts';
import { storeSpans } from './store-spans.ts';

export interface Party {
  readonly node: NodeId;
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'elected' | 'down' | 'paused' | 'client';
}

export interface TimestampsFacts {
  readonly from: Micros;
  readonly now: Micros;
  /** The members of PD, or the Region's stores. */
  readonly servers: readonly Party[];
  readonly clients: readonly Party[];
  readonly spans: readonly Span[];
  readonly instants: readonly Instant[];
  readonly deeds: readonly Deed[];
  /** Null in the `lanes-only` form. */
  readonly oracle: Oracle | null;
  readonly showsBound: boolean;
  readonly showsClock: boolean;
  /** The newest timestamp has been left out, because it explains a stale read. */
  readonly hidesNewest: boolean;
}

/** How far back the figure goes. */
const PD_PAST: Micros = 10_000_000;
const LEASE_PAST: Micros = 5_000_000;
/** The lanes of stores begin this long before the first lease. */
const LEAD_IN: Micros = 200_000;
const CLIENTS_MAX = 3;

function partyOf(world: World, node: NodeId, role: Party['role']): Party {
  const status = world.nodes[node]?.status ?? 'down';
  const trouble = status === 'paused' ? 'paused' : 'down';
  return { node, name: nameIn(world, node), role: status === 'up' ? role : trouble };
}

function clientsOf(world: World, deeds: readonly Deed[]): Party[] {
  const busy = deeds.map(({ client }) => client).toReversed();
  return [...new Set([...busy, ...Object.keys(world.clients)])]
    .slice(0, CLIENTS_MAX)
    .toSorted((a, b) => nodeRank(a) - nodeRank(b))
    .map((node) => partyOf(world, node, 'client'));
}

function pdPart(run: FigureRun) {
  const { world, now } = run;
  const from = Math.max(0, now - PD_PAST);
  const servers = pdMembers(world).map((node) =>
    partyOf(world, node, pdLeader(world) === node ? 'leader' : memberRole(world, node)),
  );
  return { from, servers, spans: pdSpans(run, from), oracle: oracleOf(run, from) };
}

function storePart(run: FigureRun, { region }: FigureAsk) {
  const { world, now } = run;
  const all = storeSpans(run, region);
  const first = all.find(({ kind }) => kind === 'lease')?.from ?? 0;
  const from = Math.max(0, now - LEASE_PAST, first - LEAD_IN);
  const servers = replicasOf(world, region).map(({ store, role }) => {
    const isRunning = role === 'candidate' || role === 'pre-candidate';
    return partyOf(world, store, role === 'leader' ? role : isRunning ? 'candidate' : 'follower');
  });
  return { from, servers, spans: all.filter(({ to }) => to >= from), oracle: null };
}

/** Removes the facts that explain a stale read: votes, orders to take over, and a timestamp that went backward. */
export function unsolved(facts: TimestampsFacts): TimestampsFacts {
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

export function timestampsFacts(run: FigureRun, ask: FigureAsk): TimestampsFacts {
  const { show, region } = ask;
  const part = show.includes('lanes-only') ? storePart(run, ask) : pdPart(run);
  const deeds = deedsOf(run, part.from);
  const clients = clientsOf(run.world, deeds);
  const isDrawn = (node: NodeId): boolean => part.servers.some((each) => each.node === node);
  const facts = {
    ...part,
    now: run.now,
    clients,
    spans: part.spans.filter(({ node }) => isDrawn(node)),
    instants: instantsOf(run, region, part.spans).filter(
      ({ node, at }) => at >= part.from && isDrawn(node),
    ),
    deeds: deeds.filter(({ client }) => clients.some(({ node }) => node === client)),
    showsBound: show.includes('bound') || show.includes('clock'),
    showsClock: show.includes('clock'),
    hidesNewest: false,
  };
  return show.includes('unsolved') ? unsolved(facts) : facts;
}
