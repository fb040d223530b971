// The bar of a page for teachers, which leads back to their door.

import { teachersPageName } from '../../navigation/page-names.ts';
import type { TeachersPage } from '../../navigation/route.ts';
import { toTeachers } from '../../actions/lesson/item-list.ts';
import { LearnBar } from './learn-bar.tsx';

export const TeachBar = ({ page }: { readonly page: TeachersPage }) => (
  <LearnBar back={toTeachers()} title={teachersPageName(page)} />
);
