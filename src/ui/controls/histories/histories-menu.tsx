// The menu of a cluster's histories, which appears once there are two. It switches between them, and opens their list.

import { Suspense, useState } from 'react';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { historyName, originWords } from '../../../lab/histories/history.ts';
import { Button } from '../../kit/button.tsx';
import { later } from '../../kit/later.ts';
import { Menu, MenuItem, MenuLine } from '../../kit/menu.tsx';
import { noteDone } from '../../actions/history-note.ts';
import { useSession, useSessionState } from '../../world/live.ts';
import { isCaseOpen, useScene } from '../../world/scene-store.ts';

const HistoriesDialog = later(() => import('./histories-dialog.tsx'), 'HistoriesDialog');

const open = async (session: Session, number: number): Promise<void> =>
  noteDone(session, 'opened', await session.histories.open(number));

export function HistoriesMenu({ short }: { readonly short: boolean }) {
  const hidesLines = useScene(isCaseOpen);
  const session = useSession();
  const { histories } = useSessionState();
  const [isListed, setListed] = useState(false);
  const live = histories.find((history) => history.live);
  if (live === undefined || (histories.length < 2 && !isListed)) return null;
  const undone = histories.filter((history) => history.undone !== undefined).length;
  const shown = histories.filter((each) => each.kind === 'earlier' && each.undone === undefined);
  return (
    <>
      <Menu
        className="menu floating histories-menu"
        opener={
          <Button
            look={short ? 'bare' : 'plain'}
            icon="branch"
            className="histories-trigger"
            aria-label={`Histories: you are in ${historyName(live)}`}
          >
            {!short && <span className="ellipsis">{historyName(live)}</span>}
          </Button>
        }
      >
        {shown.map((history) => (
          <MenuItem
            key={history.key}
            icon={history.live ? 'check' : 'branch'}
            aria-current={history.live || undefined}
            onSelect={() => void (history.live || open(session, history.number))}
          >
            <span className="histories-entry">
              <span className="ellipsis">{historyName(history)}</span>
              <small className="ellipsis">{originWords(history, hidesLines)}</small>
            </span>
          </MenuItem>
        ))}
        <MenuLine />
        <MenuItem
          icon="list"
          aside={undone === 0 ? null : `${undone} undone`}
          onSelect={() => setListed(true)}
        >
          Name, share or delete
        </MenuItem>
      </Menu>
      <Suspense>{isListed && <HistoriesDialog onClose={() => setListed(false)} />}</Suspense>
    </>
  );
}
