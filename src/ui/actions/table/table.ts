// The table of actions, as they stand at the moment on the screen.

import { usePanels } from '../../viewer/panels.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import type { Live } from '../../world/live.ts';
import { isCaseOpen, useScene } from '../../world/scene-store.ts';
import type { Action, MenuName } from './action.ts';
import { panelActions } from './panel-actions.ts';
import { ruleActions } from './rule-actions.ts';
import { evictionAction } from './scheduler-actions.ts';
import { viewActions } from './view-actions.ts';

export const allActions = (live: Live): Action[] => [
  ...viewActions(useViewer.getState().view ?? 'ring'),
  ...panelActions(usePanels.getState()),
  ...ruleActions(live.source.world.broken, isCaseOpen(useScene.getState())),
  evictionAction(live.source.world),
];

export const menuActions = (live: Live, menu: MenuName): Action[] =>
  allActions(live).filter(({ place }) => place === menu);
