// The label on the clients' card. It represents the client that sends the load, so clicks and tools apply to that client.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { useSelectedNode } from '../parts/store-frames.tsx';

interface Props {
  readonly client: NodeId;
  readonly children: ReactNode;
}

export function SenderName({ client, children }: Props): ReactNode {
  return (
    <button
      type="button"
      className="traffic-sender"
      title={t('Client {name}', { name: client })}
      aria-pressed={useSelectedNode() === client}
      data-node={client}
    >
      {children}
    </button>
  );
}
