// The table of steps on a narrow screen: one list, tinted by client, under a strip with each key's present state.

import { useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { StepButtons } from './step-buttons.tsx';
import { ClientHead, KeyHead } from './step-heads.tsx';
import { keyOfRow, StepRow } from './step-row.tsx';
import type { TableProps } from './use-table.ts';

export function StepsList({
  table: { clients, stacks, rows },
  older,
  adders,
  canAct,
  onFold,
}: TableProps): ReactNode {
  const [chosen, choose] = useState('c1');
  const client = clients.includes(chosen) ? chosen : 'c1';
  return (
    <div className="steps-sheet" data-list>
      <header className="steps-heads">
        {stacks.map((stack) => {
          const { value = null, stamp } = stack.versions.at(-1) ?? {};
          const lock = stack.locks.find(({ to }) => to === null);
          return (
            <div key={stack.key} className="key-state" data-locked={lock && true}>
              <KeyHead stack={stack} canAct={canAct} />
              <p>
                <b className="ellipsis">{value === null ? t('no value') : shown(value)}</b>{' '}
                <code>{stamp}</code>
              </p>
              {lock && (
                <small>
                  {[t('{holder}’s lock', { holder: lock.holder }), lock.life ?? []]
                    .flat()
                    .join(' · ')}
                </small>
              )}
            </div>
          );
        })}
      </header>
      {canAct && <div className="steps-adders">{adders}</div>}
      {older}
      <ol className="step-list" aria-label={t('Steps')}>
        {rows.map((row) => (
          <StepRow key={keyOfRow(row)} row={row} isNamed canAct={canAct} onFold={onFold} />
        ))}
      </ol>
      {canAct && (
        <footer className="steps-feet">
          <div className="steps-turn">
            {clients.map((each) => (
              <Button
                key={each}
                look="small"
                data-client={each}
                aria-pressed={each === client}
                onClick={() => choose(each)}
              >
                {each}
              </Button>
            ))}
            <ClientHead client={client} canAct />
          </div>
          <StepButtons key={client} client={client} keys={stacks.map(({ key }) => key)} />
        </footer>
      )}
    </div>
  );
}
