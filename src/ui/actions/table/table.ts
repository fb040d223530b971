// The table of actions, as they stand at the moment on the screen.

import { usePanels } from '../../viewer/panels.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import type { Live } from '../../world/live.ts';
import type { Action, MenuName } from './action.ts';
import { panelActions } from './panel-actions.ts';
import { viewActions } from './view-actions.ts';

export const allActions = (_live: Live): Action[] => [
  ...viewActions(useViewer.getState().view ?? 'ring'),
  ...panelActions(usePanels.getState()),
];

export const menuActions = (live: Live, menu: MenuName): Action[] =>
  allActions(live).filter(({ place }) => place === menu);
