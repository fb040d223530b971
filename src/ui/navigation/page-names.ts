// What the teachers' pages are called, on their door and in the tab's title.

import { t } from '../../language/translate.ts';
import type { TeachersPage } from './route.ts';

const NAMES: Readonly<Record<TeachersPage, () => string>> = {
  'run-sheet': () => t('Run sheet'),
  handouts: () => t('Handouts'),
  links: () => t('Class links'),
  'hand-ins': () => t('Gradebook'),
  assignments: () => t('Assignments'),
  gradebook: () => t('Gradebook'),
};

export const teachersPageName = (page: TeachersPage): string => NAMES[page]();
