// The one narrator. It tells what became of the visitor's last action, and what that is waiting for. Only a broken invariant,
// a lost majority or lost data comes first.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import type { BrokenInvariant } from '../events/activity-words.ts';
import type { ActivityItem } from '../../state/activity.ts';
import type { Deed } from '../../state/deeds.ts';
import type { World } from '../../state/world.ts';
import { electionWords } from '../../topics/status/election-words.ts';
import { OWN_VOICE, type VoiceAt } from '../../topics/wording/voice.ts';
import { leftLocksWords } from './dead-clients.ts';
import { calm, elections, faultStory, isFault, needLeaders, starting } from './faults.ts';
import { itemNews, load, moves, operatorsOf } from './news.ts';
import { isSplit, joinStory, repairs, splitStory } from './regions.ts';
import { requestStory } from './requests.ts';
import type { Story, Told } from './told.ts';
import {
  brokenInvariant,
  dataLost,
  forced,
  pdOut,
  shortfallWords,
  stopped,
  troublesOf,
} from './troubles.ts';

export interface Narration extends Told {
  /** A lasting trouble that the headline leaves out. */
  readonly aside: string | null;
}

/** `broken` lists the invariants that were violated, at any time. */
export function narrate(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
  voiceAt: VoiceAt = () => OWN_VOICE,
): Narration {
  if (mapRegions(world).length === 0) return { ...starting(world), aside: null };
  const invariant = broken.findLast((each) => each.at <= at);
  const outage = stopped(world) ?? forced(world) ?? dataLost(world);
  const work = workStory(world, at);
  if (invariant !== undefined)
    return { ...brokenInvariant(invariant), aside: (outage ?? work?.told)?.what ?? null };
  if (outage?.kind === 'data-lost') return { ...outage, aside: asideOf(world, at, outage) };
  // The Region may still have its leader, which only lacks followers.
  const held = work?.told.kind === 'unled' ? t('The request has to wait.') : work?.told.what;
  if (outage !== null) return { ...outage, aside: held ?? null };
  const last = world.deeds.list.at(-1);
  const story = work ?? (last && (joinStory(world, at, last) ?? faultStory(world, last)));
  const told = story ? (newsAfter(world, at, story) ?? story.told) : latest(world, at, voiceAt);
  return { ...told, aside: asideOf(world, at, told) };
}

/** The last request or split, if the visitor has since done nothing but break and mend things while it was under way. */
function workStory(world: World, at: Micros): Story | null {
  const { list } = world.deeds;
  const last = list.at(-1);
  const action = list.findLast((deed) => !isFault(deed))?.action;
  const isWork = (deed: Deed): boolean => deed.command.type === 'request' || isSplit(deed);
  const work = list.findLast((deed) => deed.action === action && isWork(deed));
  if (last === undefined || work === undefined) return null;
  const story = isSplit(work) ? splitStory(world, at, work) : requestStory(world, at, work);
  return story !== null && (last.action === action || last.at < story.until) ? story : null;
}

const reshapes = ({ type }: ActivityItem): boolean =>
  type === 'splits' || type === 'merges' || type === 'replica-moves';

/** An ending gives way only to a change in the Regions or their replicas. */
function newsAfter(world: World, at: Micros, { told, until }: Story): Told | null {
  if (told.pace !== 'rest' || until === Infinity) return null;
  const item = world.history.findLast((each) => each.at > until && reshapes(each));
  const begun = operatorsOf(world).filter(
    ({ createdAt, plan }) =>
      createdAt > until && plan.steps.some(({ type }) => type !== 'TransferLeader'),
  );
  return (
    repairs(world, at, until) ??
    moves(begun) ??
    (item === undefined ? null : itemNews(world, item, OWN_VOICE))
  );
}

/** A load never pauses, so other news interrupts it for this long. */
const STILL_NEWS: Micros = 3_000_000;

/** The last command has no story of its own, or there was none. */
function latest(world: World, at: Micros, voiceAt: VoiceAt): Told {
  const last = world.deeds.list.at(-1);
  const running = load(world);
  // A load keeps PD busy with short moves, which are told only once they are done.
  const busy = running === null ? (moves(operatorsOf(world)) ?? elections(world, last)) : null;
  if (busy !== null) return busy;
  const item = world.history.findLast((each) => {
    if (each.type === 'single' && each.single.type === 'setup') return false;
    if (running === null) return last !== undefined || reshapes(each);
    const isNews = reshapes(each) || (each.type === 'single' && last?.command.type !== 'load');
    return isNews && each.at >= Math.max(at - STILL_NEWS, last?.at ?? 0);
  });
  return item === undefined ? (running ?? calm(world)) : itemNews(world, item, voiceAt(item.at));
}

function asideOf(world: World, at: Micros, { kind }: Told): string | null {
  const [first, second] = troublesOf(world).vacant;
  const isElection = kind === 'leader-out' || kind === 'electing' || kind === 'unled';
  if (first !== undefined)
    return isElection && second === undefined
      ? electionWords(world, first.id, first.status, at)
      : needLeaders(world);
  return (
    (kind === 'pd-out' ? null : pdOut(world)?.what) ??
    shortfallWords(world, at) ??
    (kind === 'abandoned' ? null : leftLocksWords(world))
  );
}
