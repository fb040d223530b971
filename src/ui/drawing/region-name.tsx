// Renders a Region's name: its key range, followed by its id.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import type { RegionId } from '../../tikv/ids.ts';

interface Props extends ComponentProps<'span'> {
  /** The key range in words, such as “from kim on”, or a button with that text. */
  readonly keys: ReactNode;
  readonly region: RegionId;
  readonly isStacked?: boolean;
  /** If these attributes are given, the id is rendered as a button. */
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
