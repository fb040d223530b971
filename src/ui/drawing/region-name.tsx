// Renders a Region's name: its key range, followed by its id.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import type { RegionId } from '../../tikv/ids.ts';

interface Props extends ComponentProps<'span'> {
  /** The key range in words, such as “from kim on”. */
  readonly keys: ReactNode;
  readonly region: RegionId;
  readonly isStacked?: boolean;
}

export function RegionName(props: Props): ReactNode {
  const { keys, region, isStacked, children, ...rest } = props;
  return (
    <span className="region-name" data-stacked={isStacked || undefined} {...rest}>
      <strong className={typeof keys === 'string' ? 'ellipsis' : undefined}>{keys}</strong>
      <span>{t('Region {region}', { region })}</span>
      {children}
    </span>
  );
}
