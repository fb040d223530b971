// What was explained in the last minutes, each with its moment: read again, it leads back there.

import { useEffect } from 'react';
import { create } from 'zustand';
import { narrate } from '../../projections/events/narrate.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { useLive, useLiveModel, type Live } from '../session/live.ts';
import { setViewer } from '../session/viewer-store.ts';

export interface Told {
  readonly at: Micros;
  readonly what: string;
  readonly then: string | null;
}

interface Story {
  /** Numbers start again with each history, so each has a story of its own. */
  readonly history: number;
  /** Newest first. */
  readonly told: readonly Told[];
}

const MOST = 60;
const AN_INSTANT: Micros = 30_000;

export const useStory = create<Story>()(() => ({ history: -1, told: [] }));

/** Numbers that run on by themselves are no news. */
const gist = ({ what, then }: Told): string =>
  `${what}${then ?? ''}`.replaceAll(/[\d.]+\s(?:ms|s)\b/g, '');

/** The story with what is said now; a sentence that is refined within an instant takes the place of the one before. */
export function toldNow(story: Story, history: number, now: Told): Story {
  if (story.history !== history) return { history, told: [now] };
  const [newest, ...older] = story.told;
  if (newest === undefined) return { history, told: [now] };
  if (gist(newest) === gist(now)) return story;
  const refined = newest.what === now.what && now.at - newest.at < AN_INSTANT;
  const told = refined ? older : story.told;
  return { history, told: [now, ...told].slice(0, MOST) };
}

/** Without its instant, or it would be a new value every time. */
function tellNow(world: World, at: Micros, region: RegionId): Omit<Told, 'at'> {
  const { what, then } = narrate(world, region, at);
  return { what, then };
}

/** Writes the story down while the page is open. It renders whenever time moves, so it must have no children. */
export function StoryKeeper(): null {
  const { source } = useLive();
  const { what, then } = useLiveModel(tellNow);
  const history = useLiveModel(() => source.history, [source]);
  useEffect(() => {
    const now = { at: source.liveAt(), what, then };
    useStory.setState((story) => toldNow(story, history, now));
  }, [what, then, source, history]);
  return null;
}

/** Time stops, and the picture shows that moment. */
export function leadTo({ session, source }: Live, at: Micros): void {
  session.stop();
  source.lookBack.to(at);
  // There the list covers the picture.
  if (document.documentElement.dataset['layout'] === 'phone') setViewer({ panelOpen: false });
}
