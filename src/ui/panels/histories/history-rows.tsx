// Lists a cluster's histories, with buttons to open, rename, share and delete them. Undone histories are collapsed.

import { useState, type FormEvent } from 'react';
import type { Done } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { historyFacts, originWords } from '../../../lab/histories/history-words.ts';
import { historyName, type History } from '../../../lab/histories/history.ts';
import { HISTORY_NAME_MAX } from '../../../lab/recording/limits.ts';
import { Button } from '../../components/button.tsx';
import { RowActions } from '../../components/row-actions.tsx';
import { noteDone } from '../../actions/history-note.ts';
import { useSession, useSessionState } from '../../state/cluster/live.ts';
import { download, saveHistory } from '../../actions/report-and-save.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { clusterName } from '../../state/selection/cluster-name.ts';
import { onWorkbench } from '../../actions/screen-link.ts';
import { copyMoment } from '../../actions/lesson/share.ts';
import { replayOriginal } from '../../actions/replay-original.ts';

interface Props {
  readonly cluster: { readonly id: string; readonly name: string };
  readonly histories: readonly History[];
  readonly onChanged?: () => void;
  readonly onOpened: () => void;
}

export function HistoryRows(props: Props) {
  const { cluster, histories, onChanged } = props;
  const session = useSession();
  const undone = histories.filter((history) => history.undone !== undefined);
  const rows = (list: readonly History[], label: string) =>
    list.length > 0 && (
      <ul className="history-rows" aria-label={label}>
        {list.map((history) => (
          <HistoryRow key={history.key} {...props} history={history} />
        ))}
      </ul>
    );
  const removeUndone = async () => {
    for (const { key } of undone) await session.clusters.removeHistory(cluster.id, key);
    onChanged?.();
  };
  return (
    <>
      {rows(
        histories.filter((history) => history.undone === undefined),
        t('Histories of {cluster}', { cluster: clusterName(cluster.name) }),
      )}
      {undone.length > 0 && (
        <details className="history-undone">
          <summary>{t('Undone ({count})', { count: undone.length })}</summary>
          {rows(undone, t('Undone histories of {cluster}', { cluster: clusterName(cluster.name) }))}
          <div className="history-actions">
            <RowActions
              ariaLabel={t('Delete all undone histories')}
              confirm={t('Delete them for good')}
              onDelete={removeUndone}
            >
              {t('All of them')}
            </RowActions>
          </div>
        </details>
      )}
    </>
  );
}

function HistoryRow({ cluster, history, onChanged, onOpened }: Props & { history: History }) {
  const hidesLines = useScene(isCaseOpen);
  const session = useSession();
  const state = useSessionState();
  const isInOpenCluster = state.cluster?.id === cluster.id && state.histories.length > 0;
  const [isRenaming, setRenaming] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const { number, key, kind, live } = history;
  const name = historyName(history);
  const report = (done: Done): void => {
    setProblem(done.ok ? null : done.reason);
    onChanged?.();
  };
  const open = async () => {
    // Close the list first, because it would cover the progress of a long replay.
    onOpened();
    const opened = isInOpenCluster ? null : await session.clusters.open(cluster.id);
    const done = opened?.ok === false ? opened : await session.histories.open(number);
    noteDone(session, 'opened', done);
  };
  const replay = () => replayOriginal(session, cluster, onOpened);
  const link = async () => {
    const result = await session.histories.link(number);
    report(result);
    if (result.ok) await copyMoment(onWorkbench(result.fragment), result.at, 'note');
  };
  const save = async () => {
    if (!live) return saveHistory(session, cluster.id, key);
    return download(await session.exportRecording(), `history-${key}.loom.json`);
  };
  const rename = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const typed = new FormData(event.currentTarget).get('name') as string;
    void session.histories.rename(number, typed).then((done) => {
      setRenaming(!done.ok);
      report(done);
    });
  };
  const toggleRenaming = (): void => {
    setRenaming(!isRenaming);
    setProblem(null);
  };
  const button = (label: string, run: () => unknown) => (
    <Button
      look="small"
      aria-label={t('{label}: {name}', { label, name })}
      onClick={() => void run()}
    >
      {label}
    </Button>
  );
  const isEarlier = kind === 'earlier';
  return (
    <li className="history-row" aria-current={live || undefined}>
      <div className="history-about">
        {isRenaming ? (
          <form className="history-actions" onSubmit={rename}>
            <input
              className="input"
              name="name"
              aria-label={t('Name of history {number}', { number })}
              defaultValue={name}
              maxLength={HISTORY_NAME_MAX}
              ref={selectAll}
              onChange={() => setProblem(null)}
            />
            <Button look="small primary" type="submit">
              {t('OK')}
            </Button>
          </form>
        ) : (
          <strong>{name}</strong>
        )}
        <span className="fine-print">
          {live
            ? t('{origin}; you are here', { origin: originWords(history, hidesLines) })
            : historyFacts(history, hidesLines)}
        </span>
        {problem !== null && (
          <span className="dialog-problem" role="alert">
            {problem}
          </span>
        )}
      </div>
      <div className="history-actions">
        <RowActions
          ariaLabel={t('Delete {name}', { name })}
          confirm={t('Delete for good')}
          disabled={live}
          onDelete={() => session.clusters.removeHistory(cluster.id, key).then(report)}
        >
          {isEarlier && !live && button(t('Open'), open)}
          {kind === 'original' && button(t('Replay'), replay)}
          {isEarlier && isInOpenCluster && button(t('Rename'), toggleRenaming)}
          {isEarlier && isInOpenCluster && button(t('Copy link'), link)}
          {button(t('Save'), save)}
        </RowActions>
      </div>
    </li>
  );
}

function selectAll(input: HTMLInputElement | null): void {
  input?.focus();
  input?.select();
}
