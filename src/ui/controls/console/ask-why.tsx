// "Why?" about the selected thing, at the moment on screen. The answer stays while its steps lead to other moments.

import { isPdGroup } from '../../../projections/facts/pd-group.ts';
import { create } from 'zustand';
import type { World } from '../../../projections/state/world.ts';
import { recordsOf } from '../../../projections/why/search.ts';
import { why, type WhyAnswer, type WhySubject } from '../../../projections/why/why.ts';
import { txnLabel } from '../../../projections/words/txn-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { Button } from '../../kit/button.tsx';
import { useLive, type Live } from '../../session/live.ts';
import { regionNow } from '../../session/use-view.ts';
import { setViewer, showStatus, useViewer, type Selection } from '../../session/viewer-store.ts';
import { WhyAnswerView } from './why-answer.tsx';

const useAsked = create<{ about: Selection | null; answer: WhyAnswer | null }>(() => ({
  about: null,
  answer: null,
}));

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

function answerFor(live: Live, selection: Selection): WhyAnswer {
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

/** Asks about the selected thing, and shows the answer with it. */
export function askWhy(live: Live): void {
  const { selection } = useViewer.getState();
  if (selection === null)
    return showStatus('why', 'Select something first: a store, a message, an event, a key.', true);
  useAsked.setState({ about: selection, answer: answerFor(live, selection) });
  setViewer({ panelOpen: true });
}

/** The answer about this selection, if it has been asked for. */
export const useWhyAnswer = (selection: Selection | null): WhyAnswer | null =>
  useAsked((asked) => (asked.about === selection ? asked.answer : null));

/** The button, and the answer once it has been asked. Asking again answers for the moment that is on screen then. */
export function WhySection({
  selection,
  label = 'Why?',
}: {
  selection: Selection;
  label?: string;
}) {
  const live = useLive();
  const answer = useWhyAnswer(selection);
  return (
    <section className="why-section" aria-label="Why">
      <Button
        look="small"
        hint="The reasons behind this, back to an action or to chance"
        shortcut="Y"
        onClick={() => askWhy(live)}
      >
        {label}
      </Button>
      {selection.via !== undefined && (
        <p className="why why-question">About “{selection.via.text}”</p>
      )}
      <div role="status">{answer !== null && <WhyAnswerView answer={answer} />}</div>
    </section>
  );
}
