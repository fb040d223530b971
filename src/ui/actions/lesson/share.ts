// Copies a link or embed code for the open lesson, or for the cluster as it is on the screen. A run that is too long for a
// link is offered as a file.

import { create } from 'zustand';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { clock } from '../../../projections/state/format.ts';
import { download } from '../report-and-save.ts';
import { saveScene } from './scene-file.ts';
import { placeNow } from '../../state/lesson/scene-places.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { copy } from '../../platform/copy.ts';
import { copyEmbedCode } from '../../platform/embed-code.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { showStatus } from '../../state/selection/viewer-store.ts';
import { t } from '../../../language/translate.ts';
import { noticesNow, showNotice, updateNotice } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { lessonView, linkToScreen } from '../screen-link.ts';
import { addressOf } from '../../platform/public-address.ts';

export interface TooLongProps {
  readonly reason: string;
  readonly recording: string;
}

export const useTooLong = create<{ tooLong: TooLongProps | null }>()(() => ({ tooLong: null }));

export const RECORDING_FILE = 'moment.loom.json';

export const embedLesson = (scene: Scene, address: string): void =>
  copyEmbedCode(address, sceneTitle(scene));

export function embedMoment(query: string, at: number, warning: string | null = null): void {
  const title = t('A TiKV cluster at {time}\u00a0s', { time: clock(at) });
  copyEmbedCode(addressOf(query), title, warning);
}

export function showLessonLink(scene: Scene, address: string): void {
  // The student's copy needs the console's verbs, which the first screen must not wait for.
  const save = (): void =>
    void import('../../../scenes/for-students.ts').then(({ forClass }) =>
      saveScene(forClass(scene)),
    );
  void copy({
    text: address,
    title: t('Link to this lesson'),
    about: t('This link opens the lesson where it is now.'),
    link: { save, embed: () => embedLesson(scene, address) },
    feedback: 'dialog',
  });
}

/** Copies a link from `screen-link.ts` to the cluster at time `at`. Saving it as a file uses the link's recording, even if the cluster has moved on. */
export function copyMoment(
  query: string,
  at: number,
  feedback: 'note' | 'caller',
  warning: string | null = null,
): Promise<boolean> {
  const save = async () => {
    const [{ readLink }, { writeRecording }] = await Promise.all([
      import('../../../lab/recording/moment-link.ts'),
      import('../../../lab/recording/recording-format.ts'),
    ]);
    const read = readLink(query);
    if (read.ok) download(writeRecording(read.moment.recording, read.moment.hash), RECORDING_FILE);
    else showStatus('share', read.reason, true);
  };
  return copy({
    text: addressOf(query),
    title: t('Link to {time}\u00a0s', { time: clock(at) }),
    about: t('This link opens the cluster at {time}\u00a0s.', { time: clock(at) }),
    link: { save: () => void save(), embed: () => embedMoment(query, at, warning), warning },
    feedback,
  });
}

/** The open lesson or challenge, as long as its cluster has only followed the script. */
export function unchangedLesson(): Scene | null {
  const { scene, touched, handIn } = useScene.getState();
  const hasActed = touched || (useAttempt.getState().attempt?.actions ?? 0) > 0;
  return hasActed || handIn !== null ? null : scene;
}

/** Shares the open lesson or, if the user has changed its cluster, the cluster's current state. */
export async function share(live: Live, form: 'link' | 'embed' = 'link'): Promise<void> {
  const { session } = live;
  const shown = unchangedLesson();
  const view = shown && lessonView(live);
  if (shown !== null && view !== null) {
    const { sceneAddress, sceneToShare } = await import('./scene-address.ts');
    const current = sceneToShare(shown);
    if (!current.ok) return showNotice({ text: current.reason });
    const { scene } = current;
    const lesson = sceneAddress(scene, placeNow(useScene.getState()), view);
    const show = form === 'link' ? showLessonLink : embedLesson;
    if (lesson.ok) return show(scene, lesson.address);
  }
  const link = await linkToScreen(live);
  if (!link.ok) {
    const { reason, recording } = link;
    if (recording === null) return showStatus('share', reason, true);
    return useTooLong.setState({ tooLong: { reason, recording } });
  }
  const { at, query } = link;
  if (form === 'embed') return embedMoment(query, at, expiryWarning(session));
  if (!(await copyMoment(query, at, 'caller', expiryWarning(session)))) return;
  const time = clock(at);
  const warning = noticesNow().find(({ topic }) => topic === 'copy');
  // If a warning about the link is showing, add the confirmation to it instead of covering it.
  if (warning !== undefined)
    return updateNotice({ ...warning, head: t('Copied a link to {time}\u00a0s.', { time }) });
  showNotice({
    text: t(
      'Copied a link to {time}\u00a0s ({length} characters). It opens this cluster at that moment.',
      { time, length: addressOf(query).length },
    ),
  });
}

/** Warns if the link points to a playground's server, because the link stops working when the playground exits. */
function expiryWarning(session: Session): string | null {
  const isServed = (session.state().playground?.link ?? 'absent') !== 'absent';
  return isServed && new URL(addressOf('')).origin === location.origin
    ? t('It needs this playground’s page, which ends with the playground.')
    : null;
}
