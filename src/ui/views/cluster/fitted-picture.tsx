// The cluster picture without a title. It fills its container.

import type { ReactNode } from 'react';
import { typeScale, useSize } from '../../components/use-size.ts';
import { ClusterPicture } from './cluster-picture.tsx';
import type { PictureOptions } from './parts/picture-options.ts';
import { useDetached } from '../../state/selection/detached.ts';

export interface FittedOptions extends PictureOptions {
  /** A container that sets its own `--type` passes that value here. */
  readonly scale?: number;
}

export function FittedPicture({ scale = typeScale(), ...options }: FittedOptions): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  // Use the `stage` class only for the live cluster, because a lesson's highlights apply to every element that has it.
  const isLive = useDetached() === null;
  return (
    <div className={isLive ? 'stage' : 'detached-stage'} ref={ref}>
      {size !== null && (
        <ClusterPicture {...options} width={size.width / scale} height={size.height / scale} />
      )}
    </div>
  );
}
