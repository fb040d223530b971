// Draws a Region's row under traffic: its name, and cards that show a role and a rate. Both can shrink to a single line.

import { memo, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting, textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { rowNames } from '../../../../projections/pictures/cluster/rows.ts';
import { nodeName, series } from '../../../../projections/state/format.ts';
import { showRegion } from '../../../actions/table/one-region-actions.ts';
import { Icon } from '../../../components/icon.tsx';
import { StoreCard } from '../../../drawing/store-card.tsx';
import { namesOf, styleOf } from '../parts/place.ts';
import { RemarkWords } from '../parts/remark.tsx';
import { cellOf, type CardProps } from '../parts/replica-card.tsx';
import { Timer } from '../parts/timer.tsx';
import { RowName, useIsFixed, useIsRegionSelected, type RowNameProps } from '../parts/row-name.tsx';

/** On a card at least this tall, the rate gets its own line. */
const TWO_LINES = 52;

export const RateCard = memo(function RateCard(props: CardProps): ReactNode {
  const { card, box } = props;
  const { role, notes, rates = [], received, snapshotFrom } = card;
  const isTall = box.height >= TWO_LINES;
  const padding = box.width < 100 ? 3 : box.width < 112 ? 5 : 8;
  const inner = box.width - 2 * padding - 2;
  const size = isTall && inner > 220 ? 20 : 14;
  const shortest = rates.at(-1) ?? '';
  const widthBeside = (words: string): number =>
    inner - (isTall || words === '' ? 0 : textWidth(words, 14, true) + 4);
  // If the role and the rate do not both fit, drop the role, because the card's color already shows it.
  const fallback = shortest === '' ? role : '';
  // In a short row, mention an incoming snapshot on the card, because its arrow has no room for a label.
  const details =
    snapshotFrom && !isTall
      ? [t('Snapshot from {store}', { store: nodeName(snapshotFrom) }), t('snapshot')]
      : notes.slice(0, 1).map((note) => `${role} · ${note}`);
  const head = fitting([...details, role, fallback], 14, widthBeside(shortest));
  const rate = fitting(isTall ? rates : rates.slice(-2), size, widthBeside(head));
  return (
    <StoreCard
      {...cellOf(props, rates[0])}
      style={{ ...styleOf(box), padding: `0 ${padding}px` }}
      data-rate={isTall ? 'below' : 'beside'}
      data-thin={box.height < 16 || undefined}
      data-names={namesOf((shortest !== '' || card.status === 'leader') && 'mark:rate')}
    >
      <span
        className="replica-head"
        style={{ fontSize: textWidth(head, 14, true) > inner ? 12 : 14 }}
      >
        <span className="ellipsis">{head}</span>
      </span>
      <span className="replica-rate" style={{ fontSize: size }}>
        {rate}
      </span>
      {props.hasTimer && <Timer card={card} showsAlways={false} room={0} />}
      {received !== null && <i className="replica-received" style={{ scale: `${received} 1` }} />}
    </StoreCard>
  );
}, equalPlain);

export const RateRowName = memo(function RateRowName(props: RowNameProps): ReactNode {
  const { row, remark, box } = props;
  const { region } = row;
  const isSelected = useIsRegionSelected(region);
  const isFixed = useIsFixed();
  if (box.width > 200 || box.height >= 72 || !props.isNamed)
    return <RowName {...props} row={{ ...row, isComplete: true }} />;
  const names = rowNames(row);
  const keys = names[0] ?? '';
  const id = t('Region {region}', { region });
  const label = series([keys, id, ...(remark ? [remark.words] : [])]);
  const hint = t('{keys}: open this Region', { keys });
  const words = (
    <>
      <strong className="ellipsis" data-tone={box.height < 30 ? remark?.tone : undefined}>
        {fitting(names, 14, box.width - (isFixed ? 0 : 24))}
      </strong>
      {box.height >= (remark ? 48 : 30) && id}
      {box.height >= 30 && remark && <RemarkWords remark={remark} />}
    </>
  );
  return (
    <div className="row-name" role="rowheader" style={styleOf(box)} aria-colindex={1} data-low>
      {isFixed ? (
        <p>{words}</p>
      ) : (
        <>
          <button
            type="button"
            tabIndex={-1}
            title={label}
            aria-label={label}
            aria-pressed={isSelected}
            data-region={region}
          >
            {words}
          </button>
          <button
            type="button"
            tabIndex={-1}
            title={hint}
            aria-label={hint}
            onClick={() => showRegion(region)}
          >
            <Icon name="right" />
          </button>
        </>
      )}
    </div>
  );
}, equalPlain);
