// Opens what the page's address leads to: a lesson by its name, from a file on the same server or from the link itself, or a
// run that was handed in.

import type { Done } from '../../browser/protocol/session-types.ts';
import { findHandIns } from '../../grading/hand-in.ts';
import { isLink } from '../../lab/recording/is-link.ts';
import { refuse } from '../../lab/recording/recording-format.ts';
import { carriedScene, isSceneLink, readSceneLink } from '../../scenes/scene-link.ts';
import { setViewer } from '../session/viewer-store.ts';
import { sceneNamed } from './known-scenes.ts';
import { keepScene, wouldReplace } from './own-scenes.ts';
import { fetchBeside } from './read-body.ts';
import { openHandIn, openScene, openSceneNamed, openSceneText } from './scene-player.ts';
import { placeOf, type Place } from './scene-places.ts';

/**
 * `?scene=elect`, `?scene=lessons/mine.yaml`, `#s=…`, each with a place (scene-places.ts); or `?challenge=` with a link to a
 * run. Another link that is pasted into the address of the open page is followed too.
 */
export function openAddress(): Promise<void> {
  addEventListener('hashchange', () => {
    if (isSceneLink(location.hash)) void follow(false);
  });
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return follow(visit?.type === 'reload' || visit?.type === 'back_forward');
}

/** `again`: this tab has shown the address before. */
async function follow(again: boolean): Promise<void> {
  const query = new URLSearchParams(location.search);
  const name = query.get('scene') ?? query.get('challenge');
  const link = location.hash;
  if (!isSceneLink(link) && name === null) return;
  const place = placeOf(query);
  const done =
    isLink(link) && query.has('challenge')
      ? openRun(`?${query}${link}`)
      : isSceneLink(link)
        ? openLinked(link, place, again)
        : await openNamed(name ?? '', place);
  if (done.ok) return;
  setViewer({ refusedFile: { name: 'this address', reason: done.reason } });
}

/** A run that was handed in, from its address or its file. */
export function openRun(text: string): Done {
  const [found] = findHandIns(text, '');
  if (!found.ok) return found;
  const id = found.handIn.challenge ?? '';
  const known = sceneNamed(id);
  // The learner may have changed the challenge in the link, so it comes second and is not kept.
  const read = known.ok ? known : carriedScene(text);
  if (read.ok && read.scene.id === id && read.scene.challenge !== null)
    void openHandIn(read.scene, found.handIn);
  else
    return refuse(
      `This is a run of the challenge ${id.slice(0, 40)}, which this browser does not know. Open the challenge’s own link or file first.`,
    );
  return { ok: true };
}

function openLinked(link: string, place: Place, again: boolean): Done {
  const read = readSceneLink(link);
  if (!read.ok) return read;
  // Reloading an old tab must not undo a change that another tab made to the lesson.
  const outdated = again && wouldReplace(read.scene);
  void openScene(outdated ? read.scene : keepScene(read.scene), place);
  return read;
}

const openNamed = async (name: string, place: Place): Promise<Done> =>
  /[/.]/.test(name) ? openFileAt(name, place) : openSceneNamed(name, place);

/** A file that a teacher has put beside Loom. */
async function openFileAt(path: string, place: Place): Promise<Done> {
  const file = await fetchBeside(path, 'lesson');
  if (!file.ok) return file;
  const done = await openSceneText(file.text, place);
  return done.ok ? done : refuse(`${file.shown}: ${done.reason}`);
}
