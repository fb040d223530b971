// The container for the side panel. On a phone it is a sheet that opens when the user taps the headline.

import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { SceneColumn } from '../lesson-frame/learn-screen.tsx';
import { SidePanel } from '../../panels/side-panel.tsx';
import { StepButton } from '../../panels/story/next-step-buttons.tsx';
import { familyOf } from '../../../projections/pictures/views/names.ts';
import { VIEW_PARTS } from '../../views/view-components.tsx';
import { NewestAction } from '../../panels/story/story-list.tsx';
import { useNarration } from '../../state/view/use-narration.ts';
import {
  closeSheet,
  showSide,
  useCoveringSelection,
  usePanels,
} from '../../state/selection/panels.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { lazily } from '../../components/lazy-component.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { tracedIn } from '../../navigation/route.ts';
import { useView } from '../../state/view/use-view.ts';
import { Loading } from '../../components/loading.tsx';
import { useIsRuleShown } from '../../state/selection/shown-rule.ts';
import { RuleCover } from '../../panels/rules/rule-cover.tsx';

const ProgramColumn = lazily(() => import('./program-column.tsx'), 'ProgramColumn');

const PROGRAM = (
  <Loading>
    <ProgramColumn />
  </Loading>
);

const TracePanel = lazily(() => import('../../panels/why/trace-panel.tsx'), 'TracePanel');

const TraceQuestion = lazily(() => import('../../panels/why/trace-panel.tsx'), 'TraceQuestion');

const TRACE = (
  <Loading>
    <TracePanel />
  </Loading>
);

export function Side({ isOpen }: { readonly isOpen: boolean }) {
  const { phone } = useScreenKind();
  const isInScene = useInScene();
  const openPanel = usePanels(({ side }) => side);
  const panel = useCoveringSelection() === null ? openPanel : 'selection';
  const isRuleShown = useIsRuleShown();
  const view = useView();
  const isTrace = useRoute(tracedIn) !== undefined || (view === 'trace' && !isInScene);
  if (!isOpen && !phone) return null;
  if (!isOpen)
    return (
      <Loading area="side">
        <Headline />
      </Loading>
    );
  const isLesson = isInScene && panel === 'now' && !isTrace;
  const workbenchContent = view === 'calls' ? PROGRAM : undefined;
  const nowContent = isInScene ? <SceneColumn /> : workbenchContent;
  const showsNewestAction = panel === 'messages' || (panel === 'now' && nowContent !== undefined);
  // The trace panel shares the layout of the “Why?” panel, because both show the same summary.
  const panelLook = isTrace && panel === 'now' ? 'why' : panel;
  const look = isLesson ? 'lesson' : panelLook;
  return (
    <aside
      className="bench-side"
      aria-label={t('Side panel')}
      data-job={isRuleShown ? 'rule' : look}
    >
      {isRuleShown && <RuleCover />}
      <div className="bench-side-job">
        <Loading withScreen shows={panel}>
          <SidePanel now={isTrace ? TRACE : nowContent} />
        </Loading>
      </div>
      {showsNewestAction && !phone && <NewestAction />}
      {phone && !isLesson && (
        <button
          type="button"
          className="bench-sheet-close"
          aria-expanded
          aria-label={t('Close the sheet')}
          onClick={() => (isInScene ? showSide('now') : closeSheet())}
        >
          <Icon name="up" />
        </button>
      )}
    </aside>
  );
}

function Headline() {
  const { what, then } = useNarration();
  const view = useView();
  const isOwnCluster = useScene(({ scene, watched }) => scene === null && watched === null);
  const isTrace = isOwnCluster && view === 'trace';
  const hasOwnPanel = view === 'calls' || view === 'trace' || VIEW_PARTS[view].Panel !== undefined;
  const hasStep = isOwnCluster && !hasOwnPanel;
  const hasEvents = useRoute(tracedIn) === undefined && !hasOwnPanel && view !== 'steps';
  return (
    <aside className="bench-side" aria-label={t('Side panel')}>
      <button
        type="button"
        className="bench-headline"
        aria-expanded={false}
        onClick={() => showSide('now')}
      >
        <strong>{isTrace ? <TraceQuestion /> : what}</strong>
        {then !== null && !isTrace && <span>{then}</span>}
        <small>
          {hasEvents ? t('Events') : t('Details')}
          <Icon name="down" />
        </small>
      </button>
      {hasStep && (
        <div className="bench-step">
          <StepButton isFigure={familyOf(view) === 'figure'} />
        </div>
      )}
    </aside>
  );
}
