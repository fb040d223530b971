// Chooses the section of the manual that Help opens for the current screen.

import { viewRowOf, type ViewName } from '../../../projections/pictures/views/names.ts';
import { isOnBench, type Route, type TeachersPage } from '../../navigation/route.ts';

export interface HelpContext {
  readonly route: Route;
  /** The workbench's view, or null if the user has not chosen one. */
  readonly view: ViewName | null;
  readonly scene: 'lesson' | 'challenge' | 'story' | 'drill' | null;
  readonly isWhyOpen: boolean;
  /** Whether an outside program is the client. */
  readonly isPlayground: boolean;
}

const TEACHERS: Readonly<Record<TeachersPage, string>> = {
  'run-sheet': 'teaching.md#plans',
  handouts: 'teaching.md#hand-out-lessons',
  links: 'teaching.md#hand-out-lessons',
  'hand-ins': 'grading.md#single-challenges',
  assignments: 'homework.md#set-an-assignment',
  gradebook: 'grading.md#grade-an-assignment',
};

const SCENES: Readonly<Record<NonNullable<HelpContext['scene']>, string>> = {
  lesson: 'course.md#lessons',
  challenge: 'course.md#challenges',
  story: 'course.md#true-stories',
  drill: 'course.md#drills',
};

const viewPlace = (view: ViewName | null): string =>
  view === null ? 'workbench.md' : viewRowOf(view).manual;

export function placeFor({ route, view, scene, isWhyOpen, isPlayground }: HelpContext): string {
  if (route.whatIf !== undefined) return 'why.md#what-if';
  if (route.why !== undefined || isWhyOpen) return 'why.md';
  if (route.present === true && scene !== 'challenge') return 'teaching.md#presenting';
  switch (route.screen) {
    case 'first':
      return 'getting-started.md#tikv-in-five-clicks';
    case 'bench':
      if (route.traffic && route.view === undefined) return 'traffic.md';
      return viewPlace(isPlayground ? (view ?? 'calls') : view);
    case 'watch':
      return viewPlace(view);
    case 'bank':
      return 'views.md#bank';
    case 'course':
      return 'course.md';
    case 'operators':
      return SCENES.drill;
    case 'teachers':
      return route.page === undefined ? 'teaching.md' : TEACHERS[route.page];
    case 'slides':
      return 'teaching.md#presenting';
    case 'editor':
      return 'writing-lessons.md';
    case 'scene':
      return isOnBench(route) ? 'workbench.md' : SCENES[scene ?? 'lesson'];
    case 'rule':
      return 'rules.md#on-the-page';
    case 'experiment':
      return 'experiments.md';
    case 'join':
    case 'assignment':
    case 'task':
      return 'homework.md#what-a-student-does';
    case 'hand-in':
    case 'run':
      return TEACHERS['hand-ins'];
    case 'schedule':
      return 'schedules.md';
    case 'puzzle':
      return 'schedules.md#puzzles';
    case 'odds':
      return 'why.md#when-was-it-decided';
    case 'work':
      return TEACHERS.gradebook;
  }
}
