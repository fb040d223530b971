// Lays out a strip that has the Requests control. The control's place depends only on the picture's size and on what it
// steers, so it holds still while the cards around it change.

import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { pdBoxes } from '../layout/actors-layout.ts';
import { clamp, idOf, type ActorsPlan } from '../layout/layout.ts';
import {
  fitsInOneLine,
  GAP,
  membersWidth,
  planStrip,
  STRIP,
  type StripOptions,
} from './strip-layout.ts';

/** The control's width. As a button, it opens in a sheet. */
export const CONTROL = { button: 84, requests: 440, traffic: 560 };
const PD = { least: 170, most: 300 };
/** With less room than this beside the control, the clients go below it. */
const LEAST_SLOT = 160;
/** A narrower picture is a phone's, which has no height for a second line. */
const LEAST_OWN_LINE = 560;
/** The width that the clients keep before PD gets more than its least. */
const CLIENTS_ROOM = 480;

/** The row height that must remain for a second line: if the control needs it, and if only a request's steps would gain from it. */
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
  if (area.width >= CONTROL[control] + PD.least + LEAST_SLOT + 2 * GAP)
    return betweenClientsAndPd(overview, space);
  const hasOwnLine =
    area.width >= Math.max(CONTROL[control], LEAST_OWN_LINE) &&
    rowBelowTwoLines(overview, space) >= ROW_BELOW.needed;
  return hasOwnLine ? aboveStrip(overview, space) : besideStrip(overview, area);
}

const rowBelowTwoLines = ({ heads }: Overview, { spareHeight }: ControlSpace): number =>
  spareHeight / heads.length;

const lineBelow = ({ area, indent }: ControlSpace, height: number): Box => ({
  x: indent,
  y: area.y + height + GAP,
  width: area.x + area.width - indent,
  height: STRIP.oneLine,
});

const optionsFor = ({ traffic }: Overview): StripOptions => ({
  hasPrompt: traffic === undefined,
  trafficSender: traffic?.sender?.client,
});

function betweenClientsAndPd(overview: Overview, space: ControlSpace): ActorsPlan {
  const { area, control } = space;
  const { clients, pd } = overview;
  const spare = area.width - CONTROL[control] - CLIENTS_ROOM;
  const pdWidth = Math.max(membersWidth(pd), clamp(PD.least, spare, PD.most));
  const pdHeight = pd?.members.length ? STRIP.twoLines : area.height;
  const pdBox = { ...area, x: area.x + area.width - pdWidth, width: pdWidth, height: pdHeight };
  const box = { ...area, x: pdBox.x - GAP - CONTROL[control], width: CONTROL[control] };
  const slot = { ...area, width: box.x - GAP - area.x };
  const inSlot = (some: Overview['clients']): ActorsPlan =>
    planStrip({ ...overview, clients: some, pd: null }, slot, optionsFor(overview));
  const fits = (some: Overview['clients']): boolean => inSlot(some).bottom <= area.y + area.height;
  // The steps of requests get a line of their own if the rows can spare it. Clients that do not fit always do.
  const working = clients.filter(({ steps }) => steps.length > 0);
  const resting = clients.filter(({ steps }) => steps.length === 0);
  const wantsLine =
    rowBelowTwoLines(overview, space) >= ROW_BELOW.wished &&
    !fitsInOneLine({ clients: working }, slot.width);
  const above = [...(wantsLine ? [] : [clients]), resting].find(fits) ?? [];
  const below = clients.filter((client) => !above.includes(client));
  const second = planStrip({ ...overview, clients: below, pd: null }, lineBelow(space, pdHeight));
  return {
    boxes: [
      ...inSlot(above).boxes,
      [idOf.control, box],
      ...(pd === null ? [] : pdBoxes(pd, pdBox)),
      ...second.boxes,
    ],
    bottom: below.length > 0 ? second.bottom : area.y + pdHeight,
  };
}

function aboveStrip(overview: Overview, space: ControlSpace): ActorsPlan {
  const { area } = space;
  const { boxes, bottom } = planStrip(
    overview,
    lineBelow(space, area.height),
    optionsFor(overview),
  );
  return { boxes: [...boxes, [idOf.control, area]], bottom };
}

/** The control is only a button at the end of the usual strip. */
function besideStrip(overview: Overview, area: Box): ActorsPlan {
  const width = area.width - CONTROL.button - GAP;
  const options = { ...optionsFor(overview), isTouched: true };
  const { boxes, bottom } = planStrip(overview, { ...area, width }, options);
  const button = { ...area, x: area.x + width + GAP, width: CONTROL.button };
  return {
    boxes: [...boxes, [idOf.control, button]],
    bottom: Math.max(bottom, area.y + area.height),
  };
}
