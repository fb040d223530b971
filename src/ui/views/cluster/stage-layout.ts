// How a lesson about Raft shares the stage: cards above and logs below, or cards at the left and logs at the right, with the
// commit rule under them.

import type { Box } from '../../drawing/geometry.ts';

export interface StageInput {
  readonly width: number;
  readonly height: number;
  readonly stores: number;
  readonly hasLogs: boolean;
}

export interface StageParts {
  readonly ring: Box;
  readonly logs: Box | null;
  readonly logsBelow: boolean;
  /** The commit rule stands under the logs, where they are beside the cards. */
  readonly rule: Box | null;
}

const TOP = 8;
const PAD = 24;
/** Names, entries and marks of three rows. */
const LOGS_BELOW = 196;
/** The commit rule needs this much for a heading, two lines and a row of boxes. It gets all the room that is left. */
const RULE = 190;
/** Logs that would have less room than this are left out, and so are those that would leave the cards less. */
const LOGS_LEAST = 60;
const RING_LEAST = 190;
/** Five of the smallest cards need this width, and the logs give way to them. */
const RING_NARROWEST = 320;
const LOGS_NARROWEST = 240;

export function arrangeStage({ width, height, stores, hasLogs }: StageInput): StageParts {
  const whole = { x: 0, y: 0, width, height: Math.max(0, height) };
  if (!hasLogs) return alone(whole);
  const below = stores <= 3 && (height >= 430 || width < 760);
  return below ? stacked(whole, stores) : sideBySide(whole, stores);
}

const alone = (ring: Box): StageParts => ({ ring, logs: null, logsBelow: false, rule: null });

function stacked(whole: Box, stores: number): StageParts {
  const tight = whole.height < 540;
  const height = tight ? 46 + stores * 42 : LOGS_BELOW - (3 - stores) * 47;
  const ring = { ...whole, height: whole.height - height };
  if (ring.height < RING_LEAST) return alone(whole);
  const logs = { x: PAD, y: ring.height, width: Math.max(0, whole.width - 2 * PAD), height };
  return { ring, logs, logsBelow: true, rule: null };
}

function sideBySide(whole: Box, stores: number): StageParts {
  const wanted = Math.min(520, Math.max(360, Math.round(whole.width * 0.445)));
  const width = Math.max(LOGS_NARROWEST, Math.min(wanted, whole.width - RING_NARROWEST - PAD - 8));
  const x = whole.width - width - PAD;
  const room = whole.height - TOP;
  const hasRule = room - (48 + stores * 46) >= RULE + 8;
  const height = Math.min(48 + stores * 66, room - (hasRule ? RULE + 8 : 0));
  if (height < LOGS_LEAST) return alone(whole);
  const y = TOP + height + 8;
  return {
    ring: { ...whole, width: x - 8 },
    logs: { x, y: TOP, width, height },
    logsBelow: false,
    rule: hasRule ? { x, y, width, height: whole.height - y } : null,
  };
}
