// Holds the state of a Loom that is embedded in another page. It opens the lesson or run that the URL names, always in
// memory, and lets the reader kill and restart stores.

import type { ReactNode } from 'react';
import { create } from 'zustand';
import { openSession } from '../../../browser/page/session.ts';
import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { actingInPast } from '../../actions/act-in-past.ts';
import { playScene } from '../../actions/lesson/scene-player.ts';
import { shownThread } from '../../actions/lesson/scene-threads.ts';
import { stopOrStart } from '../../actions/stop-start.ts';
import { pageSearch, routeNow } from '../../navigation/navigate.ts';
import type { LinkedView } from '../../navigation/route.ts';
import { startFrames } from '../../state/cluster/frame-loop.ts';
import type { Live } from '../../state/cluster/live.ts';
import { persistClock } from '../../state/view/page-memory.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { stepsAt } from '../../state/lesson/scene-places.ts';
import { setScene, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { reportFailure, setViewer } from '../../state/selection/viewer-store.ts';
import { regionNow } from '../../state/view/use-view.ts';
import { requestFocus } from '../../state/view/view-focus.ts';
import { allStyles, findScene } from './embed-files.ts';

interface EmbedState {
  /** The cluster that was opened from a shared link or a seed. Lessons keep theirs in `useScene`. */
  readonly cluster: Live | null;
  /** The rendered figure for a transaction schedule, which needs no live cluster. */
  readonly figure: ReactNode;
  /** Why the URL cannot be opened. */
  readonly problem: string | null;
  /** Why the last kill was refused. */
  readonly refusal: string | null;
}

export const useEmbed = create<EmbedState>()(() => ({
  cluster: null,
  figure: null,
  problem: null,
  refusal: null,
}));

/** Whether the cluster is off script, either because there is no lesson or because the reader has acted. */
export const isOffScript = ({ scene, touched, userCommandTimes }: SceneState): boolean =>
  scene === null || touched || userCommandTimes.length > 0;

/** The requested step, held here while the lesson is loading and cannot report its own position yet. */
let opening: { readonly step: number | undefined } | null = null;

/** Returns the step that is shown or being opened, or undefined for the position given in the URL. */
export const targetStep = (): number | undefined => (opening ?? shownThread())?.step;

let endCluster = (): void => undefined;

async function openCluster(link: string): Promise<void> {
  // An article may have many embeds, so each runs all its nodes in a single thread.
  const query = new URLSearchParams(pageSearch());
  query.set('host', 'one');
  query.set('storage', 'memory');
  query.delete('playground');
  const { session, showLab, end } = await openSession(`?${query}`, link, { filled: true });
  persistClock(session);
  const source = new WorldSource(session);
  const stopFrames = startFrames(session, source);
  endCluster();
  endCluster = () => {
    stopFrames();
    end();
  };
  showLab();
  setScene({ scene: null, live: null, shows: null });
  useEmbed.setState({ cluster: { session: actingInPast(session, source), source } });
}

/** Shows the picture of the link's sender. An embed has no panel for a selection or for Why. */
async function showLinked(live: Live | null, linked: LinkedView | undefined): Promise<void> {
  if (live === null || linked === undefined) return;
  const { showLinkedPicture } = await import('../../actions/lesson/show-linked-picture.ts');
  // Make a round trip to the cluster first, so that all of its records have arrived.
  await live.session.run('hash');
  showLinkedPicture(live, linked);
  requestFocus(linked.focus);
}

async function openRoute(step: number | undefined): Promise<void> {
  const route = routeNow();
  if (route.screen === 'first') return openCluster(route.moment ?? '');
  if (route.screen === 'bench') {
    await openCluster(route.moment ?? '');
    const { view, linked } = route;
    return showLinked(useEmbed.getState().cluster, view ? { ...linked, view } : linked);
  }
  if (route.screen === 'schedule') {
    const opened = (await import('../schedule/schedule-embed.tsx')).openScheduleEmbed(route);
    return useEmbed.setState(opened.ok ? { figure: opened.figure } : { problem: opened.reason });
  }
  if (route.screen !== 'scene')
    return useEmbed.setState({
      problem: t(
        'An embed shows a lesson, a schedule or a shared moment, such as ?embed&scene=elect.',
      ),
    });
  const found = await findScene(route.source);
  if (!found.ok) return useEmbed.setState({ problem: found.reason });
  // An embed's reduced style sheet does not cover schedules.
  if (found.scene.script.some(({ schedule }) => schedule !== undefined)) await allStyles();
  const start = route.place ?? {};
  // If this is the step in the URL, use the URL's full position, which may include a question or a note.
  const isStart = step === undefined || step === stepsAt(found.scene, start);
  const request = opening;
  await playScene(found.scene, isStart ? start : { step });
  if (opening !== request) return;
  opening = null;
  if (isStart) await showLinked(useScene.getState().live, route.linked);
}

/** Opens the embed's original URL, so it also serves as Start over. */
export const openEmbed = (): void => openEmbedAt(undefined);

export function openEmbedAt(step: number | undefined): void {
  opening = { step };
  useEmbed.setState({ problem: null, refusal: null });
  setViewer({ failure: null, region: null, view: null });
  openRoute(step).catch(reportFailure);
}

export async function killOrRestart(live: Live, node: NodeId): Promise<void> {
  const command = stopOrStart(live.source.world, regionNow(live), node);
  if (command === null || live.source.world.nodes[node]?.kind !== 'store') return;
  const result = await live.session.give(command);
  useEmbed.setState({ refusal: result.ok ? null : result.reason });
  if (result.ok) live.session.play();
}
