// Turns the user's selection into a query for the “Why?” panel, and returns the explanation.

import { isPdGroup } from '../../projections/topics/cluster/pd-group.ts';
import type { World } from '../../projections/state/world.ts';
import { txnLabel } from '../../projections/topics/transactions/txn-words.ts';
import { recordsOf, type Query } from '../../projections/topics/journal/search.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import { why, type WhyAnswer } from '../../projections/explanations/why/why.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import type { WhyTarget } from '../state/selection/why-store.ts';
import type { Live } from '../state/cluster/live.ts';
import { regionNow } from '../state/view/use-view.ts';

function subjectOf(selection: WhyTarget, world: World, region: RegionId): WhySubject {
  if (selection.via !== undefined) return { type: 'event', n: selection.via.n };
  switch (selection.type) {
    case 'node':
      if (selection.node.startsWith('c')) return { type: 'client', client: selection.node };
      if (!selection.node.startsWith('pd')) return { type: 'store', store: selection.node, region };
      if (isPdGroup(world)) return { type: 'member', member: selection.node };
      return { type: 'route', region };
    case 'subject':
      return selection.subject;
    case 'dying':
      return { type: 'client', client: selection.client };
    case 'entry':
      return { ...selection, region };
    case 'transaction':
      return { type: 'transaction', name: txnLabel(world, selection.startTs) };
    case 'message': {
      // The id of a duplicated message has the suffix `/2`, which is ignored here.
      const [node = '', n] = selection.id.split(/[#/]/);
      return { type: 'message', sent: { node, n: Number(n) } };
    }
    case 'event':
      return { type: 'event', n: Number.parseInt(selection.key) };
    default:
      return selection;
  }
}

/** Returns the id of the selected operation, or null. Operations are the only “Why?” subjects that survive a reload. */
export const operationIn = (selection: WhyTarget): number | null =>
  selection.type === 'operation' && selection.via === undefined ? selection.op : null;

/** Builds the input for `why`: the given state of the cluster and the journal records that led to it. */
export function queryAt({ session }: Live, world: World, now: Micros): Query {
  const kept = session.kept();
  const records = recordsOf(kept.slice(0, world.records - (kept[0]?.n ?? 0)), session.older());
  const violations = session.state().violations.map(({ violation }) => violation);
  return { world, records, now, violations, firstEdition: session.state().edition };
}

/** Whether the answer uses the whole history, as for an event, an operation or a catch-up. Others use the moment shown. */
export function usesFullHistory(selection: WhyTarget): boolean {
  const isCatchUp =
    selection.type === 'subject' &&
    selection.subject.type === 'catch-up' &&
    selection.subject.need !== undefined;
  return (
    isCatchUp || selection.via !== undefined || ['operation', 'event'].includes(selection.type)
  );
}

export function answerAbout(live: Live, selection: WhyTarget): WhyAnswer {
  const { source } = live;
  const isFull = usesFullHistory(selection);
  const world = isFull ? source.live : source.world;
  const now = isFull ? source.liveAt() : source.shownAt();
  const query = queryAt(live, world, now);
  const subject = subjectOf(selection, world, regionNow(live));
  const answer = why(query, subject);
  if (selection.type === 'region' && subject.type === 'region')
    return merged(answer, why(query, { ...subject, type: 'route' }));
  if (subject.type !== 'store' || !world.settings['resolved-ts.enable']) return answer;
  const safeTs = why(query, { ...subject, type: 'safe-ts' });
  const lag = safeTs.claims.find((claim) => claim.type === 'safe-ts');
  if (lag === undefined) return answer;
  // A lagging safe-ts matters more than the replica's role, so its explanation comes first.
  return lag.isLate ? merged(safeTs, answer) : merged(answer, safeTs);
}

/** Returns the Region that a question names, or else the first one that its answer makes a claim about. */
export function regionAbout(live: Live, about: WhyTarget, { claims }: WhyAnswer): RegionId | null {
  const subject = subjectOf(about, live.source.world, regionNow(live));
  if (subject.type === 'out' && subject.stopped !== null) return subject.stopped;
  const regions = [subject, ...claims].map((each) => ('region' in each ? each.region : null));
  return regions.find((region) => typeof region === 'number') ?? null;
}

/** Merges two explanations by appending the second one's reasons and steps to the first. */
function merged(first: WhyAnswer, { reasons, chain }: WhyAnswer): WhyAnswer {
  const more = chain.filter((step) => !first.chain.some(({ n }) => n === step.n));
  return { ...first, reasons: [...first.reasons, ...reasons], chain: [...first.chain, ...more] };
}
