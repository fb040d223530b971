// Saves the user's actions as a lesson or a Playwright demo. Both replay the run in another thread, so the user's cluster
// is unaffected.

import { demoOfRun, sceneOfRun } from '../../../browser/page/replays.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import type { Done } from '../../../browser/protocol/session-types.ts';
import { readRecording, refuse } from '../../../lab/recording/recording-format.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { LessonProgress } from '../../../scenes/from-run/reenact.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { actionsOf } from '../../../sim/actions.ts';
import { isPhoneNow } from '../../components/use-size.ts';
import { isCurrent, openHelp, useNavigation } from '../../navigation/navigate.ts';
import { closeNotice, showNotice, updateNotice, type PageNotice } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { openNewLesson } from '../../state/library/editor-store.ts';
import { customLesson, freeSceneId, storeScene } from '../../state/library/custom-scenes.ts';
import { REFUSED, useViewer } from '../../state/selection/viewer-store.ts';
import { viewNow } from '../../state/view/use-view.ts';
import { cutOf } from '../act-in-past.ts';
import { download } from '../report-and-save.ts';
import { openScene } from './scene-player.ts';

const ID_STEM = 'my-run';

let saving: AbortController | null = null;

/** Shows a notice with Cancel while `work` runs. `work` returns null if canceled. A newer save cancels an older one. */
async function withProgress(
  titles: { readonly working: string; readonly refused: string },
  work: (signal: AbortSignal, report: (text: string) => void) => Promise<Done | null>,
): Promise<void> {
  saving?.abort();
  const controller = new AbortController();
  saving = controller;
  const notice: PageNotice = {
    topic: 'saving',
    icon: 'slow',
    tone: 'replication',
    head: titles.working,
    text: t('Loom is replaying what you did.'),
    cannotClose: true,
    buttons: [{ label: t('Cancel'), run: () => controller.abort() }],
  };
  showNotice(notice);
  const report = (text: string): void => updateNotice({ ...notice, text });
  const done = await asWork('saving', work(controller.signal, report)).catch((error: unknown) =>
    refuse(String(error)),
  );
  if (saving !== controller) return;
  closeNotice('saving');
  if (done?.ok === false) showNotice({ ...REFUSED, head: titles.refused, text: done.reason });
}

const progressWords = ({ action, count, isAgain }: LessonProgress): string =>
  isAgain
    ? t('Loom is trying action {action} of {count} again, to reach your result.', { action, count })
    : t('Loom is replaying action {action} of {count}.', { action, count });

/** The editor is not available on phones, so the lesson is played there instead. */
function openSaved(scene: Scene): void {
  const lesson = customLesson(scene.id);
  if (isPhoneNow() || lesson === undefined) openScene(scene);
  else openNewLesson(lesson);
}

export function saveAsLesson(live: Live): Promise<void> {
  const { session, source } = live;
  const { visit } = useNavigation.getState();
  const titles = { working: t('Making a lesson.'), refused: t('Loom could not make a lesson.') };
  return withProgress(titles, async (signal, report) => {
    const cut = cutOf(source);
    const isWatched = useScene.getState().watched !== null;
    const { view: chosen, region } = useViewer.getState();
    // Do not save the default view of a run opened from a chart, because the author did not choose it.
    const view = chosen === null && isWatched ? undefined : viewNow(live);
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return read;
    // In a run opened from a chart, ignore a playhead still at the first action, or the lesson would have one step.
    const firstAt = actionsOf(read.recording.commands)[0]?.at ?? 0;
    const until = isWatched && cut && cut.at <= firstAt ? null : cut;
    const result = await sceneOfRun(
      read.recording,
      { id: ID_STEM, until, view, region },
      (progress) => report(progressWords(progress)),
      signal,
    );
    if (!result?.ok) return result;
    // Choose the id only now, because another tab may have used a free id during the replay.
    const scene = storeScene({ ...result.scene, id: freeSceneId(ID_STEM) });
    // If the user has moved on to another screen, do not navigate away from it.
    if (isCurrent(visit)) openSaved(scene);
    else
      showNotice({
        icon: 'book',
        text: t('Your lesson “{title}” is ready.', { title: sceneTitle(scene) }),
        buttons: [{ label: t('Open'), isMain: true, run: () => openSaved(scene) }],
      });
    if (result.warnings.length > 0) showNotice({ icon: 'book', text: paragraph(result.warnings) });
    return result;
  });
}

export function saveAsDemo({ session }: Live): Promise<void> {
  const titles = { working: t('Making a demo.'), refused: t('Loom could not make a demo.') };
  return withProgress(titles, async (signal) => {
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return read;
    const result = await demoOfRun(read, __BUILD_ID__, signal);
    if (!result?.ok) return result;
    // Make the name unique, or the browser would save it as `loom.spec (1).ts`, which Playwright does not pick up.
    const name = `loom-${result.hash.slice(0, 6)}.spec.ts`;
    download(result.text, name, 'text/plain');
    const saved = t('Saved {name}. Install Loom and Playwright, then run “npx playwright test”.', {
      name,
    });
    showNotice({
      text: paragraph([saved, ...result.warnings]),
      buttons: [{ label: t('How to install'), run: () => openHelp('demos.md') }],
    });
    return result;
  });
}
