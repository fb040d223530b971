// Notices about this tab's connection to a playground, which is a cluster that outside programs use.

import {
  isCatchingUp,
  pauseWarning,
  type PlaygroundConnection,
} from '../../../browser/protocol/session-types.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { toggleTime } from '../../actions/playground.ts';
import { saveRun } from '../../actions/report-and-save.ts';
import { useIsPast, useSession, useSessionState } from '../../state/cluster/live.ts';
import { PersistentNotice } from './persistent-notice.ts';

const DISCONNECTED_WORDS = {
  private: () => ({
    head: t('This is a private copy.'),
    text: t('It runs only in this tab, without your program. The playground goes on unchanged.'),
  }),
  ended: () => ({
    head: t('The connection to the playground has ended.'),
    text: t('This tab keeps the run as far as it came, until you reload.'),
  }),
  differs: () => ({
    head: t('This tab’s copy differs from the playground, so it has stopped following.'),
    text: t(
      'Reload the page. If it happens again, that is a bug in Loom. Your program is not affected.',
    ),
  }),
} as const;

export function PlaygroundNotices({ playground }: { readonly playground: PlaygroundConnection }) {
  const session = useSession();
  const { link, isClosed } = playground;
  if (link === 'connecting' || link === 'absent') return null;
  if (link === 'following' && !isClosed) return <WhileFollowing {...playground} />;
  const why = link === 'following' ? 'ended' : link;
  const rejoin = link === 'private' ? t('Back to the playground') : t('Connect again');
  return (
    <PersistentNotice
      topic={`playground-${why}`}
      {...DISCONNECTED_WORDS[why]()}
      cannotClose
      buttons={[
        { label: t('Save the run'), run: () => void saveRun(session) },
        { label: rejoin, run: () => void session.playground.rejoin() },
      ]}
    />
  );
}

function WhileFollowing(following: PlaygroundConnection) {
  const { paused, behind, mayCommand, rolledOver } = following;
  const session = useSession();
  const { playing } = useSessionState();
  const isPast = useIsPast();
  const count = rolledOver?.skipped ?? 0;
  return (
    <>
      {!mayCommand && (
        <PersistentNotice
          topic="playground-watches"
          icon="eye"
          head={t('This tab can only watch.')}
          text={t(
            'To give commands, open the address that the playground printed, with its secret.',
          )}
        />
      )}
      {rolledOver !== null && (
        <PersistentNotice
          topic="playground-segment"
          head={t('The playground’s recording was full, so a new segment began.')}
          text={paragraph([
            t(
              'Your data is intact, and your program was not disturbed. Earlier calls are no longer listed.',
            ),
            count === 0
              ? null
              : t(
                  'This tab was behind, and skipped {count, plural, one {# command} other {# commands}}.',
                  { count },
                ),
          ])}
        />
      )}
      {paused && (
        <PersistentNotice
          topic="playground-paused"
          icon="pause"
          head={t('The playground is paused.')}
          text={pauseWarning()}
          cannotClose
          buttons={[{ label: t('Run the cluster'), run: () => toggleTime(session) }]}
        />
      )}
      {!paused && !playing && !isPast && (
        <PersistentNotice
          topic="playground-held"
          icon="pause"
          head={t('This tab is holding still.')}
          text={t('The cluster keeps running.')}
          cannotClose
          buttons={[{ label: t('Back to live'), run: () => session.play() }]}
        />
      )}
      {playing && !isPast && isCatchingUp(following) && (
        <PersistentNotice
          topic="playground-behind"
          icon="slow"
          head={t('This tab is {behind}\u00a0s behind the cluster.', { behind })}
          text={t('It is catching up. Your program doesn’t wait for it.')}
          cannotClose
        />
      )}
    </>
  );
}
