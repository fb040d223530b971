// The menu for switching between a cluster's histories (branches of its run). It appears once there are at least two.

import { t } from '../../../language/translate.ts';
import { historyName } from '../../../lab/histories/history.ts';
import { originWords } from '../../../lab/histories/history-words.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { openHistory } from '../../actions/history-note.ts';
import { openDialog } from '../../state/selection/dialogs.ts';
import { useSession, useSessionState } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';

export function HistoriesMenu({ short }: { readonly short: boolean }) {
  const hidesLines = useScene(isCaseOpen);
  const session = useSession();
  const { histories } = useSessionState();
  const live = histories.find((history) => history.live);
  if (live === undefined || histories.length < 2) return null;
  const undone = histories.filter((history) => history.undone !== undefined).length;
  const shown = histories.filter((each) => each.kind === 'earlier' && each.undone === undefined);
  return (
    <Menu
      className="menu floating histories-menu"
      opener={
        <Button
          look={short ? 'bare' : 'plain'}
          icon="branch"
          className="histories-trigger"
          data-named={!short || undefined}
          aria-label={t('Histories: you are in {name}', { name: historyName(live) })}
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
          onSelect={() => void (history.live || openHistory(session, history.number))}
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
        aside={undone === 0 ? null : t('{count} undone', { count: undone })}
        onSelect={() => openDialog('histories')}
      >
        {t('Name, share or delete')}
      </MenuItem>
    </Menu>
  );
}
