// What stands in place of the picture when there is none to show: starting, open elsewhere, newer than this page, stopped.
// Each says what happened and what is safe, and always offers a way on.

import { useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import type { Phase } from '../../../browser/protocol/session-types.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { gaveWayWords, roomAdvice } from '../../../browser/protocol/storage-advice.ts';
import { Logo } from '../../components/icon.tsx';
import { soon } from '../../components/soon.ts';
import { navigate, openList, reloadPage } from '../../navigation/navigate.ts';
import { clusterScreen } from '../../actions/cluster-screen.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { copy } from '../../platform/copy.ts';
import { LiveContext, useSession, useSessionState } from '../../state/cluster/live.ts';
import { useUpdates } from '../../platform/updates.ts';
import { offerFile } from '../../actions/say-done.ts';

const ClusterRows = soon(() => import('./cluster-list.tsx'), 'ClusterRows');
const NewClusterForm = soon(() => import('./new-cluster.tsx'), 'NewClusterForm');

export function PhasePage({ phase }: { phase: Exclude<Phase, { name: 'running' | 'rerunning' }> }) {
  switch (phase.name) {
    case 'starting':
      return <Starting />;
    case 'elsewhere':
      return <Elsewhere />;
    case 'newer':
      return <Newer {...phase} />;
    case 'failed':
      return phase.why === 'storage-full' ? <NoRoom /> : <Failed reason={phase.reason} />;
  }
}

function Page({ title, children }: { title: string; children: ReactNode }) {
  return (
    <main className="page">
      <div className="page-inner">
        {/* Untranslated: it is a name. */}
        <p className="page-name">
          <Logo /> Loom
        </p>
        <h1 className="page-title">{title}</h1>
        {children}
      </div>
    </main>
  );
}

const Starting = () => (
  <Page title={t('The cluster starts')}>
    <p>{t('Each node opens its database.')}</p>
  </Page>
);

const Elsewhere = () => (
  <Page title={t('This cluster is open in another tab')}>
    <p>
      {t(
        'Only one tab at a time can run a cluster, because both would write to the same databases. Close the other tab and reload this one, or work with another cluster here.',
      )}
    </p>
    <WaysOn first="new" />
  </Page>
);

const Newer = ({ where, gaveWay }: Extract<Phase, { name: 'newer' }>) => (
  <Page
    title={
      gaveWay ? t('Loom was updated in another tab') : t('A newer version of Loom wrote this data')
    }
  >
    <p>{gaveWay ? gaveWayWords() : t('Nothing is broken: this page is older than its data.')}</p>
    <p>{t('Reload the page to get the newer version.')}</p>
    {gaveWay ? (
      <div className="page-actions">
        <Reload look="primary" />
      </div>
    ) : (
      <WaysOn first="reload" />
    )}
    {/* Untranslated: it goes into a bug report. */}
    <Report text={`${where} belongs to a newer version of Loom.`} />
  </Page>
);

function NoRoom() {
  const state = useSessionState();
  return (
    <Page title={t('The browser’s storage is full')}>
      <p>
        {t('This cluster needs room to open. {advice} Then reload the page.', {
          advice: roomAdvice({ ...state, histories: [] }),
        })}
      </p>
      <WaysOn first="reload" />
    </Page>
  );
}

/** Reloading, a new cluster, or one of the others; `first` is the obvious one. */
function WaysOn({ first }: { first: 'reload' | 'new' }) {
  const [making, setMaking] = useState(false);
  if (making) return <NewClusterForm onClose={() => setMaking(false)} />;
  const look = (way: string) => (way === first ? 'primary' : '');
  const ways = [
    <Reload key="reload" look={look('reload')} />,
    <Button key="new" look={look('new')} icon="add" onClick={() => setMaking(true)}>
      {t('New cluster')}
    </Button>,
  ];
  return (
    <>
      <div className="page-actions">
        {first === 'reload' ? ways : ways.toReversed()}
        {first === 'new' && (
          <Button icon="book" onClick={openList}>
            {t('Course')}
          </Button>
        )}
      </div>
      <h2 className="page-heading">{t('Or open one of these')}</h2>
      <ClusterRows onOpened={() => undefined} />
    </>
  );
}

const Reload = ({ look }: { look: string }) => (
  <Button look={look} icon="restart" onClick={reloadPage}>
    {t('Reload the page')}
  </Button>
);

/** For bug reports: out of the way, and complete. */
function Report({ text, children }: { text: string; children?: ReactNode }) {
  return (
    <details className="page-report">
      <summary>{t('Details for a bug report')}</summary>
      <p className="page-code">{text}</p>
      <div className="page-actions">
        <Button look="small" onClick={() => void copy({ text, title: t('Bug report') })}>
          {t('Copy the details')}
        </Button>
        {children}
      </div>
    </details>
  );
}

function SaveAll() {
  const session = useSession();
  const [problem, setProblem] = useState<string | null>(null);
  const save = () =>
    session.clusters.dump().then(
      (text) => offerFile(text, 'loom-databases.json'),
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

/** A bug stopped the cluster or the picture, or the page could not even begin: then there is no session. */
export function Failed({ reason }: { reason: string }) {
  const scene = useInScene();
  const hasSession = useContext(LiveContext) !== null;
  const { updated, notLoaded } = useUpdates();
  if (updated || notLoaded.includes(reason)) return <NotLoaded updated={updated} />;
  if (!hasSession)
    return (
      <Page title={t('Loom cannot start')}>
        <p>
          {t('Loom has a bug, or this browser lacks something it needs. Your data is not touched.')}
        </p>
        <div className="page-actions">
          <Reload look="primary" />
        </div>
        <Report text={reason} />
      </Page>
    );
  return scene ? <SceneFailed reason={reason} /> : <ClusterFailed reason={reason} />;
}

const NotLoaded = ({ updated }: { updated: boolean }) => (
  <Page title={updated ? t('Loom was updated') : t('A part of Loom could not be loaded')}>
    <p>
      {paragraph([
        updated
          ? t(
              'This tab still runs the earlier version, whose files are no longer on the server. Reload the page to get the new one.',
            )
          : t('Check your network, then reload the page.'),
        t('Everything that is stored in this browser is safe.'),
      ])}
    </p>
    <div className="page-actions">
      <Reload look="primary" />
    </div>
  </Page>
);

function ClusterFailed({ reason }: { reason: string }) {
  const { storage } = useSessionState();
  useReloadOnceOpen();
  return (
    <Page title={t('Loom stopped because of a bug')}>
      <p>
        {storage.kind === 'memory'
          ? t('This cluster was only in memory, so it starts over when you reload.')
          : t(
              'Your data is safe in this browser. Reload the page to go on; if that does not help, open another cluster.',
            )}
      </p>
      <WaysOn first="reload" />
      <Report text={reason}>
        <SaveAll />
      </Report>
    </Page>
  );
}

/** A view that has failed does not recover, whichever cluster is opened: the page begins again with it. */
function useReloadOnceOpen(): void {
  const { phase, cluster } = useSessionState();
  const failed = useRef(cluster?.id);
  useEffect(() => {
    if (phase.name === 'running' && cluster?.id !== failed.current) reloadPage();
  }, [phase, cluster]);
}

const SceneFailed = ({ reason }: { reason: string }) => (
  <Page title={t('The scene stopped because of a bug in Loom')}>
    <p>{t('Your own cluster is not touched.')}</p>
    <div className="page-actions">
      <Button look="primary" onClick={() => navigate(clusterScreen())}>
        {t('Back to your cluster')}
      </Button>
    </div>
    <Report text={reason} />
  </Page>
);
