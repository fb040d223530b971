// The entry point of the narrator, which writes the headline about what the cluster is doing. It describes the result
// of the user's last action, or what that action is waiting for. Only a violated invariant, a lost majority, lost
// data or a fresh split takes priority.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { explanationOf, type BrokenInvariant } from '../events/activity-words.ts';
import type { ActivityItem } from '../../state/activity.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import type { World } from '../../state/world.ts';
import {
  narrateStatus,
  narrateTie,
  narrateElections,
  faultStory,
  isFault,
  narrateStartup,
} from './faults.ts';
import { answerItem, narrateItem, narrateLoad } from './activity-narration.ts';
import { isSplit, joinStory, narrateRepairs, splitStory } from './regions.ts';
import { withFreshSplit } from './fresh-split.ts';
import { interruptedStory, requestStory } from './requests.ts';
import {
  withClaims,
  itemClaims,
  narrating,
  type Story,
  type Narration,
  type NarrationKind,
} from './narration.ts';
import {
  narrateViolation,
  narrateDataLoss,
  narrateForced,
  narrateStopped,
  problemsOf,
} from './cluster-problems.ts';
import { narrateMoves, moveStep, operatorsOf } from './moves.ts';
import { narrateReplacementWait } from './replacement-wait.ts';
import { narrateTuning } from './tuning.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import { discardedSince } from './lost-writes.ts';
import { operationOfCommand } from '../../topics/clients/step-requests.ts';
import { nameIn } from '../../state/format.ts';
import type { Command } from '../../../sim/command.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { missingVoterSentence } from '../../topics/status/outage-words.ts';
import { narrateBusyCluster } from './busy-cluster.ts';
import { requestsOf } from '../../topics/requests/requests.ts';

/** Returns the headline for time `at`. `broken` lists all invariant violations in the run, including later ones. */
export function narrate(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
): Narration {
  if (mapRegions(world).length === 0) return narrateStartup(world);
  const invariant = broken.findLast((each) => each.at <= at);
  const alarm = invariant
    ? narrateViolation(invariant)
    : (narrateStopped(world) ?? narrateForced(world) ?? narrateDataLoss(world));
  const lastCommand = world.deeds.list.at(-1);
  if (alarm !== null) return withAnswer(world, alarm, lastCommand);
  const tuned = narrateTuning(world, at);
  if (tuned !== null) return tuned;
  const story =
    workStory(world, at) ??
    (lastCommand &&
      (interruptedStory(world, at, lastCommand) ??
        joinStory(world, at, lastCommand) ??
        discardedSince(world, lastCommand.at) ??
        faultStory(world, lastCommand)));
  const requests = requestsOf(world);
  if (requests !== null)
    return narrateTie(world) ?? narrateBusyCluster(world, at, requests, story ?? null);
  const usual = story
    ? (changeAfter(world, at, story) ?? story.narration)
    : fallbackNarration(world, at);
  const until = Math.max(story?.until ?? 0, lastCommand?.at ?? 0);
  const wait =
    usual.pace === 'rest' && SETTLED.includes(usual.kind)
      ? narrateReplacementWait(world, at, until)
      : null;
  return narrateTie(world) ?? withFreshSplit(world, at, wait ?? usual);
}

/** The headlines about a request that has simply ended. */
const ENDED: readonly NarrationKind[] = ['written', 'answered', 'finished'];
/** The headlines that leave the user nothing to do, so that a wait may replace them. */
const SETTLED: readonly NarrationKind[] = [
  ...ENDED,
  'store-out',
  'taken-over',
  'back',
  'split',
  'joined',
  'filled',
  'news',
];

/** Adds the result of the user's last request to an alarm headline, so that the alarm does not hide it. */
function withAnswer(world: World, alarm: Narration, last: UserCommand | undefined): Narration {
  const clientOp = last && operationOfCommand(world, last);
  if (!clientOp?.outcome) return alarm;
  const then = endedSentence(clientOp.client, { ...clientOp, outcome: clientOp.outcome });
  return withClaims({ ...alarm, then }, [
    { type: 'op', op: clientOp.op, is: clientOp.outcome.status },
    ...itemClaims(answerItem(world, clientOp)),
  ]);
}

/**
 * Narrates the user's last request or split. Returns null if the user has done something else since, except for faults
 * and repairs made while it was still running. An election that outlasts the request belongs to the fault.
 */
export function workStory(world: World, at: Micros): Story | null {
  const { list } = world.deeds;
  const last = list.at(-1);
  const lastAction = list.findLast((issued) => !isFault(issued))?.action;
  const isWork = (issued: UserCommand): boolean =>
    ['request', 'continue-commit'].includes(issued.command.type) || isSplit(issued);
  const work = list.findLast((issued) => issued.action === lastAction && isWork(issued));
  if (last === undefined || work === undefined) return null;
  const story = isSplit(work) ? splitStory(world, at, work) : requestStory(world, at, work);
  if (story === null || last.action === lastAction) return story;
  const { narration, until } = story;
  const isOutlasted =
    narration.pace === 'rest' &&
    ENDED.includes(narration.kind) &&
    until !== Infinity &&
    (problemsOf(world).vacant.length > 0 ||
      mapRegions(world).some(({ id }) => (leaderOf(world, id)?.since ?? 0) > until));
  return last.at < until && !isOutlasted ? story : null;
}

const changesRegions = ({ type, isHidden }: ActivityItem): boolean =>
  !isHidden && (type === 'splits' || type === 'merges' || type === 'replica-moves');

/** Returns a new headline to replace a finished action's, but only if Regions or their replicas have changed since. */
function changeAfter(world: World, at: Micros, { narration, until }: Story): Narration | null {
  if (narration.pace !== 'rest' || until === Infinity) return null;
  const item = world.history.findLast((each) => each.at > until && changesRegions(each));
  const begun = operatorsOf(world).filter(
    ({ createdAt, plan }) =>
      createdAt > until && plan.steps.some(({ type }) => type !== 'TransferLeader'),
  );
  return (
    moveStep(world, until) ??
    narrateRepairs(world, at, until) ??
    narrateMoves(begun) ??
    (item === undefined ? null : narrateItem(world, item))
  );
}

/** How long another event may replace the headline of a running workload. */
const HEADLINE_TIME: Micros = 3_000_000;

/** The fallback headline, for when there is no last command or it has no dedicated narration. */
function fallbackNarration(world: World, at: Micros): Narration {
  const last = world.deeds.list.at(-1);
  const loadNarration = narrateLoad(world);
  // Under a workload, PD makes many short moves, so follow one step by step only if the user asked for it.
  const isFollowed = loadNarration === null || last?.command.type === 'pd';
  const progressNarration =
    (isFollowed ? moveStep(world, last?.at ?? 0) : null) ??
    (loadNarration === null
      ? (narrateMoves(operatorsOf(world)) ?? narrateElections(world, last))
      : null);
  if (progressNarration !== null) return progressNarration;
  // Report the newest notable item of the activity list (`history`). A `single` item is one ungrouped event.
  const item = world.history.findLast((each) => {
    if (each.isHidden || (each.type === 'single' && each.single.type === 'setup')) return false;
    // Skip rejected votes and prewrites, which are intermediate steps rather than outcomes.
    if (each.type === 'vote-refused' || each.type === 'prewrite-rejected') return false;
    if (loadNarration === null) return last !== undefined || changesRegions(each);
    const isNotable =
      changesRegions(each) || (each.type === 'single' && last?.command.type !== 'load');
    return isNotable && each.at >= Math.max(at - HEADLINE_TIME, last?.at ?? 0);
  });
  if (item === undefined) return loadNarration ?? narrateStatus(world);
  if (item.type !== 'single' || item.single.type !== 'command') return narrateItem(world, item);
  const { command } = item.single.given;
  const what = effectOf(world, command);
  if (what === null) return loadNarration ?? narrateStatus(world);
  return narrating('news', 'rest', [{ type: 'given', command: command.type, at: item.at }])(
    what,
    explanationOf(world, item),
  );
}

/** Describes a command's effect for the headline, because the activity list already shows the command itself. */
function effectOf(world: World, command: Command): string | null {
  if (command.type === 'load-stop' && command.isShared) return t('The requests are off.');
  if (command.type === 'mutate' && command.on)
    return t('The cluster now breaks one of TiKV’s rules.');
  if (command.type === 'kill-at' && command.step !== null)
    return t('{client} will die during its next commit.', { client: command.node });
  if (command.type === 'kill' || command.type === 'pause')
    return missingVoterSentence(world, [command.node]);
  return command.type === 'restart' || command.type === 'resume'
    ? t('{store} is back.', { store: nameIn(world, command.node) })
    : null;
}
