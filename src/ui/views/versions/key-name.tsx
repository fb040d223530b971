// The name of a key, which selects it.

import type { Bytes } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { foundIn } from './versions-model.ts';

export function KeyName({ name, read }: { readonly name: Bytes; readonly read: number }) {
  const found = useModel((world) => foundIn(world, name, read), [name, read]);
  const isSelected = useViewer(
    ({ selection }) =>
      selection?.type === 'key' && selection.key === name && selection.space !== 'raw',
  );
  return (
    <button
      type="button"
      className="named-thing chronicle-key-name ellipsis"
      data-key={name}
      title={printable(name)}
      aria-label={t('{key}: {found}', { key: shown(name), found })}
      aria-pressed={isSelected}
      onClick={() => select({ type: 'key', key: name })}
    >
      {shown(name)}
    </button>
  );
}
