// Shows a notice with a “Try again” button while the page is waiting on a download that has failed.

import type { Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import { saveRecording } from '../actions/cluster-files.ts';
import { tryAgain } from '../components/loading.tsx';
import { closeNotice, showNotice } from '../platform/notices.ts';
import { useUpdates } from '../platform/updates.ts';

export function followStalls(session: Session): void {
  const show = (): void => {
    if (!useUpdates.getState().isStalled) return closeNotice('stalled');
    const again = { label: t('Try again'), isMain: true, run: tryAgain };
    const save = { label: t('Save the recording'), run: () => void saveRecording(session) };
    const buttons = session.state().phase.name === 'running' ? [again, save] : [again];
    return showNotice({
      topic: 'stalled',
      text: t('A part of Loom could not be loaded.'),
      cannotClose: true,
      buttons: buttons.map((button) => ({ ...button, keepsNotice: true })),
    });
  };
  useUpdates.subscribe(show);
  show();
}
