// Sharing: copies a link to the moment on the screen. If the history is too long for a link, a dialog offers the recording.

import { create } from 'zustand';
import { forClass } from '../../scenes/for-students.ts';
import { isOnBench } from '../navigation/route.ts';
import { routeNow } from '../navigation/navigate.ts';
import { useAttempt } from '../player/referee-store.ts';
import { t } from '../../language/translate.ts';
import { Button } from '../kit/button.tsx';
import type { Session } from '../../browser/protocol/session-types.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { clock } from '../../projections/state/format.ts';
import { useScreenKind } from '../kit/use-size.ts';
import { Window } from '../kit/window.tsx';
import { offerFile } from '../actions/say-done.ts';
import { saveScene } from '../player/scene-file.ts';
import { placeNow } from '../player/scene-places.ts';
import { useScene } from '../world/scene-store.ts';
import { copy } from '../platform/copy.ts';
import { useSession } from '../world/live.ts';
import { addressOf } from '../actions/page-link.ts';
import { showStatus } from '../viewer/viewer-store.ts';

interface TooLongProps {
  readonly reason: string;
  readonly recording: string;
}

const useTooLong = create<{ tooLong: TooLongProps | null }>()(() => ({ tooLong: null }));

const RECORDING_FILE = 'moment.loom.json';

export function showLessonLink(scene: Scene, address: string): void {
  void copy({
    text: address,
    title: 'Link to this lesson',
    about: 'This link opens the lesson where it is now.',
    link: { save: () => saveScene(forClass(scene)) },
    feedback: 'dialog',
  });
}

/** Copies a link to a moment. Its file is the recording in the link, however far the cluster has run since. */
export function copyMoment(
  fragment: string,
  at: number,
  feedback: 'note' | 'caller',
  warning: string | null = null,
): Promise<boolean> {
  const save = async () => {
    const [{ readLink }, { writeRecording }] = await Promise.all([
      import('../../lab/recording/moment-link.ts'),
      import('../../lab/recording/recording-format.ts'),
    ]);
    const read = readLink(fragment);
    if (read.ok) offerFile(writeRecording(read.moment.recording, read.moment.hash), RECORDING_FILE);
    else showStatus('share', read.reason, true);
  };
  return copy({
    text: addressOf(fragment),
    title: `Link to ${clock(at)}\u00a0s`,
    about: `This link opens the cluster at ${clock(at)}\u00a0s.`,
    link: { save: () => void save(), warning },
    feedback,
  });
}

/** Copies a link to the open lesson, unless the visitor has changed its cluster; otherwise to the moment that is shown. */
export async function share(session: Session): Promise<void> {
  const state = useScene.getState();
  const hasActed = state.touched || (useAttempt.getState().attempt?.actions ?? 0) > 0;
  if (state.scene !== null && !hasActed && state.handIn === null) {
    const { sceneAddress } = await import('../player/scene-address.ts');
    const lesson = sceneAddress(state.scene, placeNow(state));
    if (lesson.ok) return showLessonLink(state.scene, lesson.address);
  }
  const made = await session.link();
  if (!made.ok) {
    const { reason, recording } = made;
    if (recording === null) return showStatus('share', reason, true);
    return useTooLong.setState({ tooLong: { reason, recording } });
  }
  const { at, fragment } = made;
  const hasStatusLine = isOnBench(routeNow());
  if (await copyMoment(fragment, at, hasStatusLine ? 'caller' : 'note', lastingWarning(session)))
    showStatus(
      'share',
      `Copied a link to ${clock(at)}\u00a0s (${addressOf(fragment).length} characters). It opens this cluster at that moment.`,
    );
}

/** The run is in the link, but the page that opens it comes from the playground. */
function lastingWarning(session: Session): string | null {
  const isServed = (session.state().playground?.link ?? 'absent') !== 'absent';
  return isServed && new URL(addressOf('')).origin === location.origin
    ? 'It needs this playground’s page, which ends with the playground.'
    : null;
}

export function ShareButton() {
  const session = useSession();
  const { phone } = useScreenKind();
  return (
    <Button
      look={phone ? 'bare' : 'plain'}
      icon="upload"
      hint="Copy a link to the moment on the screen"
      shortcut="C"
      aria-label="Copy a link to this moment"
      onClick={() => void share(session)}
    >
      {!phone && t('Share')}
    </Button>
  );
}

const close = () => useTooLong.setState({ tooLong: null });

export function ShareDialog() {
  const { tooLong } = useTooLong();
  return (
    <Window
      className="dialog-narrow"
      title="Too long for a link"
      closes="Close"
      open={tooLong !== null}
      onClose={close}
    >
      {tooLong !== null && <TooLong {...tooLong} />}
    </Window>
  );
}

function TooLong({ reason, recording }: TooLongProps) {
  const save = () => {
    offerFile(recording, RECORDING_FILE);
    close();
  };
  return (
    <>
      <p className="dialog-text">{reason}</p>
      <div className="dialog-actions">
        <Button look="primary" icon="download" onClick={save}>
          Save the recording
        </Button>
      </div>
    </>
  );
}
