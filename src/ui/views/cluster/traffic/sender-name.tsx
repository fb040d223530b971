// The words on the clients' card. They stand for the client that sends the load, so a click selects it and a tool reaches it.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { useSelectedNode } from '../parts/stores.tsx';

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
