// The workbench: the side panel, the picture with its drawer, the status line and the timeline. It is fetched after the first
// screen, which needs none of it.

import { useEffect, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { paceByNarrator } from '../../actions/lesson/narrator-pace.ts';
import { toolKind } from '../../actions/tool-work.ts';
import { ThingBar } from '../../panels/action-bar/thing-bar.tsx';
import { SixActions } from '../../panels/now/suggestions.tsx';
import { PaletteField } from '../../panels/top-bar/palette-field.tsx';
import { StatusLine } from '../../panels/status-line/status-line.tsx';
import { iconCursor } from '../../components/icon.tsx';
import { TooltipGroup } from '../../components/tooltip.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { withCommandKey } from '../../navigation/keys.ts';
import { useLive } from '../../state/cluster/live.ts';
import { Stage } from '../../views/stage.tsx';
import { closePalette, usePalette } from '../../state/selection/palette-store.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';
import { TimeControls } from '../../panels/timeline/time-controls.tsx';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { BenchBar } from './bench-bar.tsx';
import { Drawer } from './drawer.tsx';
import { usePanelMemory } from './panel-memory.ts';
import { PictureTools } from './picture-tools.tsx';
import { Side } from './side.tsx';
import { Loading } from '../../components/loading.tsx';

/** The cursor carries the tool in hand. */
const cursorStyle = (tool: Tool) =>
  ({ '--tool-cursor': iconCursor(toolKind(tool).icon) }) as CSSProperties;

/** What has the side of the workbench. On a phone, `closed` leaves only the headline. */
function useSideState(phone: boolean): 'palette' | 'open' | 'closed' {
  const isTyping = usePalette(({ opened }) => opened !== null);
  const isInScene = useInScene();
  const isOpen = usePanels(({ side, isSheetOpen, isSideHidden }) =>
    phone ? isSheetOpen || (isInScene && side === 'now') : !isSideHidden,
  );
  if (isTyping) return 'palette';
  return isOpen ? 'open' : 'closed';
}

export function Bench({ palette }: { readonly palette: ReactNode }) {
  const { phone, low } = useScreenKind();
  const tool = useViewer((viewer) => viewer.tool);
  const side = useSideState(phone);
  const live = useLive();
  const isInScene = useInScene();
  useEffect(() => (isInScene ? undefined : paceByNarrator(live)), [live, isInScene]);
  usePanelMemory();
  return (
    <TooltipGroup>
      <div
        className="bench"
        data-side={side}
        data-low={low || undefined}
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
          <Stage phone={phone} tools={phone ? undefined : PICTURE_TOOLS} />
          <Loading isSmall>
            <ThingBar />
          </Loading>
          <Drawer />
        </main>
        {phone && side === 'closed' && !isInScene && <SixActions />}
        {!phone && (
          <div className="bench-field" hidden={side === 'palette'}>
            <PaletteField
              icon="console"
              words={t('Search or type a command')}
              shortcut={withCommandKey('K')}
            />
          </div>
        )}
        <Loading area="status">
          <StatusLine />
        </Loading>
        <Loading area="deck">
          <TimeControls phone={phone} />
        </Loading>
      </div>
    </TooltipGroup>
  );
}

/** It is made once, so that the stage is not drawn again with the frame. */
const PICTURE_TOOLS = <PictureTools />;
