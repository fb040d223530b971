// Sets the browser tab's title to the screen's name, so that tabs, bookmarks and history entries can be told apart.

import { onLanguageChange, t } from '../../language/translate.ts';
import { routeNow, useNavigation } from '../navigation/navigate.ts';
import { teachersPageName } from '../navigation/page-names.ts';
import type { Route } from '../navigation/route.ts';
import { useScene } from '../state/lesson/scene-store.ts';

/** Returns null on the first screen, and while a screen's title is not known yet. */
async function nameOf(route: Route): Promise<string | null> {
  switch (route.screen) {
    case 'first':
    case 'join':
      return null;
    case 'bench':
      return route.traffic ? t('Traffic') : t('Workbench');
    case 'watch':
      return t('Workbench');
    case 'bank':
      return t('The bank');
    case 'course':
      return t('Course');
    case 'operators':
      return t('For operators');
    case 'teachers':
      return route.page === undefined ? t('For teachers') : teachersPageName(route.page);
    case 'slides':
      return t('Talk');
    case 'schedule':
      return t('Schedule');
    case 'odds':
      return t('When was it decided?');
    case 'work':
      return teachersPageName('gradebook');
    case 'editor':
      return t('Write a lesson');
    case 'scene':
    case 'hand-in':
    case 'run': {
      const { scene } = useScene.getState();
      return scene && (await import('../../scenes/scene-words.ts')).sceneTitle(scene);
    }
    case 'rule':
      return (await import('../state/library/custom-exercises.ts')).exerciseTitle(route.name);
    case 'experiment': {
      const { experimentAt } = await import('../actions/lesson/experiment-address.ts');
      const found = await experimentAt(route.source);
      return found.ok ? found.experiment.title : null;
    }
    case 'puzzle':
      return (await import('../actions/puzzle-address.ts')).puzzleTitleAt(route.source);
    case 'assignment':
    case 'task':
      return (await import('../screens/homework/homework-store.ts')).homeworkTitle(route);
  }
}

async function showTitle(): Promise<void> {
  const route = routeNow();
  // Ignore load failures here, because the screen reports them itself.
  const name = await nameOf(route).catch(() => null);
  // Untranslated: Loom is a name.
  if (route === routeNow()) document.title = name === null ? 'Loom' : t('{name} · Loom', { name });
}

export function followTitle(): void {
  onLanguageChange(() => void showTitle());
  useNavigation.subscribe(() => void showTitle());
  useScene.subscribe(({ scene }, before) => scene !== before.scene && void showTitle());
  void showTitle();
}
