// Renders the card of a store or one of its replicas. Figures also use it for clients and PD members.

import type { ComponentProps, ReactNode } from 'react';
import type { ReplicaStatus } from '../../projections/topics/raft/replica-status.ts';
import type { NodeStatus } from '../../projections/state/cluster.ts';

/** `handover` shows the leader's dark color moving to another store. */
export type StoreCardStyle = ReplicaStatus | NodeStatus | 'handover';

interface Props extends ComponentProps<'div'> {
  /** The color indicates the role. A node without a role looks like a follower. */
  readonly look: StoreCardStyle;
  /** Whether the card is a whole node in the cluster picture, such as the column behind a store's replicas. */
  readonly isNode?: boolean;
  /** The store's name. It is omitted for a replica's card inside a column that already shows it. */
  readonly name?: string;
  /** Text after the name, such as “leader” or “down”. */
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
