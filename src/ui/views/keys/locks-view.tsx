// One card for each key of a transaction, with its lock or its record, and below them how the transaction is decided.

import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import { useModel } from '../../state/cluster/live.ts';
import { locksOf } from './locks-model.ts';
import { Board, Progress, type PictureProps } from './picture-parts.tsx';
import { locksVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

export function LocksView(props: PictureProps) {
  const model = useModel(locksOf);
  const { cards, more, head, steps, note } = model;
  return (
    <Board {...props} name={t('The transaction’s locks')}>
      {head === null && <p className="board-note">{t('No transaction has locked a key yet.')}</p>}
      <ul className="locks">
        {cards.map(({ key, isPrimary, home, value, state, title, fields, check }) => (
          <li key={key} data-key={key} data-state={state}>
            <div className="locks-key" data-names={`key:${key}`}>
              <p>
                <code className="ellipsis">{shown(key)}</code> <b className="ellipsis">{value}</b>
              </p>
              <small>{home}</small>
            </div>
            <div
              className="locks-record"
              data-names={
                state === 'locked' || state === 'no lock' ? `lock:${key}` : 'mark:records'
              }
            >
              <p>
                <strong>{title}</strong> {isPrimary && <mark>{t('primary')}</mark>}
              </p>
              {fields.map(([name, text]) => (
                <p key={name}>
                  <span>{name}</span> <b className="ellipsis">{text}</b>
                </p>
              ))}
            </div>
            <p className="locks-check" data-names={check === null ? undefined : 'mark:checks'}>
              {check}
            </p>
          </li>
        ))}
      </ul>
      {more > 0 && (
        <p className="board-note">
          {t('Not shown: {count, plural, one {# more key} other {# more keys}}.', { count: more })}
        </p>
      )}
      {note !== null && <p className="board-note">{note}</p>}
      {head !== null && <Progress head={head} steps={steps} />}
      <PictureVerdict verdict={locksVerdict(model)} />
    </Board>
  );
}
