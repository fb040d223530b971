// Declares a cluster's persistent notices, which the notice bar shows for as long as their conditions hold.

import { useEffect } from 'react';
import { ORIGINAL, type Notice } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { editionWords } from '../../../projections/topics/cluster/edition-words.ts';
import { editionOf } from '../../../scenes/scene-format.ts';
import { longName, nodeNames } from '../../../projections/state/format.ts';
import { isRecovering } from '../../../projections/state/recovery.ts';
import type { World } from '../../../projections/state/world.ts';
import { storeNode } from '../../../tikv/ids.ts';
import { saveHistory } from '../../actions/report-and-save.ts';
import { act } from '../../actions/tools.ts';
import { lazily } from '../../components/lazy-component.ts';
import { isEmbedded, useRoute } from '../../navigation/navigate.ts';
import { isOnBench, routeKindOf } from '../../navigation/route.ts';
import { copyText } from '../../platform/clipboard.ts';
import { showNotice, type NoticeButton } from '../../platform/notices.ts';
import { useOffline } from '../../platform/offline.ts';
import { REFUSED, setViewer } from '../../state/selection/viewer-store.ts';
import { useLiveModel, useModel, useSession, useSessionState } from '../../state/cluster/live.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { recoveryWithout } from '../../../projections/explanations/actions/lost-majority.ts';
import { PersistentNotice } from './persistent-notice.ts';
import { sessionWords } from './session-words.ts';
import { isAboutStorage, type StorageNotice } from './storage-words.ts';
import { reportInNotice, Loading } from '../../components/loading.tsx';
import { mayAdvise } from '../../../projections/topics/wording/advice.ts';

const PlaygroundNotices = lazily(() => import('./playground-notices.tsx'), 'PlaygroundNotices');

/** If several notices appear at once, the bar shows the last, so the most urgent ones come last. */
export function ClusterNotices() {
  const { notices, storage, violations, edition, cluster, playground } = useSessionState();
  const isInScene = useInScene();
  // The route tells this earlier than the scene does, which is still unset while a lesson loads.
  const isOwnCluster = useRoute(routeKindOf) === 'cluster';
  const isBench = useRoute(isOnBench);
  // Hide the storage and restart notices in a presentation, where they would only distract the audience.
  const isPresenting = useRoute(({ present }) => present === true);
  // Skip the in-memory notice if the storage-lost notice is showing, which says more and offers to save a file.
  const isLossShown = notices.some(({ kind }) => kind === 'storage-lost');
  // Warn about in-memory clusters only where users expect persistence, so not in an embed, playground or presentation.
  const expectsStorage = playground === null && !isPresenting && !isEmbedded();
  // Do not blame an old engine edition for a failed check if the lesson chose that edition to make the check fail.
  const isSceneEdition = useScene(({ scene }) => scene !== null && editionOf(scene) === edition);
  const editionNote = violations.length > 0 && !isSceneEdition ? editionWords(edition) : null;
  return (
    <>
      {isOwnCluster && !isPresenting && !isBench && <PowerCut />}
      {storage.kind === 'memory' && expectsStorage && !isLossShown && (
        <PersistentNotice
          topic="memory"
          head={t('This cluster is only in memory.')}
          text={t('Everything works, but a reload starts over.')}
          title={storage.reason}
          givesWay
        />
      )}
      {editionNote !== null && (
        <PersistentNotice
          // Untranslated: `topic` is an internal id.
          topic={`edition ${cluster?.id}`}
          head={t(
            'This history began with edition {edition} of the engine, which may be why a safety check failed.',
            { edition },
          )}
          text={editionNote}
        />
      )}
      {!isInScene && <Recovery />}
      <Loading failed={reportInNotice}>
        {playground !== null && <PlaygroundNotices playground={playground} />}
      </Loading>
      {notices.map(
        (notice) => !isAboutStorage(notice) && <SessionNotice key={notice.id} notice={notice} />,
      )}
      <Offline />
      <Replays />
    </>
  );
}

/** A power cut older than this cannot have been caused by loading the page. */
const JUST_NOW = 5_000_000;
let isFirstCluster = true;

function hadPowerCut({ timeline, at }: World): boolean {
  const newest = timeline.faults.findLast(({ command }) => command.type !== 'upgrade');
  return newest?.command.type === 'power-cut' && at - newest.at < JUST_NOW;
}

/** Tells the user once that reopening the page acted as a power cut. On the workbench, the narration panel reports it instead. */
function PowerCut(): null {
  const { phase } = useSessionState();
  const isDue = useLiveModel(hadPowerCut) && phase.name === 'running';
  useEffect(() => {
    if (!isDue || !isFirstCluster) return;
    isFirstCluster = false;
    const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    const text =
      arrival?.type === 'reload'
        ? t('The reload was a power cut. Stores that were running restarted from their disks.')
        : t(
            'Closing this cluster was a power cut. Stores that were running restarted from their disks.',
          );
    showNotice({ text, icon: 'restart', givesWay: true });
  }, [isDue]);
  return null;
}

function Replays() {
  const session = useSession();
  const { phase, linking, filling } = useSessionState();
  const waiting = { icon: 'slow', tone: 'replication', cannotClose: true } as const;
  const skip: NoticeButton = {
    label: t('Skip the history'),
    hint: t(
      'The cluster goes on from its disks. You can replay the history later, under All clusters.',
    ),
    run: () => session.skipRerun(),
  };
  const buttonFor = {
    own: skip,
    opened: { label: t('Cancel'), run: skip.run },
    trial: { label: t('Act without trying'), run: skip.run },
  };
  return (
    <>
      {phase.name === 'rerunning' && (
        <PersistentNotice
          topic="replay"
          {...waiting}
          text={
            phase.whose === 'trial'
              ? t('Trying your action on a copy of the cluster first.')
              : t('Replaying the history.')
          }
          progress={{ ...phase, label: t('Replayed') }}
          buttons={[buttonFor[phase.whose]]}
        />
      )}
      {filling !== null && (
        <PersistentNotice
          topic="filling"
          {...waiting}
          text={t('Writing this history’s disks.')}
          progress={{ ...filling, label: t('Rows written') }}
        />
      )}
      {linking !== null && (
        <PersistentNotice
          topic="linking"
          {...waiting}
          text={linking.comparing ? t('Comparing two histories.') : t('Making a link.')}
          progress={{
            ...linking,
            label: linking.comparing ? t('Progress of the comparison') : t('Progress of the link'),
          }}
          buttons={[{ label: t('Cancel'), run: () => session.cancel() }]}
        />
      )}
    </>
  );
}

function Offline() {
  const { isOffline, works } = useOffline();
  if (!isOffline || works === 'always') return null;
  return (
    <PersistentNotice
      topic="offline"
      head={t('There is no network.')}
      text={t(
        'Loom goes on without it, but do not load this page again until the network is back.',
      )}
      cannotClose
    />
  );
}

const recoveryOf = (world: World) =>
  isRecovering(world.recovery) ? 'running' : recoveryWithout(world, ['destroyed']);

/**
 * Shows a notice when a Region has permanently lost its majority, which only unsafe recovery can fix. Another is shown
 * during the recovery, because PD schedules nothing meanwhile. Lessons explain this themselves.
 */
function Recovery() {
  const recovery = useModel(recoveryOf);
  const { cluster } = useSessionState();
  if (recovery === null) return null;
  if (recovery === 'running')
    return (
      <PersistentNotice
        topic="recovering"
        icon="heal"
        head={t('PD is recovering the cluster.')}
        text={t('Meanwhile it moves and splits no Region.')}
        cannotClose
        buttons={[
          { label: t('Show the recovery'), run: () => setViewer({ recoveryStagesOpen: true }) },
        ]}
      />
    );
  const stores = nodeNames(recovery.stores.map(storeNode));
  const recover = (): void => setViewer({ recovery });
  return (
    <PersistentNotice
      // Untranslated: `topic` is an internal id.
      topic={`lost ${cluster?.id} ${recovery.stores.join()}`}
      {...REFUSED}
      head={t('A Region has lost its majority for good.')}
      text={t('It cannot elect a leader without {stores}.', { stores })}
      buttons={[{ label: t('Recover…'), isMain: true, keepsNotice: true, run: recover }]}
    />
  );
}

const HARMLESS: readonly Notice['kind'][] = ['tab-was-hidden', 'clusters-found', 'disks-restored'];

function SessionNotice({ notice }: { readonly notice: Exclude<Notice, StorageNotice> }) {
  const session = useSession();
  const buttons: NoticeButton[] = [];
  if ('divergence' in notice) {
    const run = (): void => void saveHistory(session, notice.cluster, ORIGINAL);
    buttons.push({ label: t('Save the original'), keepsNotice: true, run });
  }
  if (notice.kind === 'node-died' && mayAdvise('restart')) {
    const { node } = notice;
    const run = (): void => void act(session, { type: 'restart', node });
    buttons.push({ label: t('Restart {node}', { node: longName(node) }), run });
  }
  const hasReport = notice.kind === 'node-died' || notice.kind === 'history-begins-anew';
  const report = hasReport ? notice.reason : null;
  if (report !== null) {
    const run = (): void => void copyText(report, t('Bug report'));
    buttons.push({ label: t('Copy report'), keepsNotice: true, run });
  }
  return (
    <PersistentNotice
      // Untranslated: `topic` is an internal id.
      topic={`session ${notice.id}`}
      {...(!HARMLESS.includes(notice.kind) && REFUSED)}
      {...sessionWords(notice)}
      list={'divergence' in notice ? notice.divergence.dropped : []}
      buttons={buttons}
      onClose={() => session.dismiss(notice.id)}
    />
  );
}
