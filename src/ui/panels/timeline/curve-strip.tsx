// Renders the traffic charts below the picture, on screens that have no timeline.

import type { CSSProperties, ReactNode } from 'react';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { typeScale, useSize } from '../../components/use-size.ts';

// Untranslated: the string is the name of an export.
export const Curves = lazily(() => import('./curves-chart.tsx'), 'Curves');

interface Props {
  readonly phone: boolean;
  readonly scale?: number;
}

export function CurveStrip({ phone, scale = typeScale() }: Props): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div className="curve-strip" ref={ref} style={{ '--type': scale } as CSSProperties}>
      <Loading isSmall>
        {size !== null && size.width > 0 && (
          <Curves width={size.width / scale} height={size.height / scale} phone={phone} isStrip />
        )}
      </Loading>
    </div>
  );
}
