// Lists the manual's group and page titles for translation, so that the contents are translated even where a page is not.

import { inEnglish, perLanguage, t } from '../../../language/translate.ts';

export const titles = (): string[] => [
  t('The Loom manual'),
  t('Learn'),
  t('Getting started'),
  t('The course'),
  t('The workbench'),
  t('Transactions'),
  t('Puzzles'),
  t('Traffic'),
  t('Views'),
  t('Figures'),
  t('Histories'),
  t('Why'),
  t('What if'),
  t('Experiments'),
  t('When was it decided?'),
  t('Storms and reproductions'),
  t('Unsafe recovery'),
  t('Slow and hung disks'),
  t('Stale reads'),
  t('How Loom differs from TiKV'),
  t('Teach'),
  t('Teaching'),
  t('Homework'),
  t('Grading'),
  t('Write the rule'),
  t('Writing lessons'),
  t('Hosting'),
  t('Program (context: verb)'),
  t('One script'),
  t('Command line'),
  t('Library'),
  t('Playground'),
  t('Demos and films'),
  t('Exports'),
  t('File formats'),
  t('Reading files'),
  t('Contribute'),
  t('Architecture'),
  t('Testing'),
  t('The engine'),
  t('Determinism'),
  t('Messages (context: translation)'),
  t('TiKV sources'),
  t('Performance'),
  t('Reference'),
  t('Console'),
  t('Conditions'),
  t('Events'),
  t('Settings'),
  t('Limits'),
  t('Safety checks and rules'),
  t('Built-in lessons'),
  t('Glossary'),
  t('Releases'),
];

const byEnglish = perLanguage(() => {
  const translated = titles();
  return new Map(inEnglish(titles).map((english, i) => [english, translated[i]]));
});

export const translatedTitle = (english: string): string => byEnglish().get(english) ?? english;
