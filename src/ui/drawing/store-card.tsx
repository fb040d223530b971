// The card of a store or of its replica, in every picture. A figure also uses it for a client or a member of PD.

import type { ComponentProps, ReactNode } from 'react';
import type { ReplicaStatus } from '../../projections/raft/replica-status.ts';

interface Props extends ComponentProps<'div'> {
  /** The color tells the role. A node without a role looks like a follower. */
  readonly look: ReplicaStatus;
  /** A card inside a store's column has no name, because the column has it. */
  readonly name?: string;
  /** These follow the name, as in “leader” or “down”. */
  readonly words?: ReactNode;
}

export function StoreCard({ look, name, words, className, children, ...rest }: Props): ReactNode {
  return (
    <div className={`store-card ${className ?? ''}`} data-mark={look} {...rest}>
      {name !== undefined && (
        <p className="store-card-head">
          <strong className="ellipsis">{name}</strong>
          {words && <span className="ellipsis">{words}</span>}
        </p>
      )}
      {children}
    </div>
  );
}
