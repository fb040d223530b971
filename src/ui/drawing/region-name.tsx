// A Region's name, in every picture: first its keys, and then its id.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import type { RegionId } from '../../tikv/ids.ts';

interface Props extends ComponentProps<'span'> {
  /** One of the `rowNames` of its bounds, such as “from kim on”, or a button with that name. */
  readonly keys: ReactNode;
  readonly region: RegionId;
  readonly isStacked?: boolean;
  /** With these attributes, the id is a button. */
  readonly idButton?: ComponentProps<'button'> | undefined;
}

export function RegionName(props: Props): ReactNode {
  const { keys, region, isStacked, idButton, children, ...rest } = props;
  const id = t('Region {region}', { region });
  return (
    <span className="region-name" data-stacked={isStacked || undefined} {...rest}>
      <strong className={typeof keys === 'string' ? 'ellipsis' : undefined}>{keys}</strong>
      {idButton ? (
        <button type="button" {...idButton}>
          {id}
        </button>
      ) : (
        <span>{id}</span>
      )}
      {children}
    </span>
  );
}
