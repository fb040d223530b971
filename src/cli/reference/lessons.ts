// The built-in lessons and challenges, the fields of a scene, and the glossary.

import { inLanguage, type SceneSource } from '../../scenes/scene-format.ts';
import { CHALLENGES, COURSE, TRACKS, type Group } from '../../lessons/catalogue.ts';
import { capital } from '../../projections/state/format.ts';
import { TERMS } from '../../projections/wording/terms.ts';
import { SCENE_FIELDS } from '../../scenes/scene-fields.ts';
import { blocks, code, table, type Parts } from './markup.ts';

const ACRONYMS: ReadonlySet<string> = new Set(['pd', 'mvcc', 'gc']);

export const lessonParts = (): Parts => ({
  ...Object.fromEntries(COURSE.map((group) => [group.title, lessonTable(group)])),
  ...Object.fromEntries(
    TRACKS.map(({ title, scenes }) => [title, lessonTable({ title, lessons: scenes, more: [] })]),
  ),
  challenges: table(
    ['Challenge', 'Minutes', 'Task', 'Link'],
    CHALLENGES.map((source) => [
      inLanguage(source.title),
      `${source.minutes ?? 5}`,
      inLanguage(
        source.challenge?.task ?? source.script.findLast(({ ask }) => ask)?.ask?.question ?? '',
      ),
      code(`?scene=${source.id}`),
    ]),
  ),
  ...Object.fromEntries(
    Object.entries(SCENE_FIELDS).map(([part, fields]) => [
      `${part} fields`,
      table(
        ['Field', 'What it is for'],
        Object.entries(fields).map(([field, meaning]) => [code(field), meaning()]),
      ),
    ]),
  ),
  terms: blocks(
    ...Object.entries(TERMS)
      .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
      .map(([term, entry]) => ({ term, ...entry() }))
      .flatMap(({ term, is, why }) => [
        `## ${ACRONYMS.has(term) ? term.toUpperCase() : capital(term)}`,
        `${is} ${why}`,
      ]),
  ),
});

const lessonTable = ({ lessons, more }: Group): string =>
  table(
    ['Lesson', 'Minutes', 'What the class can say afterwards', 'Link'],
    [...lessons, ...more].map((source) => [
      `${inLanguage(source.title)}${more.includes(source) ? ' (extra)' : ''}`,
      `${source.minutes ?? ''}`,
      rulesOf(source).join(' '),
      `\`?scene=${source.id}\``,
    ]),
  );

/** The answers, as rules. A lesson without a question shows its last headline or sentence. */
function rulesOf({ script, challenge }: SceneSource): string[] {
  if (challenge !== undefined) return [`Challenge: ${inLanguage(challenge.task)}`];
  const rules = script.flatMap(({ ask }) =>
    ask?.rule === undefined ? [] : [inLanguage(ask.rule)],
  );
  if (rules.length > 0) return rules;
  const said = script
    .map(({ title, say }) => inLanguage(title ?? say))
    .filter((say) => !say.includes('{{'));
  return said.slice(-1);
}
