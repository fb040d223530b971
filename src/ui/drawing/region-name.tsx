// A Region's name, in every picture: first its keys, and then its id.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import type { RegionId } from '../../tikv/ids.ts';

interface Props extends ComponentProps<'span'> {
  /** One of the `rowNames` of its bounds, such as “from kim on”. */
  readonly keys: string;
  readonly region: RegionId;
  readonly isStacked?: boolean;
}

export const RegionName = ({ keys, region, isStacked, children, ...rest }: Props): ReactNode => (
  <span className="region-name" data-stacked={isStacked || undefined} {...rest}>
    <strong className="ellipsis">{keys}</strong>
    <span>{t('Region {region}', { region })}</span>
    {children}
  </span>
);
