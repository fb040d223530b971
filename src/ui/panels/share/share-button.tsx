// Renders the Share button for lessons and the first screen, and the dialog for a recording too long for a link.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { download } from '../../actions/report-and-save.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import {
  RECORDING_FILE,
  share,
  unchangedLesson,
  useTooLong,
  type TooLongProps,
} from '../../actions/lesson/share.ts';
import { lazily } from '../../components/lazy-component.ts';
import { renderNothing, Loading } from '../../components/loading.tsx';
import { TopButton } from '../../components/top-button.tsx';
import { useLive, useLiveModel } from '../../state/cluster/live.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';

const ActionMenu = lazily(() => import('../action-bar/action-menu.tsx'), 'ActionMenu');

/** Copies a link to the lesson if it is unchanged. Once the user has acted, it opens the full “Share” menu instead. */
export function ShareButton(): ReactNode {
  const live = useLive();
  const isInScene = useInScene();
  const hasRun = useLiveModel(hasActions);
  // Subscribe to both state stores, because either can mark the lesson as changed.
  useAttempt(unchangedLesson);
  const lesson = useScene(unchangedLesson);
  if (lesson !== null)
    return (
      <TopButton
        icon="upload"
        words={t('Share')}
        hint={t('Copy a link to the moment on the screen')}
        shortcut="C"
        onClick={() => void share(live)}
      />
    );
  if (!isInScene && !hasRun) return null;
  return (
    <Loading failed={renderNothing}>
      <ActionMenu
        menu="share"
        align="end"
        opener={<TopButton icon="upload" words={t('Share')} />}
      />
    </Loading>
  );
}

const close = () => useTooLong.setState({ tooLong: null });

export function ShareDialog() {
  const { tooLong } = useTooLong();
  return (
    <Modal
      className="dialog-narrow"
      title={t('Too long for a link')}
      open={tooLong !== null}
      onClose={close}
    >
      {tooLong !== null && <TooLong {...tooLong} />}
    </Modal>
  );
}

function TooLong({ reason, recording }: TooLongProps) {
  const save = () => {
    download(recording, RECORDING_FILE);
    close();
  };
  return (
    <>
      <p className="dialog-text">{reason}</p>
      <div className="dialog-actions">
        <Button look="primary" icon="download" onClick={save}>
          {t('Save the recording')}
        </Button>
      </div>
    </>
  );
}
