// Renders the stage (the main picture area): the chosen view, with its title and controls above it or in its corner.

import { memo, useState, type ReactNode } from 'react';
import { typeScale, useSize } from '../components/use-size.ts';
import { SceneMarks } from './highlights/scene-marks.tsx';
import { useToolTargets } from './controls/use-touch.ts';
import { useView } from '../state/view/use-view.ts';
import { PictureHeadSlot } from '../drawing/picture-head.tsx';
import { ClusterView } from './cluster/cluster-view.tsx';
import { View } from './view-components.tsx';

interface StageProps {
  readonly phone: boolean;
  /** Shown after the title and the view's own controls. */
  readonly tools?: ReactNode;
}

export const Stage = memo(function Stage({ phone, tools }: StageProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const [head, setHead] = useState<HTMLElement | null>(null);
  const view = useView();
  const scale = typeScale();
  const targets = useToolTargets();
  return (
    <PictureHeadSlot value={head}>
      <div className="stage-head">
        <div className="picture-head" ref={setHead} />
        {tools}
      </div>
      <div className="stage" ref={ref} data-view={view} data-tool-on={targets}>
        <SceneMarks />
        {size !== null && (
          <View
            Cluster={ClusterView}
            name={view}
            width={size.width / scale}
            height={size.height / scale}
            scale={scale}
            phone={phone}
          />
        )}
      </div>
    </PictureHeadSlot>
  );
});
