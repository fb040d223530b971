// The histories that a cluster no longer runs, under its row in the list: to replay, to save and to delete.

import type { ClusterRow, KeptHistory } from '../../../browser/protocol/session-types.ts';
import { clock, plural } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { useSession } from '../../session/live.ts';
import { saveHistory, say } from '../../session/say-done.ts';
import { RowActions } from './row-actions.tsx';

interface Props {
  readonly row: ClusterRow;
  readonly onChanged: () => void;
  readonly onOpened: () => void;
}

export function KeptHistories(props: Props) {
  const { name, histories } = props.row;
  if (histories.length === 0) return null;
  return (
    <ul className="kept-histories" aria-label={`Kept histories of ${name}`}>
      {histories.map((history) => (
        <HistoryRow key={history.key} {...props} history={history} />
      ))}
    </ul>
  );
}

const NAMES: Record<KeptHistory['kind'], string> = {
  earlier: 'Earlier history',
  original: 'Original recording',
  unreadable: 'Unreadable history',
};

function factsOf(history: KeptHistory): string {
  const since = new Date(history.kept).toLocaleString('en-US', {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  return history.kind === 'unreadable'
    ? `kept since ${since}. ${history.problem}`
    : `${plural(history.commands, 'command')} in ${clock(history.until)} s, kept since ${since}`;
}

function HistoryRow({ row, history, onChanged, onOpened }: Props & { history: KeptHistory }) {
  const session = useSession();
  const name = NAMES[history.kind].toLowerCase();
  const replay = async () => {
    const read = await session.clusters.history(row.id, history.key);
    // The list closes first, because it would cover the progress of a long replay.
    if (read.ok) onOpened();
    const done = read.ok ? await session.importRecording(read.text) : read;
    say(`replay the ${name} of ${row.name}`, done, 'It runs in its own cluster.');
  };
  const remove = () => session.clusters.removeHistory(row.id, history.key).then(onChanged);
  return (
    <li className="kept-history">
      <div className="cluster-about">
        {NAMES[history.kind]}
        <span className="cluster-facts">{factsOf(history)}</span>
      </div>
      <RowActions ariaLabel={`Delete this ${name}`} confirm="Delete for good" onDelete={remove}>
        {history.kind !== 'unreadable' && (
          <Button look="small" onClick={() => void replay()}>
            Replay
          </Button>
        )}
        <Button look="small" onClick={() => void saveHistory(session, row.id, history.key)}>
          Save
        </Button>
      </RowActions>
    </li>
  );
}
