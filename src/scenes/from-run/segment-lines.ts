// Converts a recorded segment's commands into a lesson's `setup` and `do` lines, with the ids of the lesson's cluster.
// Untranslated file: it writes console lines.

import { printCommand, printCommandIn } from '../../lab/commands/print-command.ts';
import { printTry } from '../../lab/commands/print-try-request.ts';
import { printDuration } from '../../lab/syntax/print-duration.ts';
import { STAGED_ACTIONS } from '../../projections/explanations/actions/offer.ts';
import { flightSentBy } from '../../projections/state/flights.ts';
import { tsPosition, timestampAt } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../projections/topics/cluster/region-map.ts';
import { isUserIssuable, type Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import { isAutocommit } from '../../tikv/client/request.ts';
import { SECOND, type Micros, type RegionId } from '../../tikv/ids.ts';
import { tryRequestsBehind } from './action-lines.ts';
import type { RunSegment } from './segments.ts';
import { roundDuration } from './waits.ts';

/** The longest wait that a lesson puts between two hidden setup commands. */
const LONGEST_PAUSE: Micros = 5 * SECOND;

/** Converts Loom's automatic commands to console lines, adding a wait after each one if time passed after it. */
export function setupLines(commands: readonly TimedCommand[], end: Micros, world: World): string[] {
  const issuable = commands.filter(({ command }) => isUserIssuable(command));
  // Replace the commands that make sample keys transactional with `try prepare`. No other console line marks keys as
  // converted.
  const converts = issuable.some(({ mark }) => mark?.role === 'convert');
  const rest = issuable.filter(({ mark }) => mark?.role !== 'convert');
  const lines = rest.flatMap(({ at, command, mark }, i) => {
    const next = rest[i + 1];
    const pause = (next?.at ?? end) - at;
    const line = printCommandIn(world, command);
    if (command.type !== 'request')
      return pause > 0
        ? [line, `wait ${roundDuration(Math.min(pause, LONGEST_PAUSE), Math.ceil)}`]
        : [line];
    const isFollowed = next?.command.type === 'request' && next.command.client === command.client;
    // A client handles its requests in order, but plain transactional writes would overlap and get other timestamps.
    const isQueued = isFollowed && !isAutocommit(command.request);
    // Wait for `quiet()` only in the opening, because after a fault the cluster may never become quiet.
    const done =
      mark?.isOpening && !isFollowed ? 'quiet()' : `client('${command.client}').last.ended`;
    return pause > 0 && !isQueued ? [line, `wait until ${done}`] : [line];
  });
  return converts ? [...lines, 'try prepare'] : lines;
}

const MILLISECOND: Micros = 1000;

const isReadAtTimestamp = (command: Command): boolean =>
  command.type === 'request' && command.request.type === 'read' && command.request.at !== null;

/**
 * Checks whether the run's initial setup must be replayed to the millisecond. A transaction schedule's setup must be,
 * because it refers to Regions, leaders and timestamps that are valid only at specific times.
 */
export const isTimedOpening = ({ unseen }: RunSegment): boolean =>
  unseen.some(({ command }) => command.type === 'admin' || isReadAtTimestamp(command)) &&
  unseen.every(({ at, command }) => at % MILLISECOND === 0 && isUserIssuable(command));

export function timedLines(commands: readonly TimedCommand[], end: Micros, world: World): string[] {
  const waitLine = (pause: Micros): string[] => (pause > 0 ? [`wait ${printDuration(pause)}`] : []);
  return [
    ...commands.flatMap(({ at, command }, i) => [
      ...waitLine(at - (commands[i - 1]?.at ?? 0)),
      printCommandIn(world, command),
    ]),
    ...waitLine(Math.min(end - (commands.at(-1)?.at ?? 0), LONGEST_PAUSE)),
  ];
}

/** If the action targets a message in flight, returns a line that waits for a similar message in the lesson. */
export function messageWaits({ commands: [first], before }: RunSegment): string[] {
  const flight = first && flightOf(first.command, before);
  if (flight === undefined) return [];
  const { kind, from, to } = flight;
  return [
    `wait until messages().some(m => m.kind == '${kind}' && m.from == '${from}' && m.to == '${to}')`,
  ];
}

const flightOf = (command: Command, world: World): ReturnType<typeof flightSentBy> =>
  command.type !== 'outside' && 'message' in command && command.message !== null
    ? flightSentBy(world, command.message)
    : undefined;

/** Returns the console lines that repeat a recorded action. `world` is the lesson's cluster state just before it. */
export function actionLines(
  segment: RunSegment,
  world: World,
): { readonly setup: string[]; readonly do: string[] } {
  const { before, request: recorded } = segment;
  const commands = segment.commands.map((timed) => ({
    ...timed,
    command: withIdsOf(world, timed.command, before),
  }));
  const [matching] = tryRequestsBehind(world, commands);
  // Keep these one-click actions as one `try` command, because separate lines cannot reproduce their timing.
  const tryRequest = STAGED_ACTIONS.some((type) => type === recorded?.type)
    ? recorded
    : recorded && matching;
  // Prefer `try` for a bank transfer or split. It does its own setup, so it works even if an earlier step is deleted.
  const needsTry =
    tryRequest?.type !== 'request' || commands.some(({ mark }) => mark !== undefined);
  if (tryRequest !== undefined && needsTry) return { setup: [], do: [printTry(tryRequest)] };
  const visibleIndex = commands.findIndex((each) => !isUnseen(each));
  const setupCount = visibleIndex < 0 ? commands.length : visibleIndex;
  return {
    setup: setupLines(commands.slice(0, setupCount), commands[setupCount]?.at ?? Infinity, world),
    do: commands.slice(setupCount).flatMap(({ command }) => linesOf(command, world)),
  };
}

/** Converts a command to console lines. Page reloads and crashes have no console command, so they become `kill` lines. */
function linesOf(command: Command, world: World): string[] {
  if (command.type === 'crash') return [printCommand({ type: 'kill', node: command.node })];
  if (command.type !== 'power-cut') return [printCommandIn(world, command)];
  const running = Object.values(world.nodes)
    .filter(({ status }) => status === 'up' || status === 'paused')
    // Put the stores last, because the step's headline describes the last command and should be about a store.
    .toSorted((a, b) => Number(a.kind === 'store') - Number(b.kind === 'store'));
  return [
    ...running.map(({ id }) => printCommand({ type: 'kill', node: id })),
    ...(world.holds.length > 0 ? [printCommand({ type: 'release', message: null })] : []),
    ...running.map(({ id }) => printCommand({ type: 'restart', node: id })),
  ];
}

/** Maps a command's Region ids, message ids and timestamps from the original run's numbering to the lesson's. */
function withIdsOf(world: World, command: Command, run: World): Command {
  const regionFor = (id: RegionId): RegionId => {
    const start = run.regions[id]?.region.startKey;
    return start === undefined ? id : (regionAt(mapRegions(world), start) ?? id);
  };
  const timestampFor = (timestamp: number): number =>
    timestampAt(world.transactions, Math.floor(tsPosition(run.transactions, timestamp) ?? -1)) ??
    timestamp;
  const mappers = {
    region: regionFor,
    target: regionFor,
    at: timestampFor,
    safePoint: timestampFor,
  };
  const renumbered = <Fields extends object>(fields: Fields): Fields => {
    const changed = Object.entries(mappers).flatMap(([name, change]) => {
      const value: unknown = Reflect.get(fields, name);
      return typeof value === 'number' ? [[name, change(value)]] : [];
    });
    return { ...fields, ...Object.fromEntries(changed) };
  };
  const flight = flightOf(command, run);
  const similar = world.flights.find(
    ({ kind, from, to }) => kind === flight?.kind && from === flight.from && to === flight.to,
  );
  const isToLeader =
    command.type === 'admin' && leaderOf(run, command.region)?.store === command.node;
  const leader = isToLeader ? leaderOf(world, regionFor(command.region)) : null;
  return {
    ...renumbered(command),
    ...('request' in command && { request: renumbered(command.request) }),
    ...(similar && { message: similar.sent }),
    ...(leader && { node: leader.store }),
  } as Command;
}
