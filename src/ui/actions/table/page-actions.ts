// The actions that lead to another screen, or change how the page looks.

import { t } from '../../../language/translate.ts';
import { openHelp, openList, routeNow, setMode } from '../../navigation/navigate.ts';
import { isOnBench, kindOf } from '../../navigation/route.ts';
import { setTheme, useViewer } from '../../viewer/viewer-store.ts';
import { chooseScreen, openWorkbench } from '../cluster-screen.ts';
import type { Action } from './action.ts';

const PAGE = { place: 'page', section: 'side' } as const;
const OWN = { place: 'own', section: 'page' } as const;

export const courseAction = (): Action => ({
  ...PAGE,
  id: 'course',
  label: t('Course'),
  icon: 'book',
  keywords: ['Lessons'],
  run: openList,
});

/** They need no cluster, so they also work on the course and on the teachers' pages. */
export function pageActions(): Action[] {
  const isDark = useViewer.getState().theme === 'dark';
  const route = routeNow();
  const isInScene = kindOf(route) === 'scene';
  const other: Action = isOnBench(route)
    ? {
        ...OWN,
        id: 'first-screen',
        label: isInScene ? t('Show the lesson without tools') : t('Show the first screen'),
        icon: 'stage',
        keywords: ['Fewer tools'],
        run: () => (isInScene ? setMode({ tools: false }) : chooseScreen('first')),
      }
    : {
        ...OWN,
        id: 'workbench',
        label: t('Workbench'),
        icon: 'panels',
        keywords: ['All tools'],
        run: () => (isInScene ? setMode({ tools: true }) : openWorkbench()),
      };
  return [
    {
      ...PAGE,
      id: 'theme',
      label: isDark ? t('Light theme') : t('Dark theme'),
      icon: isDark ? 'sun' : 'moon',
      shortcut: 'Shift D',
      run: () => setTheme(isDark ? 'light' : 'dark'),
    },
    { ...PAGE, id: 'help', label: t('Help'), icon: 'help', run: () => openHelp() },
    {
      ...OWN,
      id: 'keys',
      label: t('Keyboard shortcuts'),
      icon: 'help',
      shortcut: '?',
      run: () => openHelp('workbench.md#keyboard'),
    },
    other,
  ];
}
