// The end of each replica's log beside the value in its data, and below them what the newest read waits for.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import { useModel } from '../../state/cluster/live.ts';
import { Board, Progress, type PictureProps } from './picture-parts.tsx';
import { readsOf, type LogCell } from './reads-model.ts';
import { readsVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

const STATES: Readonly<Record<LogCell['state'], () => string>> = {
  applied: () => t('applied'),
  committed: () => t('committed'),
  stored: () => t('not sure'),
  held: () => t('held on its way'),
  missing: () => t('missing'),
  trimmed: () => t('trimmed'),
};

export function ReadsView(props: PictureProps) {
  const model = useModel(readsOf);
  const { rows, head, steps, readIndex } = model;
  return (
    <Board {...props} name={t('Logs, data and the read')}>
      <table className="reads">
        <thead>
          <tr>
            <th scope="col">{t('Store')}</th>
            {rows[0]?.cells.map(({ index }) => (
              <th key={index} scope="col">
                {index === readIndex && <mark data-names="mark:read-index">{t('read index')}</mark>}{' '}
                {t('entry {index}', { index })}
              </th>
            ))}
            <th scope="col">{t('Its data')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ store, status, term, cells, data, isAsked }) => (
            <tr
              key={store}
              data-store={store}
              data-status={status}
              data-asked={isAsked || undefined}
            >
              <th scope="row" data-names={`store:${store}`}>
                <strong>{nodeName(store)}</strong> <span>{standingWord(status)}</span>{' '}
                <small>{t('term {term}', { term })}</small>
              </th>
              {cells.map(({ index, text, term: written, state }) => (
                <td
                  key={index}
                  className="reads-entry"
                  data-state={state}
                  data-names={`entry:${index} entry:${store}/${index} log:${store}`}
                >
                  {text !== '' && <b className="ellipsis">{text}</b>}{' '}
                  {written !== null && (
                    <small className="reads-term">{t('term {term}', { term: written })}</small>
                  )}{' '}
                  <small>{STATES[state]()}</small>
                </td>
              ))}
              <td className="reads-data" data-names="mark:data">
                <b>{data}</b>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.some(({ cells }) => cells.some(({ state }) => state === 'stored')) && (
        <p className="board-note">
          {t('Not sure: the store has the entry, but does not know whether it is committed.')}
        </p>
      )}
      {head !== null && <Progress head={head} steps={steps} />}
      <PictureVerdict verdict={readsVerdict(model)} />
    </Board>
  );
}
