// "Why?" about the selected thing, at the moment on screen. The answer stays while its steps lead to other moments.

import { isPdGroup } from '../../../projections/cluster/pd-group.ts';
import { useEffect } from 'react';
import { create } from 'zustand';
import type { World } from '../../../projections/state/world.ts';
import { recordsOf } from '../../../projections/why/search.ts';
import { why, type WhyAnswer, type WhySubject } from '../../../projections/why/why.ts';
import { txnLabel } from '../../../projections/transactions/txn-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { Button } from '../../kit/button.tsx';
import { t } from '../../../language/translate.ts';
import { operation } from '../../../projections/cluster/questions.ts';
import { closeLayer, openLayer, routeNow } from '../../navigation/navigate.ts';
import { kindOf } from '../../navigation/route.ts';
import { refuseLayer } from '../../actions/cluster-screen.ts';
import { useLive, type Live } from '../../world/live.ts';
import { regionNow } from '../../world/use-view.ts';
import {
  reportFailure,
  select,
  setViewer,
  showStatus,
  useViewer,
  type Selection,
} from '../../viewer/viewer-store.ts';
import { WhyAnswerView } from './why-answer.tsx';
import { showSide } from '../../viewer/panels.ts';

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
  showSide('why');
  const op = operationIn(selection);
  if (op !== null && kindOf(routeNow()) === 'cluster') openLayer('why', op);
}

/** Only a question about an operation has an address. */
const operationIn = (selection: Selection | null): number | null =>
  selection?.type === 'operation' && selection.via === undefined ? selection.op : null;

/** The operation whose answer is on screen. */
function answeredOperation(): number | null {
  const { selection, panelOpen } = useViewer.getState();
  return panelOpen && useAsked.getState().about === selection ? operationIn(selection) : null;
}

/** Shows the answer that the route names, for as long as it does. Closing the answer changes the route too. */
export function WhyLayer({ op }: { readonly op: number }): null {
  const live = useLive();
  useEffect(() => {
    let isWanted = true;
    const ask = (): void => {
      if (!isWanted) return;
      if (operation(live.source.world, op) === null)
        return refuseLayer('why', t('This run has no operation {op}, so Why cannot open.', { op }));
      select({ type: 'operation', op });
      askWhy(live);
    };
    // After a reload, the page has all its records only once the cluster has answered.
    if (answeredOperation() !== op) live.session.run('hash').then(ask, reportFailure);
    const stop = useViewer.subscribe((now, before) => {
      const wasShown = before.panelOpen && before.selection === useAsked.getState().about;
      const hasChanged = now.selection !== before.selection || !now.panelOpen;
      if (wasShown && hasChanged && operationIn(before.selection) === op) closeLayer('why');
    });
    return () => {
      isWanted = false;
      stop();
      if (routeNow().why !== op && answeredOperation() === op) select(null);
    };
  }, [live, op]);
  return null;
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
