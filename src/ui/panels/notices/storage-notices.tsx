// Notices about browser storage. They affect the user's own cluster, so they appear on every screen, even in a lesson.

import { useSyncExternalStore, type ReactNode } from 'react';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { upgradeWords, isAllStored } from '../../../browser/protocol/storage-advice.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { saveRecording } from '../../actions/cluster-files.ts';
import { reloadPage } from '../../navigation/navigate.ts';
import type { NoticeButton } from '../../platform/notices.ts';
import { useUpdates } from '../../platform/updates.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { REFUSED } from '../../state/selection/viewer-store.ts';
import { PersistentNotice } from './persistent-notice.ts';
import { isAboutStorage, saveFirstWords, storageWords, waitingWords } from './storage-words.ts';

export function StorageNotices({ session }: { readonly session: Session }): ReactNode {
  const state = useSyncExternalStore(session.subscribe, session.state);
  const { phase, waitingFor, notices, playground } = state;
  const { updated } = useUpdates();
  const isInScene = useInScene();
  const save: NoticeButton = {
    label: t('Save the recording'),
    isMain: true,
    keepsNotice: true,
    run: () => void saveRecording(session),
  };
  const saveButtons = phase.name === 'running' ? [save] : [];
  const isAtRisk =
    saveButtons.length > 0 && !isAllStored(state) && playground?.link !== 'following';
  return (
    <>
      {updated && (
        <PersistentNotice
          topic="updated"
          head={t('Loom was updated.')}
          text={paragraph([
            t('Some parts will not open until you reload the page.'),
            isAtRisk ? saveFirstWords() : null,
          ])}
          cannotClose
          buttons={[
            ...(isAtRisk ? saveButtons : []),
            { label: t('Reload the page'), run: reloadPage },
          ]}
        />
      )}
      {isInScene && phase.name === 'newer' && phase.gaveWay && (
        <PersistentNotice topic="gave-way" text={upgradeWords()} />
      )}
      {notices.filter(isAboutStorage).map((notice) => (
        <PersistentNotice
          key={notice.id}
          // Untranslated: `topic` is an internal id.
          topic={`storage ${notice.id}`}
          {...REFUSED}
          {...storageWords(notice, state)}
          buttons={saveButtons}
          cannotClose={notice.kind === 'nothing-stored'}
          onClose={() => session.dismiss(notice.id)}
        />
      ))}
      {waitingFor !== null && (
        <PersistentNotice
          topic="waiting"
          icon="slow"
          tone="replication"
          head={waitingWords(waitingFor)}
          text={t(
            'The computer may be busy, or another tab may be holding it. If this goes on, close Loom’s other tabs, and then reload this one. If that does not help, restart the browser.',
          )}
          cannotClose
          buttons={saveButtons}
        />
      )}
    </>
  );
}
