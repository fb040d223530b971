// Renders the workbench's notices. The notice for the active tool takes priority over the others.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { familyOf } from '../../../projections/pictures/views/names.ts';
import { nameIn } from '../../../projections/state/format.ts';
import { actionById } from '../../actions/table/action-table.ts';
import type { PageNotice } from '../../platform/notices.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useViewer, type Tool } from '../../state/selection/viewer-store.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { useView } from '../../state/view/use-view.ts';
import { toolKind, toolTargets } from '../../actions/tool-commands.ts';
import { PictureNotices } from './picture-notices.tsx';

export function BenchNotices(): ReactNode {
  const { narrow } = useScreenKind();
  const view = useView();
  const fillsHeight = view === 'ring' || view === 'weave' || familyOf(view) === 'figure';
  const hasDrawer = usePanels(({ isDrawerOpen }) => isDrawerOpen);
  // A picture that fills its height would be laid out again for each notice, so a row is kept free if there is room.
  const keepsRow = fillsHeight && !narrow && !hasDrawer;
  return <PictureNotices first={useToolNotice()} room={keepsRow ? 'slim' : undefined} />;
}

function useToolNotice(): PageNotice | null {
  const live = useLive();
  const tool = useViewer((viewer) => viewer.tool);
  const node = useViewer((viewer) => viewer.toolEnd);
  const end = useModel((world) => (node === null ? null : nameIn(world, node)), [node]);
  const isKept = useViewer(({ toolKept }) => toolKept);
  if (tool === null) return null;
  const runAction = (id: string) => () => actionById(live, id)?.run(live);
  return {
    text: promptWords(tool, end),
    icon: 'target',
    cannotClose: true,
    buttons: [
      { label: t('Cancel'), shortcut: t('Esc'), run: runAction('cancel') },
      {
        label: isKept ? t('Use it once') : t('Keep the tool'),
        shortcut: 'Q',
        run: runAction('keep-tool'),
      },
    ],
  };
}

/** Asks the user to choose a target for the active tool, such as “Kill”. */
function promptWords(tool: Tool, end: string | null): string {
  const { word } = toolKind(tool);
  const targets = toolTargets(tool);
  if (end !== null) return t('{word}: choose the other end of the link from {end}.', { word, end });
  if (targets.includes('message')) return t('{word}: choose a message.', { word });
  if (tool === 'cut')
    return t('{word}: choose a node or a link, or cancel and open a store’s Links.', { word });
  if (targets.includes('link')) return t('{word}: choose a link, or its two ends.', { word });
  if (tool === 'campaign' || tool === 'retire') return t('{word}: choose a store.', { word });
  return t('{word}: choose a store, a client or PD.', { word });
}
