// One key of Versions: a bar for each version, from its commit to the next one, its locks and conflicts, and what the read finds.

import { memo, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { useModel } from '../../state/cluster/live.ts';
import type { Range } from '../../state/selection/versions-store.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { Plate, VersionBar, versionState } from '../keys/time-axis.tsx';
import { clampedX } from '../keys/time-scale.ts';
import type { Axis } from './versions-layout.ts';
import { rowModel } from './versions-model.ts';
import type { ConflictMark } from './worth-a-look.ts';

interface RowProps {
  readonly name: Bytes;
  readonly top: number;
  readonly axis: Axis;
  /** The place of the timestamp that is read at. */
  readonly read: number;
  /** These are the conflicts of all keys. */
  readonly conflicts: readonly ConflictMark[];
}

const TONES = { value: 'commit', ask: 'lock', nothing: 'cloth', forgotten: 'cloth' } as const;

export const VersionsRow = memo(function VersionsRow(props: RowProps): ReactNode {
  const { name, top, axis, read } = props;
  const { range } = axis;
  const {
    bars,
    locked,
    lock,
    picked,
    plate: found,
  } = useModel((world) => rowModel(world, name, range, read), [name, range.from, range.to, read]);
  const selection = useViewer((state) => state.selection);
  const plate = { at: read, word: found.word };
  const conflicts = props.conflicts.filter(
    ({ key, from, to }) => key === name && to > range.from && from <= range.to,
  );
  const covers = [...conflicts, ...(lock ? [{ from: lock.from, to: Infinity }] : [])];
  const across = ({ from, to }: Range) => ({
    left: clampedX(axis, from),
    width: Math.max(0, clampedX(axis, to) - clampedX(axis, from) - 3),
  });
  const ofTxn = (startTs: number) => ({
    'data-txn': startTs,
    'aria-pressed': selection?.type === 'transaction' && selection.startTs === startTs,
    onClick: () => select({ type: 'transaction', startTs }),
  });
  return (
    <li className="chronicle-row" style={{ top, height: axis.bar }} data-versions={name}>
      <KeyTile
        isButton
        className="chronicle-key"
        name={shown(name)}
        data-key={name}
        title={printable(name)}
        aria-label={t('{key}: {found}', { key: shown(name), found: found.says })}
        aria-pressed={
          selection?.type === 'key' && selection.key === name && selection.space !== 'raw'
        }
        style={{ fontSize: shown(name).length > 6 ? 14 : axis.type }}
        onClick={() => select({ type: 'key', key: name })}
      />
      <div aria-hidden="true">
        {bars.map((bar) => (
          <VersionBar
            key={bar.commitTs}
            axis={axis}
            span={bar}
            name={shown(name) + bar.suffix}
            value={bar.value}
            state={versionState(bar, bar.commitTs === picked)}
            plate={plate}
            until={Math.min(...covers.filter(({ to }) => to > bar.from).map(({ from }) => from))}
            title={bar.says}
            {...ofTxn(bar.startTs)}
          />
        ))}
        {locked.map((span) => (
          <i key={span.to} className="chronicle-locked" style={across(span)} />
        ))}
        {lock !== null && axis.x(lock.from) < axis.right && (
          <VersionBar
            axis={axis}
            span={{ from: lock.from, to: null }}
            value={t('locked by {by}', { by: lock.by })}
            lock={{}}
            plate={plate}
            title={t('locked by {by}', { by: lock.by })}
            {...ofTxn(lock.startTs)}
          />
        )}
        {conflicts.map((mark, i) => (
          <p
            key={mark.startTs}
            className="chronicle-conflict"
            title={t('{name} failed: this key changed after it began', { name: mark.name })}
            style={across(mark)}
            {...ofTxn(mark.startTs)}
          >
            {i === conflicts.length - 1 && <small>{t('write conflict')}</small>}
            <b className="ellipsis">{mark.name}</b>✕
          </p>
        ))}
        <Plate axis={axis} plate={plate} tone={TONES[found.kind]} title={found.says} />
      </div>
    </li>
  );
});
