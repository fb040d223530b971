// Defines the actions that switch between the workbench's views and figures.

import { t } from '../../../language/translate.ts';
import {
  FIGURE_NAMES,
  tabOf,
  VIEW_NAMES,
  type ViewName,
} from '../../../projections/pictures/views/names.ts';
import { VIEWS } from '../../../projections/pictures/views/view-table.ts';
import { DESELECTED, setViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { isNonClusterView, openedByClusterTab, openedByTab } from '../../state/view/use-view.ts';
import type { Action } from './action.ts';

export const figureActions = (shown: ViewName): Action[] =>
  FIGURE_NAMES.map((name) => ({
    id: `figure-${name}`,
    ...VIEWS[name].entry(),
    icon: 'book',
    place: 'panels',
    section: 'figures',
    // Untranslated: it is a console line.
    line: `figure ${name}`,
    isOn: name === shown,
    run: () => setViewer({ view: name === shown ? null : name }),
  }));

const openCluster = (live: Live): void => setViewer({ view: openedByClusterTab(live) });

/** Toggles between the cluster and the Race view of its transactions. */
export const raceSwitch = (shown: ViewName): Action => ({
  id: 'race-switch',
  label: t('Switch between the cluster and Race'),
  icon: 'lock',
  place: 'own',
  section: 'picture',
  shortcut: 'Shift T',
  run: shown === 'race' ? openCluster : () => setViewer({ view: 'race' }),
});

const clusterTab = (shown: ViewName): Action => ({
  id: 'view-cluster',
  label: t('Cluster'),
  title: t('Cluster: stores, Regions, keys and locks'),
  icon: 'panels',
  place: 'views',
  section: 'views',
  isOn: !isNonClusterView(shown) || shown === 'trace',
  run: openCluster,
});

export const viewActions = (shown: ViewName, hasCalls: boolean): Action[] => [
  clusterTab(shown),
  ...registeredViews(shown, hasCalls),
];

export const tabActions = (shown: ViewName, hasCalls: boolean): Action[] =>
  viewActions(shown, hasCalls).filter(({ place }) => place === 'views');

const registeredViews = (shown: ViewName, hasCalls: boolean): Action[] =>
  VIEW_NAMES.flatMap((view): Action | [] => {
    const row = VIEWS[view];
    if (!('tab' in row) || ('needsProgram' in row && !hasCalls)) return [];
    const { entry, tab } = row;
    return {
      ...entry(),
      id: `view-${view}`,
      icon: tab.icon,
      // The cluster's views share the Cluster tab, so they get no tabs of their own.
      place: isNonClusterView(view) ? 'views' : 'own',
      section: 'views',
      shortcut: `Alt ${tab.digit}`,
      isOn: view === tabOf(shown),
      // Clear the selection when opening the step table, so that it does not cover the headline that explains each step.
      run: () => setViewer({ view: openedByTab(view), ...(view === 'steps' && DESELECTED) }),
    };
  });
