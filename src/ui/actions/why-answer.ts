// Turns a thing on the screen into a question for `why`, and answers it.

import { isPdGroup } from '../../projections/cluster/pd-group.ts';
import type { World } from '../../projections/state/world.ts';
import { txnLabel } from '../../projections/transactions/txn-words.ts';
import { recordsOf } from '../../projections/why/search.ts';
import { why, type WhyAnswer, type WhySubject } from '../../projections/why/why.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { Selection } from '../viewer/viewer-store.ts';
import type { Live } from '../world/live.ts';
import { regionNow } from '../world/use-view.ts';

function subjectOf(selection: Selection, world: World, region: RegionId): WhySubject {
  if (selection.via !== undefined) return { type: 'event', n: selection.via.n };
  switch (selection.type) {
    case 'node':
      if (selection.node.startsWith('c')) return { type: 'client', client: selection.node };
      if (selection.node.startsWith('pd') && isPdGroup(world))
        return { type: 'member', member: selection.node };
      return selection.node.startsWith('pd')
        ? { type: 'route', region }
        : { type: 'store', store: selection.node, region };
    case 'dying':
      return { type: 'client', client: selection.client };
    case 'entry':
      return { ...selection, region };
    case 'transaction':
      return { type: 'transaction', name: txnLabel(world, selection.startTs) };
    case 'message': {
      // The id of a duplicate ends in `/2`.
      const [node = '', n] = selection.id.split(/[#/]/);
      return { type: 'message', sent: { node, n: Number(n) } };
    }
    case 'event':
      return { type: 'event', n: Number.parseInt(selection.key) };
    default:
      return selection;
  }
}

/** The answer for the moment on the screen. */
export function answerAbout(live: Live, selection: Selection): WhyAnswer {
  const { world } = live.source;
  const kept = live.session.kept();
  // An event in the list may lie after the moment on screen.
  const isEvent = selection.via !== undefined;
  const records = recordsOf(isEvent ? kept : kept.slice(0, world.records - (kept[0]?.n ?? 0)));
  const asked = { world: isEvent ? live.source.live : world, records };
  const answer = why(asked, subjectOf(selection, world, regionNow(live)));
  if (selection.type !== 'region') return answer;
  const route = why(asked, { type: 'route', region: selection.region });
  const more = route.chain.filter((step) => !answer.chain.some(({ n }) => n === step.n));
  return { reasons: [...answer.reasons, ...route.reasons], chain: [...answer.chain, ...more] };
}
