// Scissors over the ruler: between two keys a click asks PD to split the Region there. The card of a Region has the same
// without a pointer: in the middle.

import { useRef, useState, type PointerEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { useLive } from '../../state/cluster/live.ts';
import { act } from '../../actions/tools.ts';
import { cutAt, type CutAt } from './drag-to-pd.ts';
import type { WeaveLayout } from './weave-layout.ts';
import type { WeaveShape } from './weave-shape.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { Icon } from '../../components/icon.tsx';

export interface ScissorsProps {
  readonly shape: WeaveShape;
  readonly layout: WeaveLayout<RegionId>;
}

export function WeaveScissors({ shape, layout }: ScissorsProps) {
  const { session } = useLive();
  const strip = useRef<HTMLDivElement>(null);
  const [at, setAt] = useState<CutAt | null>(null);
  if (shape.keys.length < 2 || layout.level > 1) return null;
  const { cloth, rulerY } = layout;
  const move = (event: PointerEvent) => {
    const box = strip.current?.getBoundingClientRect();
    if (box === undefined) return;
    setAt(
      cutAt(layout, shape.keys, cloth.x + ((event.clientX - box.left) / box.width) * cloth.width),
    );
  };
  return (
    <>
      <div
        ref={strip}
        className="weave-strip"
        data-cutting={at !== null}
        title={at === null ? undefined : t('Split before {key}', { key: at.mark.key })}
        style={placeOf({ x: cloth.x, y: rulerY - 8, width: cloth.width, height: 18 })}
        onPointerMove={move}
        onPointerLeave={() => setAt(null)}
        onClick={() => {
          if (at === null) return;
          const { bytes, space } = at.mark;
          const keys = [bytes];
          const wish = {
            type: 'split-region',
            region: null,
            policy: 'usekey',
            keys,
            space,
          } as const;
          void act(session, { type: 'pd', request: wish });
          setAt(null);
        }}
      />
      {at !== null && (
        <div className="weave-cut-here" style={{ left: px(at.x - 8), top: px(rulerY - 4) }}>
          <Icon name="cut" />
          <span>{t('before {key}', { key: at.mark.key })}</span>
        </div>
      )}
    </>
  );
}
