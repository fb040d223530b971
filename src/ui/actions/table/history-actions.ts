// Defines the actions on a cluster's histories (alternative timelines). The menu appears once it has two histories.

import { historyName } from '../../../lab/histories/history.ts';
import { t } from '../../../language/translate.ts';
import { openDialog } from '../../state/selection/dialogs.ts';
import type { Live } from '../../state/cluster/live.ts';
import { openHistory } from '../history-note.ts';
import type { Action } from './action.ts';

/** Placement for actions that have a dedicated control instead of a menu entry. */
const OWN = { place: 'own', section: 'histories', icon: 'branch' } as const;

export function historyActions({ session }: Live): Action[] {
  const { histories } = session.state();
  const others = histories.filter(
    ({ kind, undone, live }) => kind === 'earlier' && undone === undefined && !live,
  );
  return [
    ...others.map((history): Action => ({
      ...OWN,
      id: `history-${history.number}`,
      label: t('Go to {history}', { history: historyName(history) }),
      run: () => void openHistory(session, history.number),
    })),
    {
      ...OWN,
      id: 'histories',
      label: t('Name, share or delete histories'),
      unavailable:
        histories.length < 2
          ? t('There is only one history. Act in the past to start another.')
          : undefined,
      run: () => openDialog('histories'),
    },
  ];
}
