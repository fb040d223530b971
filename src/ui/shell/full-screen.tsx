// All tools at once: bar, guide, stage with its rows, panel, deck; on a phone the same parts, one above the other. It is fetched
// after the first picture, which needs none of it.

import type { CSSProperties } from 'react';
import type { World } from '../../projections/state/world.ts';
import { usePinned } from '../world/pins.ts';
import { Button } from '../kit/button.tsx';
import { iconCursor } from '../kit/icon.tsx';
import type { ScreenKind } from '../kit/use-size.ts';
import { ConsoleLine } from '../controls/console/console-line.tsx';
import { ToolsBar } from '../controls/console/tools-bar.tsx';
import { BrokenStrip } from '../controls/faults/broken-strip.tsx';
import { toolKind } from '../controls/faults/tool-work.ts';
import { SceneColumn } from '../lessons/learn-screen.tsx';
import { RightPanel } from '../panel/right-panel.tsx';
import { RuleBanners } from '../controls/raft/rule-banners.tsx';
import { useModel } from '../world/live.ts';
import { isApart, useView } from '../world/use-view.ts';
import { setViewer, useViewer, type Tool } from '../viewer/viewer-store.ts';
import { useInScene, useVisitorActs } from '../world/scene-store.ts';
import { PastBanner } from '../views/timeline/past-banner.tsx';
import { TimelineDeck } from '../views/timeline/timeline-deck.tsx';
import { ClosedRail, Guide } from '../stage/guide.tsx';
import { Notices } from '../controls/notices.tsx';
import { PhoneScreen } from './phone-screen.tsx';
import { Stage } from '../stage/stage.tsx';
import { TopBar } from './top-bar.tsx';
import { UndoToast } from '../controls/undo-toast.tsx';

export const FullScreen = (kind: ScreenKind) =>
  kind.phone ? <PhoneScreen /> : <DeskScreen {...kind} />;

const isSmallRing = (world: World) => world.cluster.stores <= 3;

/** Open for beginners where there is room for it, else as the viewer wants. The Chronicle needs the whole width. */
function useRail(guideFits: boolean): boolean {
  const wanted = useViewer((viewer) => viewer.railOpen);
  const scene = useInScene();
  const small = useModel(isSmallRing);
  const wide = isApart(useView());
  // The bank has a headline of its own, and needs the room.
  const bank = usePinned().length > 0;
  return !scene && (wanted ?? (guideFits && small && !wide && !bank));
}

function useDrawer({ drawer, crowded }: ScreenKind): boolean {
  const scene = useInScene();
  const small = useModel(isSmallRing);
  return drawer || (crowded && scene && !small);
}

/** The cursor carries the tool in hand. */
const cursorStyle = (tool: Tool) =>
  ({ '--tool-cursor': iconCursor(toolKind(tool).icon) }) as CSSProperties;

/** In a lesson it stands in the bar, which has room then, while the stage has no headline to spare. */
const DrawerButton = ({ inBar }: { readonly inBar: boolean }) => (
  <Button
    look="small"
    className={inBar ? '' : 'drawer-open'}
    aria-label="Events and legend"
    onClick={() => setViewer({ panelOpen: true })}
  >
    {inBar ? 'Events' : 'Events and legend'}
  </Button>
);

function DeskScreen(kind: ScreenKind) {
  const { guideFits, low } = kind;
  const railOpen = useRail(guideFits);
  const scene = useInScene();
  const drawer = useDrawer(kind);
  const visitorActs = useVisitorActs();
  const panelOpen = useViewer((viewer) => viewer.panelOpen);
  const tool = useViewer((viewer) => viewer.tool);
  const bank = usePinned().length > 0;
  return (
    <div
      className={`desk ${scene ? 'in-lesson' : railOpen ? 'rail-is-open' : ''} ${drawer ? 'with-drawer' : ''} ${low ? 'low' : ''}`}
      data-tool={tool ?? undefined}
      style={tool === null ? undefined : cursorStyle(tool)}
    >
      <TopBar phone={false}>{scene && drawer && !panelOpen && <DrawerButton inBar />}</TopBar>
      {scene ? <SceneColumn /> : railOpen ? <Guide /> : <ClosedRail />}
      <main className="centre" aria-label="Cluster">
        <RuleBanners />
        <Stage headline={!railOpen && !scene} phone={false} />
        <Notices />
        <div className="past-place">
          <PastBanner short={false} />
        </div>
        <BrokenStrip always={!bank} />
        <div className="acting">
          <ToolsBar />
          {visitorActs && <UndoToast />}
        </div>
        <ConsoleLine />
      </main>
      {(!drawer || panelOpen) && <RightPanel drawer={drawer} />}
      {!scene && drawer && !panelOpen && <DrawerButton inBar={false} />}
      <TimelineDeck phone={false} />
    </div>
  );
}
