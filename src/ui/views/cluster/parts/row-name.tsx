// Renders an open row's label: its key range (a link to the Region), id, status, and the number of keys not shown.

import type { ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { OpenRow } from '../../../../projections/pictures/cluster/cards.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import { rowNames } from '../../../../projections/pictures/cluster/rows.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { showRegion } from '../../../actions/table/one-region-actions.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Box } from '../../../drawing/geometry.ts';
import { RegionName } from '../../../drawing/region-name.tsx';
import { setViewer, useViewer } from '../../../state/selection/viewer-store.ts';
import { styleOf } from './place.ts';
import { Meter, RemarkWords } from './remark.tsx';
import { useDetached } from '../../../state/selection/detached.ts';
import { useRoute } from '../../../navigation/navigate.ts';
import { isEmbedScreen } from '../../../navigation/opening-query.ts';
import { isOnBench } from '../../../navigation/route.ts';
import { useScreenKind } from '../../../components/use-size.ts';

export interface RowNameProps {
  readonly row: OpenRow;
  readonly remark: Remark | undefined;
  readonly box: Box;
  /** False when a single Region is shown, because the title above the picture then names it. */
  readonly isNamed: boolean;
}

function moreWords({ more: count, isComplete }: OpenRow): string | null {
  if (!isComplete) return t('some keys not kept');
  return count === 0 ? null : t('{count, plural, one {# more key} other {# more keys}}', { count });
}

type KeyCountProps = NonNullable<OpenRow['size']> & { isLow: boolean };

/** The meter extends past the limit, because a Region keeps growing until its leader checks its size. */
function KeyCount({ count, limit, isLow }: KeyCountProps): ReactNode {
  const scale = Math.max(limit * 1.5, count);
  const tone = count >= limit ? 'lock' : 'commit';
  return (
    <span className="row-size" data-tone={tone}>
      <strong>{t('{count, plural, one {# key} other {# keys}}', { count })}</strong>
      {!isLow && <Meter share={count / scale} usual={limit / scale} tone={tone} />}
      {!isLow && <span className="row-limit">{t('limit {limit}', { limit })}</span>}
    </span>
  );
}

/** Whether opening a Region is disabled, as it is in a detached picture or an embed, which have no way to go back. */
export const useIsFixed = (): boolean => useDetached() !== null || isEmbedScreen();

export const useIsRegionSelected = (region: RegionId): boolean =>
  useViewer(({ selection }) => selection?.type === 'region' && selection.region === region);

/** A link that opens the Region, where more keys fit. With a null `region`, it opens the Keys tab if tabs are shown. */
function MoreKeys({ words, region }: { words: string; region: RegionId | null }): ReactNode {
  const { phone } = useScreenKind();
  const hasTabs = useRoute(isOnBench) && !phone;
  if (useIsFixed() || (region === null && !hasTabs))
    return <span className="row-more ellipsis">{words}</span>;
  const open = (): void => (region === null ? setViewer({ view: 'map' }) : showRegion(region));
  return (
    <button type="button" className="row-more ellipsis" tabIndex={-1} onClick={open}>
      {words}
    </button>
  );
}

export function RowName({ row, remark: rawRemark, box, isNamed }: RowNameProps): ReactNode {
  const { region, size } = row;
  const remark = size && rawRemark?.kind === 'filling' ? undefined : rawRemark;
  const isSelected = useIsRegionSelected(region);
  const isFixed = useIsFixed();
  const isInline = box.width > 200;
  const names = rowNames(row);
  const name = fitting(names, 15, isInline ? 130 : box.width - 14);
  const more = moreWords(row);
  const hasRoomForMore = size ? box.height >= 170 : isInline || box.height >= 92 || !remark;
  const hint = t('{keys}: open this Region', { keys: names[0] ?? '' });
  const opener = (
    <button
      type="button"
      className="row-keys"
      tabIndex={-1}
      aria-label={hint}
      title={hint}
      onClick={() => showRegion(region)}
    >
      <span className="ellipsis">{name}</span>
      <Icon name="right" />
    </button>
  );
  const idButton = { tabIndex: -1, 'aria-pressed': isSelected, 'data-region': region };
  return (
    <div
      className="row-name"
      role="rowheader"
      style={styleOf(box)}
      aria-colindex={1}
      data-inline={isInline || undefined}
      data-thin={(!isInline && box.height < 60) || undefined}
    >
      {isNamed ? (
        <RegionName
          keys={isFixed ? name : opener}
          region={region}
          isStacked={!isInline}
          idButton={isFixed ? undefined : idButton}
        />
      ) : (
        <strong className={isInline ? 'unseen' : undefined}>{name}</strong>
      )}
      {remark && <RemarkWords remark={remark} />}
      {remark?.share !== undefined && !isInline && (
        <Meter share={remark.share} tone={remark.tone} />
      )}
      {size && (
        <KeyCount
          {...size}
          isLow={isInline ? remark !== undefined : box.height < (remark ? 132 : 114)}
        />
      )}
      {more !== null && hasRoomForMore && (
        <MoreKeys words={more} region={isNamed ? region : null} />
      )}
    </div>
  );
}
