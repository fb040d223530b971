// The workbench's notices. A tool in hand goes before the others.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { actionById } from '../../actions/table/table.ts';
import type { Notice } from '../../platform/notices.ts';
import { useLive } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useHandLine } from '../action-bar/hand-line.ts';
import { PictureNotices } from './picture-notices.tsx';

/** A phone's picture has no margin that a notice could cover. */
export const BenchNotices = ({ phone }: { readonly phone: boolean }): ReactNode => (
  <PictureNotices first={useToolNotice()} room={phone ? undefined : 'floats'} />
);

function useToolNotice(): Notice | null {
  const live = useLive();
  const hand = useHandLine();
  const isKept = useViewer(({ toolKept }) => toolKept);
  if (hand === null) return null;
  const doing = (id: string) => () => actionById(live, id)?.run(live);
  return {
    text: hand.text,
    icon: hand.icon,
    ...(hand.isHarmful && { tone: 'fault' }),
    cannotClose: true,
    buttons: [
      { label: t('Cancel'), shortcut: t('Esc'), run: doing('cancel') },
      {
        label: isKept ? t('Use it once') : t('Keep the tool'),
        shortcut: 'Q',
        run: doing('keep-tool'),
      },
    ],
  };
}
