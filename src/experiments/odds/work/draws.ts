// Extracts the random draws from the journal records of one simulation step, for the Odds screen. The journal does not
// list draws, only their results, such as a message's arrival time.

import { linkKey, type World } from '../../../projections/state/world.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { isPdNode, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';

export type Draw = { readonly node: NodeId } & (
  | { readonly kind: 'timeout'; readonly region: RegionId; readonly ticks: number }
  | {
      readonly kind: 'message';
      readonly to: NodeId;
      readonly message: NodeMessage;
      /** The delay, or null if the message was lost. */
      readonly delay: Micros | null;
    }
  | { readonly kind: 'disk' | 'backoff' | 'first-tick'; readonly time: Micros }
  /** Draws whose value the journal does not record. */
  | { readonly kind: 'pd-timeout' | 'pd-choice' | 'load' | 'held' | 'cut' }
);

/** Checks whether the event draws a new election timeout. A heartbeat only restarts the timer with the old one. */
function drawsTimeout({ event }: JournalRecord, region: RegionId): boolean {
  switch (event.type) {
    case 'raft/became-follower':
    case 'raft/became-candidate':
    case 'raftstore/peer-created':
      return event.region === region;
    case 'raftstore/peer-started':
      return event.region.id === region;
    default:
      return false;
  }
}

function isNewTimeout(
  timeoutSet: JournalRecord,
  region: RegionId,
  records: readonly JournalRecord[],
): boolean {
  const nodeRecords = records.filter(({ id }) => id.node === timeoutSet.id.node);
  const last = nodeRecords.findLast(
    ({ event }) => event.type === 'raft/timeout-set' && event.region === region,
  );
  return last === timeoutSet && nodeRecords.some((record) => drawsTimeout(record, region));
}

function drawOf(record: JournalRecord, records: readonly JournalRecord[]): Draw | null {
  const { at, event } = record;
  const { node } = record.id;
  switch (event.type) {
    case 'raft/timeout-set': {
      const { region, randomizedElectionTimeout: ticks } = event;
      return isNewTimeout(record, region, records)
        ? { kind: 'timeout', node, region, ticks }
        : null;
    }
    case 'network/sent': {
      const { to, message, arrivesAt, lostAt } = event;
      const isHeld = arrivesAt === null && lostAt === null;
      const delay = arrivesAt === null ? null : arrivesAt - at;
      return isHeld ? { kind: 'held', node } : { kind: 'message', node, to, message, delay };
    }
    case 'disk/write-started':
      return { kind: 'disk', node, time: event.durableAt - at };
    case 'client/backed-off':
      return { kind: 'backoff', node, time: event.waitMs * 1000 };
    case 'raftstore/store-started':
      return { kind: 'first-tick', node, time: event.firstTickIn };
    case 'node/booted':
      return isPdNode(event.node) ? { kind: 'pd-timeout', node: event.node } : null;
    case 'pd/member-changed':
      return { kind: 'pd-timeout', node };
    case 'pd/operator-created':
      return { kind: 'pd-choice', node };
    case 'client/op-started':
      return isLoadOp(event.op) ? { kind: 'load', node } : null;
    case 'command/given':
      return event.command.type === 'load' ? { kind: 'load', node: event.command.client } : null;
    default:
      return null;
  }
}

export const drawsIn = (records: readonly JournalRecord[]): Draw[] =>
  records.flatMap((record) => drawOf(record, records) ?? []);

/** Checks whether a draw had more than one possible result. A message on a link without jitter or faults has only one. */
function couldDiffer(draw: Draw, { links, settings }: World): boolean {
  if (draw.kind === 'disk') return settings['disk.fsync-jitter'] > 0;
  if (draw.kind === 'pd-timeout') return settings['pd.members'] > 1;
  const link = draw.kind === 'message' ? links[linkKey(draw.node, draw.to)] : undefined;
  if (link === undefined) return true;
  return link.jitter + link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion > 0;
}

/** Reclassifies a message sent on a cut link. It is always lost, so only the time of the loss is random. */
function withCutLinks(draw: Draw, { links }: World): Draw {
  const isCut = draw.kind === 'message' && links[linkKey(draw.node, draw.to)]?.cut === true;
  return isCut ? { kind: 'cut', node: draw.node } : draw;
}

/** Returns the draws that could have turned out differently. `world` is the cluster state after the records. */
export const openDrawsIn = (records: readonly JournalRecord[], world: World): Draw[] =>
  drawsIn(records)
    .map((draw) => withCutLinks(draw, world))
    .filter((draw) => couldDiffer(draw, world));

/** Returns a draw's result as a number, so that it can be compared across reruns. */
export function drawnValue(draw: Draw): number {
  if (draw.kind === 'timeout') return draw.ticks;
  if (draw.kind === 'message') return draw.delay ?? Number.MAX_SAFE_INTEGER;
  return 'time' in draw ? draw.time : 0;
}

const sourceOf = (draw: Draw): string =>
  [draw.kind, draw.node, 'to' in draw && draw.to, 'region' in draw && draw.region].join();

/** Finds the draw of a rerun that corresponds to `draw`, one of the `originals`, by its source and order. */
export function counterpartOf(
  draw: Draw,
  originals: readonly Draw[],
  redrawn: readonly Draw[],
): Draw | undefined {
  const hasSameSource = (each: Draw): boolean => sourceOf(each) === sourceOf(draw);
  return redrawn.filter(hasSameSource)[originals.filter(hasSameSource).indexOf(draw)];
}
