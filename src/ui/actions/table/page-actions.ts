// Defines the actions that go to another screen or change the page's appearance.

import { t } from '../../../language/translate.ts';
import { newExperiment } from '../../../lessons/experiments/new-experiment.ts';
import {
  isPackaged,
  navigate,
  openHelp,
  openList,
  routeNow,
  setMode,
} from '../../navigation/navigate.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { isOnBench, routeKindOf, type Route } from '../../navigation/route.ts';
import { chooseLanguage, otherLanguages } from '../../platform/language.ts';
import { setTheme, useViewer } from '../../state/selection/viewer-store.ts';
import { chooseScreen, openWorkbench } from '../cluster-screen.ts';
import type { Action } from './action.ts';

const PAGE = { place: 'page', section: 'side' } as const;
/** Placement for actions that have a dedicated control instead of a menu entry. */
const OWN = { place: 'own', section: 'page' } as const;

export const courseAction = (): Action => ({
  ...PAGE,
  id: 'course',
  label: t('Course'),
  icon: 'book',
  keywords: [t('Lessons')],
  run: openList,
});

/** These actions need no cluster, so they also work on the course and teachers' pages. */
export function pageActions(): Action[] {
  const isDark = useViewer.getState().theme === 'dark';
  const route = routeNow();
  const isInScene = routeKindOf(route) === 'scene' && route.screen !== 'watch';
  const screenSwitch: Action = isOnBench(route)
    ? {
        ...OWN,
        id: 'first-screen',
        label: isInScene ? t('Show the lesson without tools') : t('Show the first screen'),
        icon: 'stage',
        keywords: [t('Fewer tools')],
        run: () => (isInScene ? setMode({ tools: false }) : chooseScreen('first')),
      }
    : {
        ...OWN,
        id: 'workbench',
        label: t('Workbench'),
        icon: 'panels',
        keywords: [t('All tools')],
        run: () => (isInScene ? setMode({ tools: true }) : openWorkbench()),
      };
  return [
    ...languageActions(),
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
    screenSwitch,
    ...(isPackaged() ? [] : linkActions()),
  ];
}

const languageActions = (): Action[] =>
  otherLanguages().map(({ code, name }) => ({
    ...PAGE,
    id: `language-${code}`,
    label: name,
    title: t('Language: {name}', { name }),
    icon: 'language',
    // Untranslated: users who cannot read the page's language are likely to search for the English word.
    keywords: ['Language'],
    run: () => void chooseLanguage(code),
  }));

const linkAction = (id: string, label: string, route: Route): Action => ({
  ...OWN,
  id,
  label,
  icon: 'book',
  run: () => navigate(route),
});

/** Links to the pages for operators and teachers, and to the editors. */
function linkActions(): Action[] {
  return [
    {
      ...linkAction('operators', t('For operators'), { screen: 'operators' }),
      keywords: [t('Operations (context: running a cluster)')],
    },
    ...(offersTeaching() ? teachingActions() : []),
    {
      ...linkAction('new-experiment', t('Make your own experiment'), {
        screen: 'experiment',
        source: newExperiment.id,
      }),
      icon: 'flask',
      keywords: [t('New experiment')],
    },
  ];
}

const teachingActions = (): Action[] => [
  {
    ...linkAction('teachers', t('For teachers'), { screen: 'teachers' }),
    keywords: [
      t('Workshop plans'),
      t('Run sheet'),
      t('Open a lesson from a file'),
      t('Open a rule exercise'),
      t('Your own lessons'),
    ],
  },
  linkAction('handouts', t('Handouts'), { screen: 'teachers', page: 'handouts' }),
  linkAction('class-links', t('Class links'), { screen: 'teachers', page: 'links' }),
  linkAction('assignments', t('Assignments'), { screen: 'teachers', page: 'assignments' }),
  {
    ...linkAction('gradebook', t('Gradebook'), { screen: 'teachers', page: 'gradebook' }),
    keywords: [t('Hand-ins'), t('Single challenges')],
  },
  {
    ...linkAction('write-lesson', t('Write a lesson'), { screen: 'editor' }),
    keywords: [t('Edit or change a lesson'), t('Copy a built-in lesson')],
  },
];
