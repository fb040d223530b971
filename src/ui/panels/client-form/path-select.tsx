// Renders the choice of read path: the cluster's default, a lease read, a read index, or a chosen replica.

import { t } from '../../../language/translate.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { Choice } from '../../components/choice.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { NEAREST } from './request-line.ts';

export const DEFAULT_PATH = ' ';

// Untranslated: this is part of a console line.
const pathOption = (path: string): string => ` --path ${path}`;

/** The stores that a read can be sent to first, as options for a `Choice`. */
export const useStores = (): (readonly [string, string, string])[] => [
  [NEAREST, t('at the nearest replica'), ''],
  ...useModel(storesOf).map(
    (store) => [store, t('at {store}', { store: nodeName(store) }), ''] as const,
  ),
];

interface PathSelectProps {
  readonly path: string;
  readonly onChoose: (path: string) => void;
}

export function PathSelect({ path, onChoose }: PathSelectProps) {
  const stores = useStores().map(([store, words]) => {
    // Untranslated: this is part of a console line.
    const option = pathOption(`replica --store ${store}`);
    return [option, words, t('it asks the leader for the commit index')] as const;
  });
  return (
    <Choice
      label={t('Read path')}
      className="path-select"
      value={path}
      options={[
        [DEFAULT_PATH, t('default path'), t('as set by client.lease-reads')],
        [pathOption('lease'), t('lease'), t('the leader’s lease: no message')],
        [pathOption('read-index'), t('read index'), t('the leader asks a majority first')],
        ...stores,
      ]}
      onChoose={onChoose}
    />
  );
}
