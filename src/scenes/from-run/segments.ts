// Replays a run and splits it into the segments that a lesson is generated from: first the initial setup, then each user
// action along with everything up to the next action.

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { TryRequest } from '../../projections/explanations/actions/offer.ts';
import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { Dialect } from '../../projections/state/dialect.ts';
import type { World } from '../../projections/state/world.ts';
import { openUnit, unitsOf } from '../../projections/topics/attempts/units.ts';
import { isSettled } from '../../projections/topics/clients/client-status.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { commandGroupsOf, type RunAction } from '../../sim/actions.ts';
import { startOf } from '../../sim/input-key.ts';
import { arriveAt, keyAt, type HistoryPosition } from '../../sim/rebase.ts';
import { planOf, type Recording, type TimedCommand } from '../../sim/recording.ts';
import { SECOND, type Micros, type RegionId } from '../../tikv/ids.ts';
import { tryRequestsBehind } from './action-lines.ts';
import { LessonDryRun } from './dry-run.ts';
import { distance, fingerprintOf, type Fingerprint } from './fingerprint.ts';

export interface RunSegment {
  /** The commands that Loom issued automatically since the previous action. The first segment has only these. */
  readonly unseen: readonly TimedCommand[];
  /** The action's commands, with their setup. */
  readonly commands: readonly TimedCommand[];
  /** The one-click action (`try` console command) that produced the commands, if any. */
  readonly request: TryRequest | undefined;
  /** The run's world just before the action, used to resolve the ids in its commands. */
  readonly before: World;
  /** Whether the action came from the Transactions tab, which pauses time until the user acts again. */
  readonly isByHand: boolean;
  readonly outcome: Fingerprint;
  /** The start key of each Region at the end of the segment. */
  readonly startKeys: ReadonlyMap<RegionId, Bytes>;
  /** The time from the action's last command until the next segment begins. */
  readonly lasted: Micros;
  /** The time from the action's last command until the cluster's state stopped changing. */
  readonly settledAfter: Micros;
}

/** If the run ends in the middle of an action, the action gets this long to finish. */
const FINISHES_WITHIN: Micros = 10 * SECOND;

export const isReload = ({ command }: TimedCommand): boolean => command.type === 'power-cut';

/** A range of command indexes. Loom's automatic commands come first, and the action itself starts at `actsAt`. */
type Span = Pick<RunAction, 'from' | 'to'> & { readonly actsAt: number };

/** Splits the commands into one range per action. A crash or a mid-run page reload counts as an action too. */
function spansOf(commands: readonly TimedCommand[]): Span[] {
  const spans: Span[] = [];
  for (const { from, to, own } of commandGroupsOf(commands)) {
    const timed = must(commands[from], 'a command');
    const last = spans.at(-1);
    const isAccident = timed.command.type === 'crash' || (last !== undefined && isReload(timed));
    if (own.length > 0 || isAccident) spans.push({ from: last?.to ?? from, actsAt: from, to });
    // Traffic starts again by itself after a reload.
    else if (last?.to === from && timed.command.type === 'load')
      spans.splice(-1, 1, { ...last, to });
  }
  const openingEnd = spans[0]?.from ?? commands.length;
  return [{ from: 0, actsAt: openingEnd, to: openingEnd }, ...spans];
}

export async function runSegmentsOf(recording: Recording, dialect: Dialect): Promise<RunSegment[]> {
  const run = await LessonDryRun.start(planOf(recording), dialect);
  const { conductor, world } = run.lab;
  const all = recording.commands;
  const segments: RunSegment[] = [];
  for (const { from, actsAt, to } of spansOf(all)) {
    const unseen = await issueAll(run, all.slice(from, actsAt));
    const action = all.slice(actsAt, to);
    if (action[0] !== undefined) await goTo(run, action[0]);
    const before = keepWorld(world);
    const [request] = action.length > 0 ? tryRequestsBehind(world, action) : [];
    const commands = await issueAll(run, action);
    const began = conductor.now;
    const settledAt = await watchUntil(run, all[to] ?? recording.end ?? conductor.position);
    const ending = {
      outcome: fingerprintOf(run),
      lasted: conductor.now - began,
      settledAfter: settledAt - began,
    };
    const isByHand = request?.type === 'step' || isTableAction(commands, all.slice(0, actsAt));
    const isCutShort = to === all.length && !(isByHand && isSettled(world));
    const finished = isCutShort ? await finish(run, began) : null;
    const startKeys = new Map(mapRegions(world).map(({ id, region }) => [id, region.startKey]));
    const result = finished ?? ending;
    const segment = { unseen, commands, request, before, isByHand, startKeys, ...result };
    const last = segments.at(-1);
    if (last !== undefined && commands.length + unseen.length === 0)
      segments.splice(-1, 1, prolonged(last, segment));
    else if (last !== undefined && isReadFor(last, segment))
      segments.splice(-1, 1, joined(last, segment));
    else segments.push(segment);
  }
  return segments;
}

/** Whether the action resumes a paused commit, or kills or restarts a client that ran manual transaction steps. */
function isTableAction(action: readonly TimedCommand[], earlier: readonly TimedCommand[]): boolean {
  const command = action[0]?.command;
  if (command?.type === 'continue-commit') return true;
  return (
    (command?.type === 'kill' || command?.type === 'restart') &&
    earlier.some(
      (each) =>
        each.mark?.step && each.command.type === 'request' && each.command.client === command.node,
    )
  );
}

/** Whether two segments are the read and write of one `+10` click. If the read waits, the write is another click. */
function isReadFor(read: RunSegment, { request, before, unseen }: RunSegment): boolean {
  if (read.request?.type !== 'step' || request?.type !== 'step' || unseen.length > 0) return false;
  if (!('by' in request.step) || read.request.client !== request.client) return false;
  const step = openUnit(unitsOf(before), request.client)?.attempts.at(-1)?.steps.at(-1);
  if (step?.does !== 'read' || step.keys[0] !== request.step.key) return false;
  const { key } = request.step;
  const answers = step.parts.flatMap((part) => (part.type === 'asked' ? part.status : []));
  const wasLocked = heldLocks(read.before).some((lock) => lock.key === key && !lock.isExpired);
  const hasWaited =
    answers.includes('alive') || (step.isLocking && wasLocked && !answers.includes('committed'));
  return Number(step.expression) === request.step.by && !hasWaited;
}

const joined = (read: RunSegment, write: RunSegment): RunSegment => ({
  ...write,
  unseen: read.unseen,
  commands: [...read.commands, ...write.commands],
  before: read.before,
});

/** Merges a rejected action into the previous segment, since it had no effect other than taking time. */
const prolonged = (earlier: RunSegment, later: RunSegment): RunSegment => ({
  ...earlier,
  outcome: later.outcome,
  startKeys: later.startKeys,
  lasted: earlier.lasted + later.lasted,
  settledAfter: earlier.lasted + later.settledAfter,
});

async function goTo(
  { lab: { conductor } }: LessonDryRun,
  position: HistoryPosition,
): Promise<void> {
  await conductor.advanceBefore(keyAt(position));
  arriveAt(conductor, position);
}

/** Issues the commands and returns those that succeeded, since a recording also contains commands that PD rejected. */
async function issueAll(
  run: LessonDryRun,
  commands: readonly TimedCommand[],
): Promise<TimedCommand[]> {
  const { conductor, world } = run.lab;
  const done: TimedCommand[] = [];
  for (const timed of commands) {
    await goTo(run, timed);
    const { refused } = world.pd;
    const { ok } = await conductor.give(timed.command, { mark: timed.mark });
    if (ok && (world.pd.refused ?? refused) === refused) done.push(timed);
  }
  return done;
}

/** Runs up to `position` and returns roughly when the cluster's fingerprint last changed. */
async function watchUntil(run: LessonDryRun, position: HistoryPosition): Promise<Micros> {
  const { conductor } = run.lab;
  const began = conductor.now;
  let changed = { at: began, fingerprint: fingerprintOf(run) };
  const sample = (): void => {
    const fingerprint = fingerprintOf(run);
    if (distance(fingerprint, changed.fingerprint) > 0)
      changed = { at: conductor.now, fingerprint };
  };
  for (let time = SECOND; began + time < position.at; time = Math.ceil(time * 1.3)) {
    await conductor.advanceBefore(startOf(began + time));
    sample();
  }
  await goTo(run, position);
  sample();
  return changed.at;
}

/** Lets the last action finish. Returns null if it had already finished or does not finish in time. */
async function finish(
  run: LessonDryRun,
  began: Micros,
): Promise<Pick<RunSegment, 'outcome' | 'lasted' | 'settledAfter'> | null> {
  const { conductor } = run.lab;
  const isAtRest = (): boolean => run.narration().pace === 'rest';
  if (isAtRest() || !(await conductor.advance(conductor.now + FINISHES_WITHIN, isAtRest, 'window')))
    return null;
  const lasted = conductor.now - began;
  return { outcome: fingerprintOf(run), lasted, settledAfter: lasted };
}
