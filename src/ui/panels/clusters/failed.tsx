// The error page shown when a whole screen fails to load or render, or a bug has stopped the cluster. Its retry and save
// buttons work without downloading more code.

import { useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { NotLoaded } from '../../../browser/protocol/downloads.ts';
import type { Session, SessionState } from '../../../browser/protocol/session-types.ts';
import { isAllStored } from '../../../browser/protocol/storage-advice.ts';
import { t } from '../../../language/translate.ts';
import { saveRecording } from '../../actions/cluster-files.ts';
import { clusterScreen } from '../../actions/cluster-screen.ts';
import { userSession } from '../../actions/lesson/scene-threads.ts';
import { download } from '../../actions/report-and-save.ts';
import { Button } from '../../components/button.tsx';
import { tryAgain } from '../../components/loading.tsx';
import { navigate, routeNow, useRoute } from '../../navigation/navigate.ts';
import { routeKindOf } from '../../navigation/route.ts';
import { useUpdates } from '../../platform/updates.ts';
import { useSession, useSessionState } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { failureText, setViewer } from '../../state/selection/viewer-store.ts';
import { OtherClusters, Page, Reload, Report, ContinueOptions } from './phase-page.tsx';

function rerender(): void {
  setViewer({ failure: null });
  tryAgain();
}

/** Returns to the user's cluster. If the workbench itself has failed, this uses the simpler start screen instead. */
function backToCluster(): void {
  navigate(routeKindOf(routeNow()) === 'cluster' ? { screen: 'first' } : clusterScreen());
  rerender();
}

const noSubscribe = () => () => undefined;

/** Returns the state of the user's own cluster, even while a lesson is open. Undefined while the page is starting. */
function useHomeState(): SessionState | undefined {
  const home = userSession();
  return useSyncExternalStore(home?.subscribe ?? noSubscribe, () => home?.state());
}

export const SaveCluster = ({ session }: { readonly session: Session }): ReactNode => (
  <Button icon="download" onClick={() => void saveRecording(session)}>
    {t('Save the recording')}
  </Button>
);

interface RecoveryOptionsProps {
  readonly canRetry: boolean;
  /** Whether reloading could fix the problem. The button is still hidden if a reload would lose the cluster. */
  readonly reloadHelps: boolean;
}

function RecoveryOptions({ canRetry, reloadHelps }: RecoveryOptionsProps): ReactNode {
  const home = userSession();
  const state = useHomeState();
  const isPastStartScreen = useRoute(({ screen }) => screen !== 'first');
  const isRunning = home !== undefined && state?.phase.name === 'running';
  const isAtRisk = isRunning && !isAllStored(state);
  return (
    <>
      {isRunning && (
        <p>
          {isAtRisk
            ? t(
                'Your cluster is still open, but this browser has not stored it. Save it before you reload or close this tab.',
              )
            : t('Your cluster is still open, and is stored in this browser.')}
        </p>
      )}
      <div className="button-row page-actions">
        {canRetry && (
          <Button look="primary" icon="restart" onClick={rerender}>
            {t('Try again')}
          </Button>
        )}
        {isRunning && <SaveCluster session={home} />}
        {isRunning && isPastStartScreen && (
          <Button onClick={backToCluster}>{t('Back to your cluster')}</Button>
        )}
        {reloadHelps && !isAtRisk && <Reload look="" />}
      </div>
    </>
  );
}

export function ScreenNotLoaded(): ReactNode {
  const { updated } = useUpdates();
  return (
    <Page title={updated ? t('Loom was updated') : t('A part of Loom could not be loaded')}>
      <p>
        {updated
          ? t('This tab still runs the earlier version, whose files are no longer on the server.')
          : t('Check your network, then try again.')}
      </p>
      <RecoveryOptions canRetry reloadHelps={updated} />
    </Page>
  );
}

export const CannotStart = ({ error }: { readonly error: unknown }): ReactNode => (
  <Page title={t('Loom cannot start')}>
    <p>
      {t('Loom has a bug, or this browser lacks something it needs. Your data is not touched.')}
    </p>
    <RecoveryOptions canRetry={false} reloadHelps />
    <Report text={failureText(error)} />
  </Page>
);

/** The `failed` handler for a boundary around a whole screen. */
export const screenFailed = (error: unknown): ReactNode =>
  error instanceof NotLoaded ? <ScreenNotLoaded /> : <Failed reason={failureText(error)} />;

export function Failed({ reason }: { readonly reason: string }): ReactNode {
  const isScene = useInScene();
  const session = useSession();
  const state = useSessionState();
  const isCluster = useRoute(routeKindOf) === 'cluster';
  const hasStopped = state.phase.name === 'failed';
  useRetryOnClusterChange(state);
  if (hasStopped && !isScene)
    return (
      <Page title={t('Loom stopped because of a bug')}>
        <p>{stoppedWords(state)}</p>
        <ContinueOptions first="reload" />
        <Report text={reason}>
          <SaveDatabases session={session} />
        </Report>
      </Page>
    );
  const title = hasStopped
    ? t('The scene stopped because of a bug in Loom')
    : t('This screen could not be shown');
  return (
    <Page title={title}>
      <RecoveryOptions canRetry={!hasStopped} reloadHelps={isCluster} />
      {isCluster && isAllStored(state) && <OtherClusters />}
      <Report text={reason} />
    </Page>
  );
}

function stoppedWords(state: SessionState): string {
  if (state.storage.kind === 'memory')
    return t('This cluster was only in memory, so it starts over when you reload.');
  return isAllStored(state)
    ? t(
        'Your data is safe in this browser. Reload the page to go on; if that does not help, open another cluster.',
      )
    : t('After a reload, this cluster has only what the browser was able to store.');
}

function useRetryOnClusterChange({ phase, cluster }: SessionState): void {
  const failed = useRef(cluster?.id);
  useEffect(() => {
    if (phase.name === 'running' && cluster?.id !== failed.current) rerender();
  }, [phase, cluster]);
}

function SaveDatabases({ session }: { readonly session: Session }): ReactNode {
  const [problem, setProblem] = useState<string | null>(null);
  const save = () =>
    session.clusters.dump().then(
      (text) => download(text, 'loom-databases.json'),
      (error: unknown) =>
        setProblem(t('The databases cannot be read: {error}', { error: String(error) })),
    );
  return (
    <>
      <Button look="small" icon="download" onClick={() => void save()}>
        {t('Save this cluster’s databases')}
      </Button>
      {problem !== null && (
        <p className="dialog-problem" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
