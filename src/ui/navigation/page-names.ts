// The names of the teachers' pages, for their links and the tab title.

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
