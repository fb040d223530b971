// Generates the manual's tables of built-in lessons, challenges, rule exercises and scene fields, and its glossary.

import { must } from '../../base/assert.ts';
import { builtInExercises } from '../../exercises/catalog.ts';
import type { SceneSource } from '../../scenes/scene-format.ts';
import { BUILT_IN, CHALLENGES, SCENES } from '../../lessons/catalogue.ts';
import { CHAPTERS, placeOf, type ItemKind } from '../../lessons/road.ts';
import { capital } from '../../projections/state/format.ts';
import { TERMS } from '../../projections/topics/wording/terms.ts';
import { SCENE_FIELDS } from '../../scenes/scene-fields.ts';
import { inLanguage } from '../../language/authored.ts';
import { blocks, code, codes, table, type ManualParts } from './markup.ts';

const ACRONYMS: ReadonlySet<string> = new Set(['pd', 'mvcc', 'gc']);

export const lessonParts = (): ManualParts => ({
  ...Object.fromEntries(
    CHAPTERS.map((chapter) => [
      chapter.title(),
      lessonTable(SCENES.filter(({ id }) => placeOf(id)?.chapter === chapter)),
    ]),
  ),
  openings: table(
    ['Chapter', 'The simple design', 'Link', 'TiKV', 'Link'],
    CHAPTERS.map((chapter) => [
      chapter.title(),
      ...[...ofKind('opening'), ...ofKind('closing')]
        .filter(({ id }) => placeOf(id)?.chapter === chapter)
        .flatMap(({ id, title }) => [inLanguage(title), code(`?scene=${id}`)]),
    ]),
  ),
  drills: lessonTable(ofKind('drill')),
  stories: lessonTable(ofKind('story')),
  challenges: table(
    ['Challenge', 'Place', 'Minutes', 'Task', 'Link'],
    CHALLENGES.map((source) => [
      inLanguage(source.title),
      placeWords(source),
      `${source.minutes ?? 5}`,
      inLanguage(
        source.challenge?.task ?? source.script.findLast(({ ask }) => ask)?.ask?.question ?? '',
      ),
      code(`?scene=${source.id}`),
    ]),
  ),
  exercises: table(
    ['Number', 'Name', 'Question', 'Facts'],
    builtInExercises().map(({ number, name, title, facts }) => [
      `${number}`,
      code(name),
      title,
      codes(facts.map((fact) => fact.name)),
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

const ofKind = (kind: ItemKind): SceneSource[] =>
  BUILT_IN.filter(({ id }) => placeOf(id)?.kind === kind);

function placeWords({ id }: SceneSource): string {
  const { stop, chapter, after, kind } = must(placeOf(id), 'a place on the road');
  if (stop !== null) return `Stop ${stop}`;
  const list = kind === 'lesson' ? 'Go deeper' : (chapter?.title() ?? 'For operators');
  return after === null ? list : `${list}, after stop ${after}`;
}

const lessonTable = (sources: readonly SceneSource[]): string =>
  table(
    ['Lesson', 'Place', 'Minutes', 'What the class can say afterward', 'Link'],
    sources.map((source) => [
      inLanguage(source.title),
      placeWords(source),
      `${source.minutes ?? ''}`,
      takeawaysOf(source).join(' '),
      code(`?scene=${source.id}`),
    ]),
  );

/** Returns the rules that a lesson's questions teach or, if there are none, its last headline or sentence. */
function takeawaysOf({ script, challenge }: SceneSource): string[] {
  if (challenge !== undefined) return [`Challenge: ${inLanguage(challenge.task)}`];
  const rules = script.flatMap(({ ask }) =>
    ask?.rule === undefined ? [] : [inLanguage(ask.rule)],
  );
  if (rules.length > 0) return rules;
  const texts = script
    .map(({ title, say }) => inLanguage(title ?? say ?? ''))
    .filter((say) => !say.includes('{{'));
  return texts.slice(-1);
}
