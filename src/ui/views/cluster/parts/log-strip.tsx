// The end of a replica's log as a joined strip of square cells, which are either bare marks or have names.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { LogCell } from '../../../../projections/picture/cards.ts';
import { STATE_WORDS } from '../../../../projections/raft/entry-state-words.ts';
import { series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { NUMBERED_LOG } from '../layout/cards-layout.ts';
import { namesOf } from './place.ts';

interface Props {
  readonly store: NodeId;
  readonly cells: readonly LogCell[];
  /** At a height of 0, the cells are marks in the card's head. */
  readonly height: number;
}

export function LogStrip({ store, cells, height }: Props): ReactNode {
  const isNamed = height > 0;
  const isNumbered = height >= NUMBERED_LOG;
  return (
    <span
      className="log-strip"
      data-named={isNamed || undefined}
      data-numbered={isNumbered || undefined}
      data-names={`log:${store}`}
    >
      <span>{t('log')}</span>
      {cells.map(({ index, state, label, isDoomed }) => (
        <i
          key={index}
          title={series(
            [
              t('entry {index}', { index }),
              label,
              isDoomed ? t('will be overwritten') : STATE_WORDS[state](),
            ].filter(Boolean),
          )}
          data-state={isDoomed ? 'undone' : state}
          data-mark={state === 'disk' ? 'on-disk' : state}
          data-names={namesOf(state !== 'missing' && `entry:${index}`, `entry:${store}/${index}`)}
        >
          {isNumbered && <small>{t('entry {index}', { index })}</small>}
          {isNamed && (state === 'compacted' ? '…' : label)}
        </i>
      ))}
    </span>
  );
}
