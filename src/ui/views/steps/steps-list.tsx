// The step table on a narrow screen: a single list, color-coded by client, below a strip with each key's current state.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import type { TableParts } from './table-parts.ts';

export function StepsList(parts: TableParts): ReactNode {
  const { table, row, keyHead, legend, older, after, footer } = parts;
  const { stacks, rows } = table;
  return (
    <div className="steps-sheet" data-list>
      {legend}
      <header className="steps-heads">
        {stacks.map((stack) => {
          const { value = null, stamp } = stack.versions.at(-1) ?? {};
          const lock = stack.locks.find(({ to }) => to === null);
          return (
            <div key={stack.key} className="key-state" data-locked={lock && true}>
              {keyHead(stack)}
              <p>
                <b className="ellipsis">{value === null ? t('no value') : shown(value)}</b>{' '}
                <code>{stamp}</code>
              </p>
              {lock && (
                <small>
                  {[t('{holder}’s lock', { holder: lock.holder }), lock.timeLeft ?? []]
                    .flat()
                    .join(' · ')}
                </small>
              )}
            </div>
          );
        })}
      </header>
      {footer?.adders && <div className="steps-adders">{footer.adders}</div>}
      {older}
      <ol className="step-list" aria-label={t('Steps')}>
        {rows.map((each, place) => row({ row: each, isNamed: true }, place))}
      </ol>
      {after && <div className="steps-adders">{after}</div>}
      {footer && <footer className="steps-feet">{footer.list}</footer>}
    </div>
  );
}
