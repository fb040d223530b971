// Offers the user a button to return to their cluster when an action opens another one in its place.

import { isLockedOut } from '../../browser/protocol/protocol.ts';
import type { Done, Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import type { Recording } from '../../sim/recording.ts';
import { noticesNow, showNotice, type PageNotice, type NoticeButton } from '../platform/notices.ts';
import { chooseScreen } from './cluster-screen.ts';
import { reportResult } from './report-and-save.ts';

export interface ReturnOffer {
  readonly buttons: NoticeButton[];
  /** A warning that the cluster is not saved, or null if it is. */
  readonly warning: PageNotice | null;
  /** The recording that restores an in-memory cluster. */
  readonly recording?: string | null;
}

/** Builds the button that returns to the current cluster. Call it before a switch, which discards an in-memory cluster. */
export async function returnOffer(session: Session): Promise<ReturnOffer> {
  const { phase, cluster, storage } = session.state();
  if (cluster === null || isLockedOut(phase)) return { buttons: [], warning: null };
  const recording = storage.kind === 'memory' ? await session.exportRecording() : null;
  const goBack = async (): Promise<void> => {
    const opening =
      recording === null ? session.switchCluster(cluster.id) : session.importRecording(recording);
    const done = await opening;
    chooseScreen('bench');
    reportResult('open', done, '');
  };
  const buttons = [
    { label: t('Back to {cluster}', { cluster: cluster.name }), run: () => void goBack() },
  ];
  const text = t(
    'This is a new cluster. Yours is not stored, so only this note can bring it back.',
  );
  return {
    buttons,
    recording,
    warning: recording === null ? null : { topic: `back-${cluster.id}`, text, buttons },
  };
}

/**
 * Opens another cluster, and offers to return if that discards an in-memory cluster that the user has changed. Report
 * success inside `open`, because a later notice would hide the offer.
 */
export async function withReturnOffer(session: Session, open: () => Promise<Done>): Promise<Done> {
  if (session.state().phase.name !== 'running') return open();
  const { warning, recording } = await returnOffer(session);
  const before = noticesNow().map(({ topic }) => topic);
  const done = await open();
  if (!done.ok || !warning || !recording) return done;
  // Keep any new warning about the opened cluster in front of this notice.
  const givesWay = noticesNow().some(({ topic }) => topic !== undefined && !before.includes(topic));
  const { commands } = JSON.parse(recording) as Pick<Recording, 'commands'>;
  if (commands.some(({ mark }) => !mark?.isOpening)) showNotice({ ...warning, givesWay });
  return done;
}
