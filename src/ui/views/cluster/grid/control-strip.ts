// Lays out a strip that has the Requests control. The control's place depends only on the picture's size and on what it
// steers, so it holds still while the cards around it change.

import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { pdBoxes } from '../layout/actors-layout.ts';
import { clamp, idOf, type ActorsPlan } from '../layout/layout.ts';
import { fitsInOneLine, GAP, membersWidth, planStrip, STRIP } from './strip-layout.ts';

/** The control's width. As a button, it opens in a sheet. */
export const CONTROL = { button: 84, requests: 440, traffic: 560 };
const PD = { least: 170, most: 300 };
/** With less room than this beside the control, the clients go below it. */
const LEAST_SLOT = 160;
/** The width that the clients keep before PD gets more than its least. */
const CLIENTS_ROOM = 480;

/** The row height that must remain for a second line: if the control needs it, and if a request's steps only wish for it. */
const ROW_BELOW = { needed: 56, wished: 112 };

export interface ControlSpace {
  /** The strip's first line. */
  readonly area: Box;
  /** Where a second line begins, which leaves the corner to the picture's title. */
  readonly indent: number;
  /** The height that the rows would have below a second line. */
  readonly spareHeight: number;
  readonly control: 'requests' | 'traffic';
}

export function planControlStrip(overview: Overview, space: ControlSpace): ActorsPlan {
  const { area, control } = space;
  const { clients, pd } = overview;
  const spare = area.width - CONTROL[control] - GAP;
  const row = space.spareHeight / overview.heads.length;
  if (spare < PD.least + (row >= ROW_BELOW.needed ? 0 : LEAST_SLOT + GAP))
    return besideButton(overview, area);
  const pdWidth = Math.max(membersWidth(pd), clamp(PD.least, spare - CLIENTS_ROOM, PD.most));
  const right = area.x + area.width;
  const pdHeight = pd?.members.length ? STRIP.twoLines : area.height;
  const pdBox = { ...area, x: right - pdWidth, width: pdWidth, height: pdHeight };
  const box = { ...area, x: pdBox.x - GAP - CONTROL[control], width: CONTROL[control] };
  const slot = { ...area, width: box.x - GAP - area.x };
  const hasSlot = slot.width >= LEAST_SLOT;
  const plan = (some: Overview['clients'], within: Box): ActorsPlan =>
    planStrip({ ...overview, clients: some, pd: null }, within, {
      hasPrompt: working.length === 0,
      trafficSender: (within === slot) === hasSlot ? overview.traffic?.sender?.client : undefined,
    });
  const fits = (some: Overview['clients']): boolean =>
    hasSlot && plan(some, slot).bottom <= area.y + area.height;
  // A request's steps get a line of their own if the rows can spare it. Clients that do not fit always do.
  const working = clients.filter(({ steps }) => steps.length > 0);
  const resting = clients.filter(({ steps }) => steps.length === 0);
  const staysUp =
    fits(clients) && (row < ROW_BELOW.wished || fitsInOneLine({ clients: working }, slot.width));
  const [above, below] = staysUp
    ? [clients, []]
    : fits(resting)
      ? [resting, working]
      : [[], clients];
  const y = area.y + pdHeight + GAP;
  const second = plan(below, {
    x: space.indent,
    y,
    width: right - space.indent,
    height: STRIP.oneLine,
  });
  return {
    boxes: [
      ...plan(above, slot).boxes,
      [idOf.control, box],
      ...(pd === null ? [] : pdBoxes(pd, pdBox)),
      ...second.boxes,
    ],
    bottom: second.boxes.length > 0 ? second.bottom : y - GAP,
  };
}

/** The usual strip, with the control as a button at its end. */
function besideButton(overview: Overview, area: Box): ActorsPlan {
  const width = area.width - CONTROL.button - GAP;
  const { boxes, bottom } = planStrip(
    overview,
    { ...area, width },
    { hasPrompt: true, isTouched: true, trafficSender: overview.traffic?.sender?.client },
  );
  const button = { ...area, x: area.x + width + GAP, width: CONTROL.button };
  return {
    boxes: [...boxes, [idOf.control, button]],
    bottom: Math.max(bottom, area.y + area.height),
  };
}
