// Renders the workbench's notices. The notice for the active tool takes priority over the others.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { actionById } from '../../actions/table/action-table.ts';
import type { PageNotice } from '../../platform/notices.ts';
import { useLive } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { usePinned, useView } from '../../state/view/use-view.ts';
import { useToolPrompt } from '../action-bar/tool-prompt.ts';
import { PictureNotices } from './picture-notices.tsx';

export function BenchNotices(): ReactNode {
  const { narrow } = useScreenKind();
  const isCluster = ['ring', 'weave'].includes(useView());
  const isBank = usePinned().length > 0;
  const hasDrawer = usePanels(({ drawer }) => drawer.length > 0);
  // Notices float over the picture only in layouts that leave an empty margin. Elsewhere they would cover text or data.
  const hasMargin = isCluster && !narrow && !isBank && !hasDrawer;
  return <PictureNotices first={useToolNotice()} room={hasMargin ? 'floats' : undefined} />;
}

function useToolNotice(): PageNotice | null {
  const live = useLive();
  const text = useToolPrompt();
  const isKept = useViewer(({ toolKept }) => toolKept);
  if (text === null) return null;
  const runAction = (id: string) => () => actionById(live, id)?.run(live);
  return {
    text,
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
