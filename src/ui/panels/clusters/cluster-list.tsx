// Lists the clusters stored in this browser with their sizes, so that the user can open or delete them.

import { useCallback, useEffect, useState, type ReactNode } from 'react';
import type { Clusters, ClusterRow, Session } from '../../../browser/protocol/session-types.ts';
import { Button } from '../../components/button.tsx';
import { t } from '../../../language/translate.ts';
import { useModel, useSession, useSessionState } from '../../state/cluster/live.ts';
import { storeCount } from '../../state/cluster/world-queries.ts';
import { showNotice } from '../../platform/notices.ts';
import { HistoryRows } from '../histories/history-rows.tsx';
import { reportResult } from '../../actions/report-and-save.ts';
import { clusterName } from '../../state/selection/cluster-name.ts';
import { bytesWords } from './size-words.ts';
import { RowActions } from '../../components/row-actions.tsx';

/** The fallback if the list cannot be loaded. */
const EMPTY_LIST: Listing = { clusters: [], usage: null, quota: null };

type Listing = Awaited<ReturnType<Clusters['list']>>;

interface RowsProps {
  readonly onOpened: () => void;
  /** The dialog's buttons. They are rendered only once the list has loaded, so that they do not shift under the pointer. */
  readonly children?: ReactNode;
}

export function ClusterRows({ onOpened, children }: RowsProps) {
  const session = useSession();
  const [listed, setListed] = useState<Listing | null>(null);
  const refresh = useCallback(() => {
    void session.clusters.list().then(setListed, () => setListed(EMPTY_LIST));
  }, [session]);
  const { notices } = useSessionState();
  const storageLossId = notices.findLast(({ kind }) => kind === 'storage-lost')?.id;
  useEffect(refresh, [refresh, storageLossId]);
  if (listed === null) return <p className="dialog-text">{t('Loading the list.')}</p>;
  return (
    <>
      <ul className="cluster-rows">
        {listed.clusters.map((row) => (
          <li key={row.id}>
            <Row row={row} onChanged={refresh} onOpened={onOpened} />
            <div className="cluster-histories">
              <HistoryRows
                cluster={row}
                histories={row.histories.map((history) => ({ ...history, live: false }))}
                onChanged={refresh}
                onOpened={onOpened}
              />
            </div>
          </li>
        ))}
      </ul>
      <Deleted onChanged={refresh} />
      {listed.usage !== null && (
        <p className="dialog-text">{usageWords(listed.usage, listed.quota)}</p>
      )}
      {children}
    </>
  );
}

const usageWords = (usage: number, quota: number | null): string =>
  quota === null
    ? t('Loom uses {size}.', { size: bytesWords(usage) })
    : t('Loom uses {size} of the {quota} that this browser allows.', {
        size: bytesWords(usage),
        quota: bytesWords(quota),
      });

const withSize = (facts: string, bytes: number | null): string =>
  bytes === null ? facts : t('{facts}, {size}', { facts, size: bytesWords(bytes) });

/** Describes a deletion. One cluster must always be open, so deleting the open one creates a fresh one with a new name. */
function deletedWords(row: ClusterRow, replacement: string | undefined): string {
  const name = clusterName(row.name);
  if (row.open !== 'here' || row.isTraffic)
    return t('{name} was deleted. You can undo this until you delete another cluster.', { name });
  return t('{name} was deleted. {other} takes its place, with the same stores and seed.', {
    name,
    other: replacement === undefined ? t('A new cluster') : clusterName(replacement),
  });
}

async function restore(session: Session, name: string): Promise<void> {
  const done = await session.clusters.undoRemove();
  const words = t('{name} is back, with all its data.', { name: clusterName(name) });
  // Untranslated: this is shown as a console line.
  reportResult(`bring back ${name}`, done, words);
}

/** Shows the most recently deleted cluster, which can still be restored. */
function Deleted({ onChanged }: { onChanged: () => void }) {
  const session = useSession();
  const { deleted } = useSessionState();
  if (deleted === null) return null;
  const { name, bytes } = deleted;
  return (
    <div className="cluster-row cluster-deleted">
      <div className="cluster-about">
        <strong>{clusterName(name)}</strong>
        <span className="fine-print">{withSize(t('deleted, can be restored'), bytes)}</span>
      </div>
      <Button look="small" icon="undo" onClick={() => void restore(session, name).then(onChanged)}>
        {t('Restore')}
      </Button>
      <Button
        look="small danger"
        onClick={() => void session.clusters.forgetDeleted().then(onChanged)}
      >
        {t('Delete for good')}
      </Button>
    </div>
  );
}

interface RowProps {
  readonly row: ClusterRow;
  readonly onChanged: () => void;
  readonly onOpened: () => void;
}

function Row({ row, onChanged, onOpened }: RowProps) {
  const session = useSession();
  const openStores = useModel(storeCount);
  const stores = (row.open === 'here' ? openStores : row.storesNow) || row.stores;
  const [problem, setProblem] = useState<string | null>(null);
  const facts = withSize(
    t('{stores, plural, one {# store} other {# stores}}, seed {seed}', { stores, seed: row.seed }),
    row.bytes,
  );
  const { phase, cluster } = session.state();
  const lockedFacts =
    phase.name === 'waiting' && cluster?.id === row.id
      ? t('{facts}, still locked', { facts })
      : t('{facts}, open in another tab', { facts });
  const remove = () =>
    session.clusters.remove(row.id).then((done) => {
      // Untranslated: this is shown as a console line.
      reportResult(`delete ${row.name}`, done, '');
      if (done.ok)
        showNotice({
          icon: 'trash',
          text: deletedWords(row, session.state().cluster?.name),
          holds: () => session.state().deleted !== null,
          undo: { label: t('Undo'), run: () => void restore(session, row.name) },
        });
      else setProblem(done.reason);
      onChanged();
    });
  const switchTo = () =>
    row.isTraffic || session.state().cluster?.isTraffic
      ? session.switchCluster(row.id)
      : session.clusters.open(row.id);
  const open = () =>
    void switchTo().then((done) => {
      const words = t('{stores, plural, one {# store} other {# stores}}, seed {seed}.', {
        stores,
        seed: row.seed,
      });
      // Untranslated: this is shown as a console line.
      reportResult(`open ${row.name}`, done, words);
      if (done.ok) onOpened();
      else setProblem(done.reason);
    });
  return (
    <div className="cluster-row" role="group" aria-label={clusterName(row.name)}>
      <div className="cluster-about">
        <strong>{clusterName(row.name)}</strong>
        <span className="fine-print">{row.open === 'elsewhere' ? lockedFacts : facts}</span>
        {problem !== null && <span className="dialog-problem">{problem}</span>}
      </div>
      <RowActions
        ariaLabel={t('Delete {name}', { name: clusterName(row.name) })}
        confirm={t('Delete')}
        disabled={row.open === 'elsewhere'}
        onDelete={remove}
      >
        <Button look="small" disabled={row.open !== 'no'} onClick={open}>
          {row.open === 'here' ? t('Open here (context: it is open in this tab)') : t('Open')}
        </Button>
      </RowActions>
    </div>
  );
}
