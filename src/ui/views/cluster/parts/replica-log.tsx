// Draws the tail of a replica's log on its card, as small marks or as labeled cells.

import type { ReactNode } from 'react';
import { lengthInLetters } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import { STATE_WORDS } from '../../../../projections/topics/raft/entry-state-words.ts';
import { series } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { LogCell, LogStrip } from '../../../drawing/log-strip.tsx';
import { NUMBERED_LOG } from '../layout/cards-layout.ts';
import { namesOf } from './place.ts';

interface Props {
  readonly store: NodeId;
  readonly cells: CardModel['log'];
  /** If the height is 0, the cells are drawn as marks in the card's header. */
  readonly height: number;
}

export function ReplicaLog({ store, cells, height }: Props): ReactNode {
  const isNamed = height > 0;
  const isNumbered = height >= NUMBERED_LOG;
  return (
    <LogStrip
      className="replica-log"
      density={isNamed ? 'named' : 'marks'}
      data-names={`log:${store}`}
    >
      <span>{t('log')}</span>
      {cells.map(({ index, state, label, isDoomed, isSetup }) => (
        <LogCell
          key={index}
          title={series(
            [
              t('entry {index}', { index }),
              label,
              isDoomed ? t('will be overwritten') : STATE_WORDS[state](),
            ].filter(Boolean),
          )}
          state={isDoomed ? 'undone' : state}
          data-setup={isSetup}
          data-names={namesOf(state !== 'missing' && `entry:${index}`, `entry:${store}/${index}`)}
          // Give longer labels, such as “compact the log”, a larger share of the width.
          style={isNamed ? { flexGrow: Math.max(7, lengthInLetters(label)) } : undefined}
          label={isNamed && (state === 'compacted' ? '…' : label)}
          note={isNumbered && state !== 'missing' && t('entry {index}', { index })}
        />
      ))}
    </LogStrip>
  );
}
