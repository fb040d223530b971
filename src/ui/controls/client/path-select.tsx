// How a read is answered: as the cluster is set, from the lease, by a read index, or at a replica of one's choice.

import { storesOf } from '../../../projections/cluster/questions.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { Choice } from '../../kit/choice.tsx';
import { useModel } from '../../world/live.ts';

export const USUAL = ' ';

/** What stands at the end of a line that reads, in words and with its meaning. */
const WAYS = [
  [USUAL, 'default', 'as set by client.lease-reads'],
  [' --path lease', 'lease', 'the leader’s lease: no message'],
  [' --path read-index', 'read index', 'the leader asks a majority first'],
] as const;

interface PathSelectProps {
  readonly path: string;
  readonly onChoose: (path: string) => void;
}

export function PathSelect({ path, onChoose }: PathSelectProps) {
  const stores = useModel(storesOf).map((store) => {
    const option = ` --path replica --store ${store}`;
    return [option, `at ${nodeName(store)}`, 'it asks the leader for the commit index'] as const;
  });
  return (
    <Choice
      label="Read path"
      className="path-select"
      value={path}
      options={[...WAYS, ...stores]}
      onChoose={onChoose}
    />
  );
}
