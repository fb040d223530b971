// Renders the selected entity in the side panel: its name and state, its actions, and then its details.

import { useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { perLanguage, t } from '../../../language/translate.ts';
import { isAlive } from '../../../projections/topics/cluster/selectors.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { entityOf, useFormRequest } from '../../state/selection/entities.ts';
import { select, type Selection } from '../../state/selection/viewer-store.ts';
import { EntityButtons } from '../action-bar/entity-buttons.tsx';
import { ClientForm } from '../client-form/client-form.tsx';
import { PanelHead } from '../job-frame/panel-frame.tsx';
import { TraceButton } from '../why/trace-button.tsx';
import { WhyButton } from '../why/why-button.tsx';
import { ClientSteps } from './client-steps.tsx';
import { KillPoints } from './kill-points.tsx';
import { FactParts } from './fact-parts.tsx';
import { factsOf } from './facts-of.ts';
import type { SelectionFacts } from './facts.ts';
import { quorumModel } from './quorum-model.ts';
import { QuorumRow } from './quorum-row.tsx';
import { RelatedLinks } from './related-links.tsx';
import { soleRole } from './store-facts.ts';
import { TransactionFacts } from './transaction-details.tsx';
import { usePanelFocus } from './use-panel-focus.ts';

interface Props {
  readonly selection: Selection;
  /** Whether to show the simplified panel, for lessons and the start screen, which have no other panels to link to. */
  readonly isPlain?: boolean;
}

export function SelectionPanel({ selection, isPlain = false }: Props): ReactNode {
  const panel = useRef<HTMLElement>(null);
  const { title, state, answer, remark, parts, links } = useFacts(selection, isPlain);
  usePanelFocus(panel, selection);
  return (
    <section
      ref={panel}
      className="job selection"
      aria-label={t('Selection')}
      onKeyDown={closeFromField}
    >
      <PanelHead title={title} />
      <WholeLines key={JSON.stringify(selection)} className="job-body">
        {state !== '' && <p className="job-note">{state}</p>}
        <Actions selection={selection} isPlain={isPlain} />
        {answer && <p className="job-answer">{answer}</p>}
        {remark && <p className="job-note">{remark}</p>}
        {links && !isPlain && <RelatedLinks ids={links} />}
        {selection.type === 'transaction' && <TransactionFacts startTs={selection.startTs} />}
        <FactParts parts={parts} />
        {selection.type === 'entry' && <Quorum />}
      </WholeLines>
    </section>
  );
}

/** The page's shortcuts are ignored inside a field, so Esc has to be handled here. */
function closeFromField({ key, target }: KeyboardEvent): void {
  if (key === 'Escape' && target instanceof HTMLInputElement) select(null);
}

/** Remembers each selection's last details, so that a message can still be read after it has arrived. */
const lastSeen = perLanguage(() => new WeakMap<Selection, SelectionFacts>());

const useFacts = (selection: Selection, isPlain: boolean): SelectionFacts =>
  useModel(
    (world, now, region) => {
      const found = factsOf(world, selection, { region, now, isPlain });
      if (found !== null) lastSeen().set(selection, found);
      const { title = t('Selection'), parts = [] } = lastSeen().get(selection) ?? {};
      const state =
        selection.type === 'message'
          ? t('It is not in flight at this moment.')
          : t('It does not exist at this moment.');
      return found ?? { title, state, parts };
    },
    [selection, isPlain],
  );

function Actions({ selection, isPlain }: Required<Props>): ReactNode {
  const entity = useMemo(() => entityOf(selection), [selection]);
  const node = selection.type === 'node' ? selection.node : '';
  const isClient = useModel((world) => node.startsWith('c') && isAlive(world, node), [node]);
  const isLesson = useInScene() && isPlain;
  // Hide the request form in a lesson so that its data stays intact, unless the user explicitly chose to write a key.
  const hasForm = useFormRequest(({ pair }) => !isLesson || pair !== undefined) && isClient;
  const { phone } = useScreenKind();
  const isBusy = useModel((world) => (world.clients[node]?.open.length ?? 0) > 0, [node]);
  // On a phone, put a busy client's fault buttons first, since the user probably wants to interrupt it. Decide only once,
  // so that the buttons do not move.
  const [isFormLast] = useState(phone && isBusy);
  if (selection.type === 'dying') return <KillPoints client={selection.client} />;
  if (entity === null)
    return (
      <div className="entity-tools">
        <WhyButton selection={selection} />
        {selection.type === 'operation' && <TraceButton of={selection} />}
      </div>
    );
  const hasRoleQuestion = isPlain && node.startsWith('s');
  return (
    <>
      {hasForm && !isFormLast && <ClientForm client={node} />}
      <EntityButtons entity={entity} hasWhy={!hasRoleQuestion} />
      {hasForm && isFormLast && <ClientForm client={node} />}
      {hasForm && !isLesson && <ClientSteps client={node} />}
      {hasRoleQuestion && <WhyThisRole node={node} />}
    </>
  );
}

function WhyThisRole({ node }: { readonly node: NodeId }): ReactNode {
  const state = useModel((world) => soleRole(world, node), [node]);
  const label = t(
    '{state, select, leader {Why is it the leader?} follower {Why is it a follower?} candidate {Why is it a candidate?} down {Why is it down?} paused {Why is it paused?} other {Why?}}',
    { state },
  );
  return <WhyButton selection={{ type: 'node', node }} label={label} />;
}

function Quorum(): ReactNode {
  const model = useModel((world, _now, region) => quorumModel(world, region), []);
  if (model === null)
    return <p className="job-note">{t('There is no leader, so nothing can be committed now.')}</p>;
  return <QuorumRow model={model} />;
}
