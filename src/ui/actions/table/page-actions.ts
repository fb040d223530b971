// The actions that lead to another screen, or change how the page looks.

import { t } from '../../../language/translate.ts';
import {
  isPackaged,
  navigate,
  openHelp,
  openList,
  routeNow,
  setMode,
} from '../../navigation/navigate.ts';
import { isOnBench, kindOf, type Route } from '../../navigation/route.ts';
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
    ...(isPackaged() ? [] : doorActions()),
  ];
}

/** The two doors of the course, and the teachers' pages behind one of them. */
function doorActions(): Action[] {
  const door = (id: string, label: string, route: Route): Action => ({
    ...OWN,
    id,
    label,
    icon: 'book',
    run: () => navigate(route),
  });
  return [
    { ...door('operators', t('For operators'), { screen: 'operators' }), keywords: ['Operations'] },
    {
      ...door('teachers', t('For teachers'), { screen: 'teachers' }),
      keywords: [
        'Open a lesson from a file',
        'Open a rule exercise',
        'Save what I did',
        'Your own lessons',
      ],
    },
    door('handouts', t('Handouts'), { screen: 'teachers', page: 'handouts' }),
    door('class-links', t('Class links'), { screen: 'teachers', page: 'links' }),
    door('hand-ins', t('Hand-ins'), { screen: 'teachers', page: 'hand-ins' }),
    door('assignments', t('Assignments'), { screen: 'teachers', page: 'assignments' }),
    door('gradebook', t('Gradebook'), { screen: 'teachers', page: 'gradebook' }),
    door('write-lesson', t('Write a lesson'), { screen: 'editor' }),
  ];
}
