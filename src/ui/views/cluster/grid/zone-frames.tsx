// Draws a frame around each zone's rows. Its caption has the zone's name and its delays to the zones above, and each opens
// a menu.

import { Fragment, type HTMLAttributes, type ReactNode } from 'react';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type {
  StoreGroup,
  ZoneLink,
} from '../../../../projections/pictures/cluster/store-groups.ts';
import { duration, nodeName, nodeNames, series } from '../../../../projections/state/format.ts';
import { zonePair, eachWay } from '../../../../projections/topics/cluster/zone-words.ts';
import { toggleHandle } from '../../../actions/lesson/scene-moves.ts';
import { boundingBox, grown } from '../../../drawing/geometry.ts';
import { useRoute } from '../../../navigation/navigate.ts';
import { isOnBench } from '../../../navigation/route.ts';
import { tryShown, useScene } from '../../../state/lesson/scene-store.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { boxIn, idOf } from '../layout/layout.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';
import { styleOf } from '../parts/place.ts';

/** The padding between a frame and its contents. */
const PADDING = 4;

export function Zones({ overview, layout: { boxes }, ZoneMenu }: ShapeProps): ReactNode {
  const { groups, zoneLinks = [], hasDelaysInCaptions } = overview;
  return groups.map(({ zone, captions, stores, actors = [] }, i) => {
    const caption = boxIn(boxes, idOf.group(i));
    const frame = boundingBox([caption, ...stores.map((store) => boxIn(boxes, store))]);
    const links = hasDelaysInCaptions ? [] : zoneLinks.filter(({ to }) => to === i);
    const room = caption.width / (links.length + 1) - 16;
    // The clients and PD are drawn in the strip above, so the caption says which of them are here.
    const company = t('with {nodes}', { nodes: series(actors.map(nodeName)) });
    const wordings = [
      ...(actors.length > 0 ? captions.map((it) => `${it} · ${company}`) : []),
      ...captions,
    ];
    return (
      <Fragment key={i}>
        <div className="group-frame" style={styleOf(grown(frame, PADDING))} />
        <div className="group-caption" style={styleOf(caption)}>
          <Label a={zone} b={zone} ZoneMenu={ZoneMenu} className="zone-name" title={captions[0]}>
            {fitting(wordings, 14, room)}
          </Label>
          {links.map((link) => (
            <Delay key={link.from} {...link} groups={groups} room={room} ZoneMenu={ZoneMenu} />
          ))}
        </div>
      </Fragment>
    );
  });
}

interface DelayProps extends ZoneLink, Pick<ShapeProps, 'ZoneMenu'> {
  readonly groups: readonly StoreGroup[];
  readonly room: number;
}

function Delay({ groups, from, to, delay, isCut, room, ZoneMenu }: DelayProps): ReactNode {
  const a = groups[from]?.zone;
  const b = groups[to]?.zone;
  const zone = a || nodeNames(groups[from]?.stores ?? []);
  const amounts = isCut ? [t('cut')] : [eachWay(delay), duration(delay)];
  const wordings = amounts.map((words) => t('to {zone}: {words}', { zone, words }));
  const title =
    a && b !== undefined
      ? t('Links {zones}: {words}', { zones: zonePair(a, b), words: amounts[0] ?? '' })
      : undefined;
  return (
    <Label
      a={a}
      b={b}
      isCut={isCut}
      ZoneMenu={ZoneMenu}
      className="zone-delay"
      title={title}
      data-cut={isCut || undefined}
    >
      {fitting([...wordings, ...amounts.slice(-1)], 14, room)}
    </Label>
  );
}

interface LabelProps extends HTMLAttributes<HTMLElement>, Pick<ShapeProps, 'ZoneMenu'> {
  readonly a: string | null | undefined;
  readonly b: string | null | undefined;
  readonly isCut?: boolean;
}

/** A zone's name or a link's delay. In a lesson it is clickable only if the step or challenge allows a fault there. */
function Label({ a, b, isCut = false, ZoneMenu, ...attributes }: LabelProps): ReactNode {
  const isDetached = useDetached() !== null;
  const hasTools = useRoute(isOnBench);
  const verbs = a === b ? ['kill', 'restart', 'pause', 'isolate', 'cut'] : ['partition'];
  const mayBreak = useScene(({ scene }) =>
    scene?.challenge?.allow.some((it) => verbs.includes(it)),
  );
  const refs = [`zones:${a}-${b}`, `zones:${b}-${a}`];
  const handle = useScene(tryShown)?.handles.find(({ on }) => refs.includes(on ?? ''));
  const button = { ...attributes, 'aria-label': attributes.title };
  if (handle !== undefined && !hasTools)
    return <button type="button" {...button} onClick={() => toggleHandle(handle, !isCut)} />;
  if (!a || b === undefined || !ZoneMenu || isDetached || !(hasTools || mayBreak))
    return <p {...attributes} />;
  const opener = <button type="button" {...button} />;
  return <ZoneMenu opener={opener} a={a} b={b} onlyFaults={!hasTools} />;
}
