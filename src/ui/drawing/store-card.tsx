// The card of a store or of its replica, in every picture. A figure also uses it for a client or a member of PD.

import type { ComponentProps, ReactNode } from 'react';
import type { ReplicaStatus } from '../../projections/topics/raft/replica-status.ts';
import type { NodeStatus } from '../../projections/state/cluster.ts';

/** A `handover` is the leader's dark on its way to another store. */
export type CardLook = ReplicaStatus | NodeStatus | 'handover';

interface Props extends ComponentProps<'div'> {
  /** The color tells the role. A node without a role looks like a follower. */
  readonly look: CardLook;
  /** It is a whole node in the cluster's picture, such as the column that a store's replicas lie on. */
  readonly isNode?: boolean;
  /** A card inside a store's column has no name, because the column has it. */
  readonly name?: string;
  /** These follow the name, as in “leader” or “down”. */
  readonly words?: ReactNode;
}

export function StoreCard(props: Props): ReactNode {
  const { look, isNode, name, words, className, children, ...rest } = props;
  return (
    <div
      className={`store-card ${className ?? ''}`}
      data-mark={look}
      data-whole={isNode || undefined}
      {...rest}
    >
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
