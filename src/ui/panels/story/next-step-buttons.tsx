// Renders the buttons under the narrator's headline: “Why?”, a link to a diagram, and one suggested next action.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { openOperations, replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { type Action, perform } from '../../actions/table/action.ts';
import { useActions } from '../action-bar/use-actions.ts';
import { Button } from '../../components/button.tsx';
import {
  type Live,
  useIsPast,
  useLive,
  useModel,
  useSessionState,
} from '../../state/cluster/live.ts';
import { openedByClusterTab, regionNow, usePinned, useView } from '../../state/view/use-view.ts';
import { useBankStep } from './bank-step.ts';
import { tryNext } from './try-next.ts';
import { narration, useNarratorVersion } from '../../state/view/narration.ts';
import { headlineLinks } from '../../../projections/explanations/actions/headline-links.ts';
import { headlineWhy } from '../../actions/headline-why.ts';
import { useViewWords } from '../../state/selection/view-words.ts';
import { askWhy } from '../../actions/open-why.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { useBrokenInvariants } from '../../state/view/use-violations.ts';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';

const HelpButton = lazily(() => import('./step-table-buttons.tsx'), 'HelpButton');
const RuleLink = lazily(() => import('./step-table-buttons.tsx'), 'RuleLink');

function deadEndWords(world: World, _now: Micros, region: RegionId): string | null {
  if (replicasOf(world, region).length > 0) return null;
  const members = pdMembers(world);
  const surviving = members.filter((member) => world.nodes[member]?.status !== 'destroyed');
  if (surviving.length * 2 > members.length) return null;
  return t(
    'Stores need PD to start, and PD lost its disk. You can start over, or open another cluster.',
  );
}

function listSuggestion(live: Live): Action[] {
  const { source } = live;
  const action = tryNext(source.world, regionNow(live), narration(source.world, source.shownAt()));
  return action ? [action] : [];
}

/** The suggested action for the current headline, if there is one. */
export function useSuggestion(): Action | undefined {
  useNarratorVersion();
  return useActions(listSuggestion)[0];
}

const closeDiagram = (live: Live): void =>
  setViewer({ view: openedByClusterTab(live), region: null });

interface Props {
  readonly isFigure: boolean;
}

export const NextStep = (props: Props): ReactNode => (
  <>
    <Links {...props} />
    <StepButton {...props} />
  </>
);

function Links({ isFigure }: Props): ReactNode {
  const live = useLive();
  const broken = useBrokenInvariants();
  const narratorVersion = useNarratorVersion();
  const { figure, region } = useModel(
    (world, now) => headlineLinks(world, narration(world, now, broken)),
    [broken, narratorVersion],
  );
  const viewWords = useViewWords();
  const pinned = usePinned();
  const why = useModel(
    (world, now) => headlineWhy(world, now, broken),
    [broken, narratorVersion, viewWords, pinned],
  );
  const isTransactionsTab = useView() === 'steps';
  // One button both opens and closes the diagram (`figure`), so that it keeps the focus.
  const toggle = (): void => {
    if (isFigure || figure === null) return closeDiagram(live);
    setViewer({ view: figure.name, ...(region !== null && { region }) });
  };
  return (
    <p className="headline-links">
      {why !== null && (
        <Button look="text" onClick={() => askWhy(live, null)}>
          {t('Why?')}
        </Button>
      )}
      {isTransactionsTab && why?.type === 'operation' && (
        <Loading isSmall>
          <RuleLink about={why} />
        </Loading>
      )}
      {!isTransactionsTab && (isFigure || figure !== null) && (
        <Button look="text" onClick={toggle}>
          {isFigure ? t('Back to the cluster') : figure?.label}
        </Button>
      )}
    </p>
  );
}

export function StepButton(props: Props): ReactNode {
  return useView() === 'steps' ? (
    <Loading isSmall>
      <HelpButton />
    </Loading>
  ) : (
    <SuggestionButton {...props} />
  );
}

function SuggestionButton({ isFigure }: Props): ReactNode {
  const live = useLive();
  const action = useSuggestion();
  const deadEnd = useModel(deadEndWords);
  const suggestion = action && {
    label: action.title ?? action.label,
    run: () => perform(live, action),
  };
  const step = useBankStep() ?? suggestion;
  if (step === undefined)
    return deadEnd === null ? <GoOnButton /> : <p className="job-note">{deadEnd}</p>;
  return (
    <Button
      className="job-button try-next"
      look="primary"
      // Ignore the second click of a double click, which would trigger the next suggestion.
      onClick={({ detail }) => {
        if (detail > 1) return;
        // Close the diagram first, because it illustrates the previous headline and may not show this action.
        if (isFigure) closeDiagram(live);
        void step.run(live);
      }}
    >
      {step.label}
    </Button>
  );
}

/** Appears while a request waits and time is stopped, which would otherwise look like a cluster that hangs. */
function GoOnButton(): ReactNode {
  const { session } = useLive();
  const { playing } = useSessionState();
  const isPast = useIsPast();
  const isWaiting = useModel((world) => openOperations(world).length > 0, []);
  if (playing || isPast || !isWaiting) return null;
  return (
    <Button
      className="job-button try-next go-on"
      look="primary"
      // Ignore the second click of a double click on the suggestion that was here.
      onClick={({ detail }) => detail < 2 && session.play()}
    >
      {t('Time is stopped. Go on')}
    </Button>
  );
}
