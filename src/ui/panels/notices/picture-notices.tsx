// Renders the notice bar for a screen that shows a cluster, including the notice for viewing the past.

import { useMemo, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  useNotices,
  noticesNow,
  type PageNotice,
  type NoticeButton,
} from '../../platform/notices.ts';
import { isFollowing } from '../../actions/playground.ts';
import { Button } from '../../components/button.tsx';
import { useWhyMarks } from '../../state/selection/why-marks.ts';
import { useLive, useReplayedStory, useFromSource } from '../../state/cluster/live.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { NoticeBar, useNewestNotice, useOwnNoticeBar } from './notice-bar.tsx';

interface Props {
  /** A notice to show in place of all others. */
  readonly first?: PageNotice | null;
  /** How to keep the picture from jumping when a notice appears: reserve a full row, or a slim one. */
  readonly room?: 'kept' | 'slim' | undefined;
}

export function PictureNotices({ first = null, room }: Props): ReactNode {
  useOwnNoticeBar();
  const { notice, more } = usePastOr(useNewestNotice());
  // A persistent notice is long, and the button that counts such notices needs a full row.
  const isLasting = useNotices(({ notices }) => notices.some(({ topic }) => topic !== undefined));
  return (
    <NoticeBar notice={first ?? notice} room={room === 'slim' && isLasting ? undefined : room}>
      {first === null && more}
    </NoticeBar>
  );
}

interface BarContent {
  readonly notice: PageNotice | undefined;
  /** Rendered after the notice's own buttons. */
  readonly more: ReactNode;
}

/** Returns the “looking at the past” notice if it applies. A newer notice replaces it, but keeps “Back to now”. */
function usePastOr(newest: PageNotice | undefined): BarContent {
  const { session, source } = useLive();
  const isReplaying = useFromSource(({ looking }) => looking?.replaying);
  const story = useReplayedStory();
  const { phone } = useScreenKind();
  const winRecord = useAttempt(({ winningRecord }) => winningRecord);
  const isWin = useFromSource(
    ({ lookBack }) => winRecord !== null && lookBack.isAtRecord(winRecord),
  );
  // A click on an older row of the story lands here too, which would otherwise pass for that row's moment.
  const isOldest = useFromSource(
    ({ looking, lookBack }) =>
      looking !== null && looking.at > 0 && looking.at <= lookBack.begins(),
  );
  const isPast = isReplaying !== undefined;
  const step = useWhyMarks(({ marks }) => marks?.current ?? null);
  // Remember the notices that were open when the past view or its step last changed, to recognize newer ones.
  const older = useMemo(() => ({ isPast, step, notices: noticesNow() }), [isPast, step]);
  // On a phone, hide the notice while a challenge's winning moment is shown, because the diagram needs the space.
  if (!isPast || (isWin && phone)) return { notice: newest, more: null };
  const label = t('Back to now');
  const run = (): void => source.lookBack.backToNow();
  const isSame = (old: PageNotice): boolean =>
    old === newest || (old.topic !== undefined && old.topic === newest?.topic);
  if (newest !== undefined && !older.notices.some(isSame)) {
    const more = (
      <Button look="small" onClick={run}>
        {label}
      </Button>
    );
    return { notice: newest, more };
  }
  const back: NoticeButton = { label, run, isMain: true, hint: 'End' };
  const past = { icon: 'clock', cannotClose: true } as const;
  if (step !== null) {
    const text = t('You are looking at step {step}, in the past.', { step: step + 1 });
    return { notice: { ...past, text, buttons: [back] }, more: null };
  }
  if (isWin) {
    const text = t('This is the winning moment.');
    return { notice: { ...past, text, buttons: [{ label, run }] }, more: null };
  }
  const replay: NoticeButton = {
    label: isReplaying ? t('Pause') : t('Play from here'),
    icon: isReplaying ? 'pause' : 'play',
    run: () => source.lookBack.toggleReplay(),
  };
  const more = (
    <span className="notice-aside">
      {isFollowing(session.state())
        ? t('Acting here makes a private copy.')
        : t('Acting here starts a new history.')}
    </span>
  );
  const text = {
    none: isOldest
      ? t('This is the oldest moment that Loom can still show.')
      : t('You are looking at the past.'),
    whole: t('This is a replay.'),
    shortened: t('This run is long, so only its last part is replayed.'),
  }[story ?? 'none'];
  return { notice: { ...past, text, buttons: [back, replay] }, more };
}
