// Lists the manual's group and page titles for translation, so that the contents are translated even where a page is not.

import { inEnglish, perLanguage, t } from '../../../language/translate.ts';

export const titles = (): string[] => [
  t('The Loom manual'),
  t('Learn'),
  t('Getting started'),
  t('The course'),
  t('The workbench'),
  t('Transactions'),
  t('Schedules and puzzles'),
  t('Traffic'),
  t('Views'),
  t('Why and what if'),
  t('Experiments and storms'),
  t('Stale reads, slow disks and recovery'),
  t('How Loom differs from TiKV'),
  t('Teach'),
  t('Teaching'),
  t('Homework'),
  t('Grading'),
  t('Write the rule'),
  t('Writing lessons'),
  t('Hosting'),
  t('Program (context: verb)'),
  t('Scripts'),
  t('Command line'),
  t('Library'),
  t('Playground'),
  t('Demos and films'),
  t('File formats'),
  t('Contribute'),
  t('Architecture'),
  t('Testing'),
  t('The engine'),
  t('Determinism'),
  t('Performance'),
  t('Reference'),
  t('Console'),
  t('Conditions'),
  t('Events'),
  t('Settings'),
  t('Limits'),
  t('Safety checks and rules'),
  t('Built-in lessons'),
  t('Lesson fields'),
  t('Glossary'),
  t('Releases'),
];

const byEnglish = perLanguage(() => {
  const translated = titles();
  return new Map(inEnglish(titles).map((english, i) => [english, translated[i]]));
});

export const translatedTitle = (english: string): string => byEnglish().get(english) ?? english;
