// Spreads read and write load over the stores. A hot Region's leader or replica leaves the busiest store if another
// store would still be less busy with it.
// (PD: pkg/schedule/schedulers/hot_region.go; PD weighs bytes, keys and queries against each other and looks at several
// dimensions at a time, here it is bytes alone)

import type { StoreId } from '../ids.ts';
import { leaderTargets, targetOf } from './balance.ts';
import { isProposal, movedPeers, propose, transferLeader, type Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { isUp } from './stores.ts';
import type { ClusterView } from './view.ts';

type FlowKind = 'write' | 'read';

export function balanceHotRegion(view: ClusterView): Proposal | null {
  if (!view.all.some((known) => view.isHot(known))) return null;
  if (!view.hasSlot('hot-region')) return null;
  return movePeer(view) ?? moveLeader(view, 'write') ?? moveLeader(view, 'read');
}

const rateOf = ({ flow }: KnownRegion, kind: FlowKind): number =>
  kind === 'write' ? flow.rates.writtenBytes : flow.rates.readBytes;

function isHot(view: ClusterView, { flow }: KnownRegion, kind: FlowKind): boolean {
  const hits = view.settings['schedule.hot-region-cache-hits-threshold'];
  return (kind === 'write' ? flow.hotWrites : flow.hotReads) >= hits;
}

const sum = (regions: readonly KnownRegion[], kind: FlowKind): number =>
  regions.reduce((total, known) => total + rateOf(known, kind), 0);

/** Hot Regions among these, the hottest first. */
const hottest = (view: ClusterView, regions: readonly KnownRegion[], kind: FlowKind) =>
  regions
    .filter((known) => isHot(view, known, kind) && view.isHealthy(known) && !view.isPinned(known))
    .toSorted((a, b) => rateOf(b, kind) - rateOf(a, kind) || a.region.id - b.region.id);

function moveLeader(view: ClusterView, kind: FlowKind): Proposal | null {
  const load = (store: StoreId) => sum(view.ledBy(store), kind);
  const from = busiest(view, load);
  if (from === null || view.isGranted(from)) return null;
  const fromRate = load(from);
  for (const known of hottest(view, view.ledBy(from), kind)) {
    const [to] = leaderTargets(view, known, from, load);
    if (to === undefined) continue;
    const rate = rateOf(known, kind);
    const toRate = load(to);
    if (toRate + rate >= fromRate) continue;
    const reason = { type: 'flow', flow: kind, rate, from, to, fromRate, toRate } as const;
    const desc = `transfer-hot-${kind}-leader`;
    const made = transferLeader(view, known, [to], { desc, kind: 'hot-region', reason });
    if (made !== null) return made;
  }
  return null;
}

/** Every replica writes what its leader writes, so a write weighs on all of them. */
function movePeer(view: ClusterView): Proposal | null {
  const load = (store: StoreId) => sum(view.regionsOn(store), 'write');
  const from = busiest(view, load);
  const source = from === null ? undefined : view.stores.get(from);
  if (from === null || source === undefined) return null;
  const fromRate = load(from);
  for (const known of hottest(view, view.regionsOn(from), 'write')) {
    if (!view.isReplicated(known)) continue;
    const target = targetOf(view, known, source, load);
    if (target === null) continue;
    const to = target.id;
    const rate = rateOf(known, 'write');
    const toRate = load(target.id);
    if (toRate + rate >= fromRate) continue;
    const reason = { type: 'flow', flow: 'write', rate, from, to, fromRate, toRate } as const;
    const peers = movedPeers(known.region, from, to);
    const what = { desc: 'move-hot-write-peer', kind: 'hot-region', reason } as const;
    const made = propose(view, known, { peers, leader: null }, what);
    if (isProposal(made)) return made;
  }
  return null;
}

function busiest(view: ClusterView, load: (store: StoreId) => number): StoreId | null {
  const up = view.stores.all().filter(isUp);
  const [first] = up.toSorted((a, b) => load(b.id) - load(a.id) || a.id - b.id);
  return first === undefined || load(first.id) === 0 ? null : first.id;
}
