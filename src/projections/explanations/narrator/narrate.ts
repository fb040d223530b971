// The narrator's entry point. It describes the result of the user's last action, or what that action is waiting for. Only
// a violated invariant, a lost majority or lost data takes priority.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { explanationOf, type BrokenInvariant } from '../events/activity-words.ts';
import type { ActivityItem } from '../../state/activity.ts';
import type { Deed } from '../../state/deeds.ts';
import type { World } from '../../state/world.ts';
import { standing, tied, elections, faultStory, isFault, starting } from './faults.ts';
import { answerItem, itemNews, load } from './news.ts';
import { isSplit, joinStory, repairs, splitStory } from './regions.ts';
import { interruptedStory, requestStory } from './requests.ts';
import { claiming, itemClaims, telling, type Story, type Told } from './told.ts';
import { brokenInvariant, dataLost, forced, stopped } from './troubles.ts';
import { moves, moveStep, operatorsOf } from './moves.ts';
import { discardedSince } from './lost-writes.ts';
import { operationOfDeed } from '../../topics/clients/step-requests.ts';
import { nameIn } from '../../state/format.ts';
import type { Command } from '../../../sim/command.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { troubleSentence } from '../../topics/status/outage-words.ts';

/** `broken` lists the invariants that were violated, at any time. */
export function narrate(world: World, at: Micros, broken: readonly BrokenInvariant[] = []): Told {
  if (mapRegions(world).length === 0) return starting(world);
  const invariant = broken.findLast((each) => each.at <= at);
  const alarm = invariant
    ? brokenInvariant(invariant)
    : (stopped(world) ?? forced(world) ?? dataLost(world));
  const last = world.deeds.list.at(-1);
  if (alarm !== null) return withAnswer(world, alarm, last);
  const story =
    workStory(world, at) ??
    (last &&
      (interruptedStory(world, at, last) ??
        joinStory(world, at, last) ??
        discardedSince(world, last.at) ??
        faultStory(world, last)));
  return tied(world) ?? (story ? (newsAfter(world, at, story) ?? story.told) : latest(world, at));
}

/** Whatever the headline is about, the user still learns the result of their request. */
function withAnswer(world: World, alarm: Told, last: Deed | undefined): Told {
  const asked = last && operationOfDeed(world, last);
  if (!asked?.outcome) return alarm;
  const then = endedSentence(asked.client, { ...asked, outcome: asked.outcome });
  return claiming({ ...alarm, then }, [
    { type: 'op', op: asked.op, is: asked.outcome.status },
    ...itemClaims(answerItem(world, asked)),
  ]);
}

/** Narrates the last request or split, if the user has only injected or repaired faults while it was in progress. */
export function workStory(world: World, at: Micros): Story | null {
  const { list } = world.deeds;
  const last = list.at(-1);
  const action = list.findLast((deed) => !isFault(deed))?.action;
  const isWork = (deed: Deed): boolean =>
    ['request', 'continue-commit'].includes(deed.command.type) || isSplit(deed);
  const work = list.findLast((deed) => deed.action === action && isWork(deed));
  if (last === undefined || work === undefined) return null;
  const story = isSplit(work) ? splitStory(world, at, work) : requestStory(world, at, work);
  return story !== null && (last.action === action || last.at < story.until) ? story : null;
}

const reshapes = ({ type }: ActivityItem): boolean =>
  type === 'splits' || type === 'merges' || type === 'replica-moves';

/** Only a change in the Regions or their replicas replaces a finished story. */
function newsAfter(world: World, at: Micros, { told, until }: Story): Told | null {
  if (told.pace !== 'rest' || until === Infinity) return null;
  const item = world.history.findLast((each) => each.at > until && reshapes(each));
  const begun = operatorsOf(world).filter(
    ({ createdAt, plan }) =>
      createdAt > until && plan.steps.some(({ type }) => type !== 'TransferLeader'),
  );
  return (
    moveStep(world, until) ??
    repairs(world, at, until) ??
    moves(begun) ??
    (item === undefined ? null : itemNews(world, item))
  );
}

/** A load never pauses, so other events interrupt its headline for this long. */
const STILL_NEWS: Micros = 3_000_000;

/** The narration to use when there is no last command, or it has no story of its own. */
function latest(world: World, at: Micros): Told {
  const last = world.deeds.list.at(-1);
  const running = load(world);
  // A load keeps PD busy with short moves, which are reported only once they are done.
  const isFollowed = running === null || last?.command.type === 'pd';
  const busy =
    (isFollowed ? moveStep(world, last?.at ?? 0) : null) ??
    (running === null ? (moves(operatorsOf(world)) ?? elections(world, last)) : null);
  if (busy !== null) return busy;
  const item = world.history.findLast((each) => {
    if (each.type === 'single' && each.single.type === 'setup') return false;
    // A refusal is only a step toward an outcome, so it gets no headline.
    if (each.type === 'vote-refused' || each.type === 'prewrite-rejected') return false;
    if (running === null) return last !== undefined || reshapes(each);
    const isNews = reshapes(each) || (each.type === 'single' && last?.command.type !== 'load');
    return isNews && each.at >= Math.max(at - STILL_NEWS, last?.at ?? 0);
  });
  if (item === undefined) return running ?? standing(world);
  if (item.type !== 'single' || item.single.type !== 'command') return itemNews(world, item);
  const { command } = item.single.given;
  const what = effectOf(world, command);
  if (what === null) return running ?? standing(world);
  return telling('news', 'rest', [{ type: 'given', command: command.type, at: item.at }])(
    what,
    explanationOf(world, item),
  );
}

/** The story already lists the command, so the headline describes its effect. */
function effectOf(world: World, command: Command): string | null {
  if (command.type === 'mutate' && command.on)
    return t('The cluster now breaks one of TiKV’s rules.');
  if (command.type === 'kill-at' && command.step !== null)
    return t('{client} will die during its next commit.', { client: command.node });
  if (command.type === 'kill' || command.type === 'pause')
    return troubleSentence(world, [command.node]);
  return command.type === 'restart' || command.type === 'resume'
    ? t('{store} is back.', { store: nameIn(world, command.node) })
    : null;
}
