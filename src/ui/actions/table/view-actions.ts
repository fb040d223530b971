// The actions that choose a view.

import { t } from '../../../language/translate.ts';
import {
  FIGURE_NAMES,
  tabOf,
  VIEW_NAMES,
  type FigureName,
  type ViewName,
} from '../../../projections/views/names.ts';
import { VIEWS } from '../../../projections/views/registry.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { openedByTab } from '../../state/view/use-view.ts';
import type { Action } from './action.ts';

function figureAction(name: FigureName, shown: ViewName): Action {
  return {
    id: `figure-${name}`,
    ...VIEWS[name].entry(),
    icon: 'book',
    place: 'panels',
    section: 'figures',
    heading: t('A figure from the lessons'),
    // Untranslated: it is a console line.
    line: `figure ${name}`,
    isOn: name === shown,
    run: () => setViewer({ view: name === shown ? null : name }),
  };
}

export const figureActions = (shown: ViewName): Action[] =>
  FIGURE_NAMES.map((name) => figureAction(name, shown));

export const viewActions = (shown: ViewName, hasCalls: boolean): Action[] =>
  VIEW_NAMES.flatMap((view): Action | [] => {
    const row = VIEWS[view];
    if (!('tab' in row) || ('needsProgram' in row && !hasCalls)) return [];
    const { entry, tab } = row;
    return {
      ...entry(),
      id: `view-${view}`,
      icon: tab.icon,
      place: 'views',
      section: 'views',
      shortcut: `Alt ${tab.digit}`,
      ...('formerName' in tab && { keywords: [tab.formerName] }),
      isOn: view === tabOf(shown),
      run: () => setViewer({ view: openedByTab(view) }),
    };
  });
