// The workbench: the side panel, the picture with its drawer, the actions and the timeline. It is loaded lazily, because
// the first screen does not need it.

import { useEffect, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { hurryOnlyThroughWaits, paceByNarrator } from '../../actions/lesson/narrator-pace.ts';
import { toolKind } from '../../actions/tool-commands.ts';
import { OnPicture } from '../../panels/action-bar/on-picture.tsx';
import { useGesture } from '../../panels/action-bar/use-picture-gestures.ts';
import { ActionRow } from './action-row.tsx';
import { BenchNotices } from '../../panels/notices/bench-notices.tsx';
import { NewestAction } from '../../panels/story/story-list.tsx';
import { Button } from '../../components/button.tsx';
import { iconCursor } from '../../components/icon.tsx';
import { TooltipGroup } from '../../components/tooltip.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useIsPast, useLive } from '../../state/cluster/live.ts';
import { Stage } from '../../views/stage.tsx';
import { closePalette, usePalette } from '../../state/selection/palette-store.ts';
import { toggleSide, useCoveringSelection, usePanels } from '../../state/selection/panels.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';
import { TimeControls } from '../../panels/timeline/time-controls.tsx';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { BenchBar } from './bench-bar.tsx';
import { Drawer } from './drawer.tsx';
import { usePanelMemory } from './panel-memory.ts';
import { Side } from './side.tsx';
import { Loading } from '../../components/loading.tsx';
import { useIsRuleShown } from '../../state/selection/shown-rule.ts';
import { useRequestsSpeed } from '../../actions/requests-speed.ts';
import { TunePanel } from '../../panels/tune/tune-panel.tsx';

/** Shows the active tool's icon as the cursor. */
const cursorStyle = (tool: Tool) =>
  ({ '--tool-cursor': iconCursor(toolKind(tool).icon) }) as CSSProperties;

/** Returns the state of the workbench's side panel. On a phone, a closed panel still shows the headline. */
function useSideState(phone: boolean): 'palette' | 'open' | 'closed' {
  const isPaletteOpen = usePalette(({ opened }) => opened !== null);
  const isInScene = useInScene();
  const isOpen = usePanels(({ side, isSheetOpen, isSideHidden }) =>
    phone ? isSheetOpen || (isInScene && side === 'now') : !isSideHidden,
  );
  const isCovered = useCoveringSelection() !== null;
  const isTapping = useGesture((gesture) => gesture.isTapping);
  const isRuleShown = useIsRuleShown();
  if (isPaletteOpen) return 'palette';
  return isOpen || isRuleShown || (isCovered && !isTapping) ? 'open' : 'closed';
}

export function Bench({ palette }: { readonly palette: ReactNode }) {
  const { phone, low } = useScreenKind();
  const tool = useViewer((viewer) => viewer.tool);
  const side = useSideState(phone);
  const live = useLive();
  const isInScene = useInScene();
  useEffect(() => (isInScene ? undefined : paceByNarrator(live)), [live, isInScene]);
  useEffect(() => (isInScene ? undefined : hurryOnlyThroughWaits(live)), [live, isInScene]);
  useRequestsSpeed(!isInScene);
  // The table of transaction steps has its own buttons, so it needs neither the legend nor the action row.
  const isSteps = useView() === 'steps';
  const isPast = useIsPast();
  const isTuneOpen = usePanels((panels) => panels.isTuneOpen);
  const hasActions = (!phone || side === 'closed') && !isInScene && !isSteps;
  usePanelMemory();
  return (
    <TooltipGroup>
      <div
        className="bench"
        data-side={side}
        data-low={low || undefined}
        data-past={isPast || undefined}
        data-tool={tool ?? undefined}
        style={tool === null ? undefined : cursorStyle(tool)}
      >
        <BenchBar />
        {side === 'palette' ? (
          <div className="bench-palette">
            <Loading onClose={closePalette}>{palette}</Loading>
          </div>
        ) : (
          <Side isOpen={side === 'open'} />
        )}
        <main className="bench-picture" aria-label={t('Cluster')}>
          <Stage phone={phone} tools={phone || isSteps ? undefined : LEGEND} />
          <Loading isSmall>
            <OnPicture />
          </Loading>
          <Drawer />
        </main>
        <Loading area="notices">
          <BenchNotices />
        </Loading>
        {phone && side === 'closed' && <NewestAction />}
        {hasActions && <ActionRow />}
        {hasActions && isTuneOpen && <TunePanel />}
        <Loading area="deck">
          <TimeControls phone={phone} />
        </Loading>
      </div>
    </TooltipGroup>
  );
}

function LegendLink() {
  const isOpen = usePanels(({ side, isSideHidden }) => side === 'legend' && !isSideHidden);
  return (
    <Button
      look="text"
      className="legend-link"
      aria-expanded={isOpen}
      onClick={() => toggleSide('legend')}
    >
      {t('Legend')}
    </Button>
  );
}

/** Created once, so that `Stage` always gets the same prop and does not re-render with `Bench`. */
const LEGEND = <LegendLink />;
