// Draws the zones' frames and the links between them. A zone's name and a link's delay each open a menu.

import { createContext, Fragment, useContext, type HTMLAttributes, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { zonePair, eachWay } from '../../../../projections/topics/cluster/zone-words.ts';
import type { ZoneLink } from '../../../../projections/pictures/cluster/columns.ts';
import { duration } from '../../../../projections/state/format.ts';
import { toggleHandle } from '../../../actions/lesson/scene-moves.ts';
import { grown } from '../../../drawing/geometry.ts';
import { useRoute } from '../../../navigation/navigate.ts';
import { isOnBench } from '../../../navigation/route.ts';
import { tryShown, useScene } from '../../../state/lesson/scene-store.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { boundingBox } from '../layout/glide.ts';
import { boxIn, idOf, LABEL_HEIGHT } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { BRIDGE, GAP } from '../layout/zones-layout.ts';
import type * as Menus from './zone-menu.tsx';
import { styleOf } from './place.ts';

/** Provides the zone menu component. Null until the picture's tools have loaded. */
export const ZoneTools = createContext<typeof Menus | null>(null);

/** The padding between a frame and its contents. */
const PADDING = 4;

export function Zones(drawn: DrawnCluster): ReactNode {
  const { groups, zoneLinks = [], hasDelaysOnArcs } = drawn.overview;
  const { plan, boxes } = drawn.layout;
  const stores = boundingBox(plan.stores.map((store) => boxIn(boxes, store)));
  return groups.map(({ zone, captions, stores: [first] }, i) => {
    const caption = boxIn(boxes, idOf.zone(i));
    const frame = { ...caption, height: stores.y + stores.height - caption.y };
    const links = hasDelaysOnArcs ? [] : zoneLinks.filter(({ from }) => from === i);
    return (
      <Fragment key={`${zone} ${first}`}>
        <div className="zone-frame" style={styleOf(grown(frame, PADDING))} />
        <Label
          a={zone}
          b={zone}
          className="zone-name ellipsis"
          style={styleOf(caption)}
          title={captions[0]}
        >
          <span>{fitting(captions, 14, caption.width - 16)}</span>
        </Label>
        {links.map((link) => (
          <ZoneConnector key={link.to} {...drawn} {...link} top={stores.y} />
        ))}
      </Fragment>
    );
  });
}

/** Between adjacent zones, the delay is shown beside the store headers, where there are no row names. */
function ZoneConnector(props: DrawnCluster & ZoneLink & { readonly top: number }): ReactNode {
  const { overview, layout, from, to, delay, isCut, top } = props;
  const left = boxIn(layout.boxes, idOf.zone(from));
  const right = boxIn(layout.boxes, idOf.zone(to));
  const x = left.x + left.width;
  const gap = Math.round(right.x - x);
  const shape = to > from + 1 ? 'bridge' : gap < GAP.wide ? 'upright' : 'level';
  const box =
    shape === 'bridge'
      ? { x: x - BRIDGE, y: left.y - BRIDGE, width: gap + 2 * BRIDGE, height: BRIDGE - PADDING }
      : {
          x: x + PADDING,
          y: top - LABEL_HEIGHT,
          width: gap - 2 * PADDING,
          height: LABEL_HEIGHT + layout.plan.storeHead - PADDING,
        };
  const a = overview.groups[from]?.zone;
  const b = overview.groups[to]?.zone;
  const words = isCut ? t('cut') : shape === 'upright' ? duration(delay) : eachWay(delay);
  const title =
    a && b !== undefined
      ? t('Links {zones}: {words}', { zones: zonePair(a, b), words })
      : undefined;
  return (
    <Label
      a={a}
      b={b}
      isCut={isCut}
      className="zone-delay"
      style={styleOf(box)}
      title={title}
      data-way-shape={shape}
      data-cut={isCut || undefined}
    >
      <span>{words}</span>
    </Label>
  );
}

interface LabelProps extends HTMLAttributes<HTMLElement> {
  readonly a: string | null | undefined;
  readonly b: string | null | undefined;
  readonly isCut?: boolean;
}

/** A zone's name or a link's delay. In a lesson it is clickable only if the step or challenge allows cutting the link. */
function Label({ a, b, isCut = false, ...attributes }: LabelProps): ReactNode {
  const tools = useContext(ZoneTools);
  const isDetached = useDetached() !== null;
  const hasTools = useRoute(isOnBench);
  const mayCut = useScene(({ scene }) => a !== b && scene?.challenge?.allow.includes('partition'));
  const refs = [`zones:${a}-${b}`, `zones:${b}-${a}`];
  const handle = useScene(tryShown)?.handles.find(({ on }) => refs.includes(on ?? ''));
  const button = { ...attributes, 'aria-label': attributes.title };
  if (handle !== undefined && !hasTools)
    return <button type="button" {...button} onClick={() => toggleHandle(handle, !isCut)} />;
  if (!a || b === undefined || !tools || isDetached || !(hasTools || mayCut))
    return <p {...attributes} />;
  const opener = <button type="button" {...button} />;
  return <tools.ZoneMenu opener={opener} a={a} b={b} onlyCuts={!hasTools} />;
}
