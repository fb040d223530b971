// Renders the pages shown while the cluster is not running: it is starting, is locked by another tab, was saved by a
// newer Loom, or is out of storage. Each explains what happened and whether data is safe, and offers a way to continue.

import { useEffect, useState, type ReactNode } from 'react';
import type { Phase, Session } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { upgradeWords, freeSpaceAdvice } from '../../../browser/protocol/storage-advice.ts';
import { Logo } from '../../components/icon.tsx';
import { deferred } from '../../components/deferred.ts';
import { openList, reloadPage } from '../../navigation/navigate.ts';
import { copyText } from '../../platform/clipboard.ts';
import { useSession, useSessionState } from '../../state/cluster/live.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';

const ClusterRows = deferred(() => import('./cluster-list.tsx'), 'ClusterRows');
const NewClusterForm = deferred(() => import('./new-cluster.tsx'), 'NewClusterForm');

/** Picks the page for a session phase. A cluster stopped by a bug is handled in failed.tsx instead. */
export function PhasePage({ phase }: { phase: Exclude<Phase, { name: 'running' | 'rerunning' }> }) {
  switch (phase.name) {
    case 'starting':
      return <Starting />;
    case 'waiting':
      return <Waiting />;
    case 'elsewhere':
      return <Elsewhere />;
    case 'newer':
      return <Newer {...phase} />;
    case 'failed':
      return <StorageFull />;
  }
}

export function Page({ title, children }: { title: string; children: ReactNode }) {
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

const Waiting = () => (
  <Page title={t('Waiting to open this cluster')}>
    <p>
      {t(
        'Only one tab at a time can run a cluster, and this one is still locked. A tab that is closing, busy or asleep may still have it.',
      )}
    </p>
    <p>
      {t(
        'It will open by itself as soon as it is free. If Loom is open in other tabs, close them, or work with another cluster here.',
      )}
    </p>
    <ContinueOptions first="new" />
  </Page>
);

async function openIfFree(session: Session): Promise<void> {
  const { clusters } = await session.clusters.list();
  const row = clusters.find(({ id }) => id === session.state().cluster?.id);
  if (row?.open === 'no') await session.clusters.open(row.id);
}

function Elsewhere(): ReactNode {
  const session = useSession();
  // Check only when the user returns. Waiting for the lock would take the cluster from a tab that is merely reloading.
  useEffect(() => {
    const onVisibility = (): void => {
      if (!document.hidden) void openIfFree(session).catch(reportFailure);
    };
    document.addEventListener('visibilitychange', onVisibility);
    return () => document.removeEventListener('visibilitychange', onVisibility);
  }, [session]);
  return (
    <Page title={t('This cluster is open in another tab')}>
      <p>
        {t(
          'Only one tab at a time can run a cluster, because both would write to the same databases. Close the other tab and reload this one, or work with another cluster here.',
        )}
      </p>
      <ContinueOptions first="new" />
    </Page>
  );
}

const Newer = ({ where, gaveWay }: Extract<Phase, { name: 'newer' }>) => (
  <Page
    title={
      gaveWay ? t('Loom was updated in another tab') : t('A newer version of Loom wrote this data')
    }
  >
    <p>{gaveWay ? upgradeWords() : t('Nothing is broken: this page is older than its data.')}</p>
    <p>{t('Reload the page to get the newer version.')}</p>
    {gaveWay ? (
      <div className="button-row page-actions">
        <Reload look="primary" />
      </div>
    ) : (
      <ContinueOptions first="reload" />
    )}
    {/* Untranslated: it goes into a bug report. */}
    <Report text={`${where} belongs to a newer version of Loom.`} />
  </Page>
);

function StorageFull() {
  const state = useSessionState();
  return (
    <Page title={t('The browser’s storage is full')}>
      <p>
        {t('This cluster needs room to open. {advice} Then reload the page.', {
          advice: freeSpaceAdvice({ ...state, histories: [] }),
        })}
      </p>
      <ContinueOptions first="reload" />
    </Page>
  );
}

/** Offers a reload, a new cluster, or one of the other clusters. `first` is the primary choice. */
export function ContinueOptions({ first }: { first: 'reload' | 'new' }) {
  const [isCreating, setCreating] = useState(false);
  if (isCreating) return <NewClusterForm onClose={() => setCreating(false)} />;
  const look = (option: string) => (option === first ? 'primary' : '');
  const buttons = [
    <Reload key="reload" look={look('reload')} />,
    <Button key="new" look={look('new')} icon="add" onClick={() => setCreating(true)}>
      {t('New cluster')}
    </Button>,
  ];
  return (
    <>
      <div className="button-row page-actions">
        {first === 'reload' ? buttons : buttons.toReversed()}
        {first === 'new' && (
          <Button icon="book" onClick={openList}>
            {t('Course')}
          </Button>
        )}
      </div>
      <OtherClusters />
    </>
  );
}

export const OtherClusters = () => (
  <>
    <h2 className="small-heading page-heading">{t('Or open one of these')}</h2>
    <ClusterRows onOpened={() => undefined} />
  </>
);

export const Reload = ({ look }: { look: string }) => (
  <Button look={look} icon="restart" onClick={reloadPage}>
    {t('Reload the page')}
  </Button>
);

/** The full details for a bug report, collapsed by default. */
export function Report({ text, children }: { text: string; children?: ReactNode }) {
  return (
    <details className="page-report">
      <summary>{t('Details for a bug report')}</summary>
      <p className="page-code">{text}</p>
      <div className="button-row page-actions">
        <Button look="small" onClick={() => void copyText(text, t('Bug report'))}>
          {t('Copy the details')}
        </Button>
        {children}
      </div>
    </details>
  );
}
