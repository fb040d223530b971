// The picture of the cluster on the wall, as large as it can be while nothing has to be scrolled.

import { useMemo, type CSSProperties, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { overviewOf } from '../../../projections/picture/overview.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { useSize } from '../../components/use-size.ts';
import { useModel } from '../../state/cluster/live.ts';
import { useManyRegions, useRegionShown, useView } from '../../state/view/use-view.ts';
import { ClusterPicture } from '../../views/cluster/cluster-picture.tsx';
import type { PictureOptions } from '../../views/cluster/picture-options.ts';
import { useLessonOptions } from '../../views/cluster/use-lesson-options.ts';
import { wallScale } from './wall-scale.ts';

interface Props {
  readonly unit: number;
  readonly accounts: readonly Bytes[];
}

export function WallPicture({ unit, accounts }: Props): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const hasMany = useManyRegions();
  const isWhole = useView() === 'weave' || hasMany;
  const shown = useRegionShown();
  const keys = useMemo(() => accounts.map((key) => boundOf('txn', key)), [accounts]);
  const options: PictureOptions = {
    region: isWhole ? null : shown,
    cast: hasMany && keys.length === 0 ? 'all' : 'clients',
    keys,
    ...useLessonOptions(),
    hasSentence: false,
  };
  const { region, cast } = options;
  const scale = useModel(
    (world, now) => (size ? wallScale(overviewOf(world, now, region, cast), size, unit) : unit),
    [region, cast, size, unit],
  );
  return (
    <div className="present-picture" ref={ref} style={{ '--type': scale } as CSSProperties}>
      {size !== null && (
        <ClusterPicture {...options} width={size.width / scale} height={size.height / scale} />
      )}
    </div>
  );
}
