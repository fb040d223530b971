// What a tab has to say about the playground that it follows, or no longer follows.

import { useState } from 'react';
import {
  isCatchingUp,
  PAUSE_WARNING,
  type Following,
} from '../../browser/protocol/session-types.ts';
import { plural } from '../../projections/state/format.ts';
import { Button } from '../kit/button.tsx';
import { useIsPast, useSession, useSessionState } from '../world/live.ts';
import { toggleTime } from '../actions/playground.ts';
import { saveRun } from '../actions/say-done.ts';
import { Box } from './notice-box.tsx';

const LEFT = {
  private: {
    head: 'This is a private copy.',
    text: 'It runs only in this tab, without your program. The playground goes on unchanged.',
  },
  ended: {
    head: 'The connection to the playground has ended.',
    text: 'This tab keeps the run as far as it came, until you reload.',
  },
  differs: {
    head: 'This tab’s copy differs from the playground, so it has stopped following.',
    text: 'Reload the page. If it happens again, that is a bug in Loom. Your program is not affected.',
  },
} as const;

export function PlaygroundNotices({ playground }: { readonly playground: Following }) {
  const session = useSession();
  const { link, isClosed } = playground;
  if (link === 'connecting' || link === 'absent') return null;
  if (link === 'following' && !isClosed) return <WhileFollowing {...playground} />;
  return (
    <Box {...LEFT[link === 'following' ? 'ended' : link]}>
      <Button look="small" onClick={() => void saveRun(session)}>
        Save the run
      </Button>
      <Button look="small" onClick={() => void session.playground.rejoin()}>
        {link === 'private' ? 'Back to the playground' : 'Connect again'}
      </Button>
    </Box>
  );
}

function WhileFollowing(following: Following) {
  const { paused, behind, mayCommand, rolledOver } = following;
  const session = useSession();
  const { playing } = useSessionState();
  const isPast = useIsPast();
  const [closed, setClosed] = useState({ watch: false, rollOver: false });
  const missed = rolledOver?.skipped ?? 0;
  return (
    <>
      {paused && (
        <Box head="The playground is paused." text={PAUSE_WARNING}>
          <Button look="small" onClick={() => toggleTime(session)}>
            Run the cluster
          </Button>
        </Box>
      )}
      {!paused && !playing && !isPast && (
        <Box head="This tab is holding still." text="The cluster keeps running.">
          <Button look="small" onClick={() => session.play()}>
            Back to live
          </Button>
        </Box>
      )}
      {playing && !isPast && isCatchingUp(following) && (
        <Box
          head={`This tab is ${behind}\u00a0s behind the cluster.`}
          text="It is catching up. Your program doesn’t wait for it."
        />
      )}
      {rolledOver !== null && !closed.rollOver && (
        <Box
          head="The playground’s recording was full, so a new segment began."
          text={`Your data is intact, and your program was not disturbed. Earlier calls are no longer listed.${
            missed === 0 ? '' : ` This tab was behind, and skipped ${plural(missed, 'command')}.`
          }`}
          onClose={() => setClosed({ ...closed, rollOver: true })}
        />
      )}
      {!mayCommand && !closed.watch && (
        <Box
          head="This tab can only watch."
          text="To give commands, open the address that the playground printed, with its secret."
          onClose={() => setClosed({ ...closed, watch: true })}
        />
      )}
    </>
  );
}
