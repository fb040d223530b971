// Lists the names that links and authored files use for pictures, fields and built-in content. They come from the tables
// that the parsers validate against, so a name disappears here as soon as a parser would reject it.

import { builtInExercises } from '../../exercises/catalog.ts';
import { ExerciseSchema } from '../../exercises/exercise-file.ts';
import { FILE_SCHEMA } from '../../experiments/experiment-schema.ts';
import { AssignmentSchema } from '../../grading/assignment.ts';
import { MESSAGE_KINDS } from '../../lab/verbs/network.ts';
import { BUILT_IN } from '../../lessons/catalogue.ts';
import { LIBRARY } from '../../lessons/library.ts';
import { MEETINGS, PLANS } from '../../lessons/plans.ts';
import { CHAPTERS } from '../../lessons/road.ts';
import {
  addressOfView,
  DEMO_VIEWS,
  PICTURES,
  VIEW_NAMES,
} from '../../projections/pictures/views/names.ts';
import { knownHandles, knownMarks, knownParts } from '../../scenes/validate-figures.ts';
import { SceneSchema } from '../../scenes/scene-reader.ts';
import { HIGHLIGHTS, refProblem } from '../../scenes/scene-refs.ts';
import { PUZZLES } from '../../puzzles/built-in.ts';
import { PuzzleSchema } from '../../puzzles/read-puzzle.ts';
import { RULE_NAMES } from '../../sim/broken-rules.ts';
import { ALL_RULES } from '../../tikv/node/all-rules.ts';
import { TEACHERS_PAGES } from '../../ui/navigation/route.ts';
import { schemaNames } from './schema-names.ts';
import { messageHighlights } from './source-names.ts';

export const contentNames = (): string[] => [
  ...pictureNames(),
  ...fieldNames(),
  ...builtInNames(),
  ...engineNames(),
  ...addressValues(),
];

const prefixed = (owner: string, names: readonly (string | number)[]): string[] =>
  names.map((name) => `${owner} ${name}`);

function pictureNames(): string[] {
  // These examples are hard-coded strings, so list each only if the parser still accepts it.
  const highlights = HIGHLIGHTS.filter((ref) => refProblem(ref, ['s1', 's2', 'c1']) === null);
  return [
    ...PICTURES.flatMap((picture) => [
      `picture ${picture}`,
      ...prefixed(`picture ${picture} mark`, knownMarks(picture)),
      ...prefixed(`picture ${picture} part`, knownParts(picture)),
      ...prefixed(`picture ${picture} handle`, knownHandles(picture)),
    ]),
    ...prefixed('view', DEMO_VIEWS),
    ...prefixed('highlight', [...highlights, ...messageHighlights()]),
  ];
}

const fieldNames = (): string[] => [
  ...prefixed('field lesson', schemaNames(SceneSchema)),
  ...prefixed('field exercise', schemaNames(ExerciseSchema)),
  ...prefixed('field experiment', schemaNames(FILE_SCHEMA)),
  ...prefixed('field puzzle', schemaNames(PuzzleSchema)),
  ...prefixed('field assignment', schemaNames(AssignmentSchema)),
];

const builtInNames = (): string[] => [
  ...BUILT_IN.map(({ id, challenge }) => `${challenge ? 'challenge' : 'lesson'} ${id}`),
  ...prefixed('experiment', LIBRARY.experimentIds),
  ...PUZZLES.map(({ id }) => `puzzle ${id}`),
  ...CHAPTERS.map(({ id }) => `chapter ${id}`),
  ...[...PLANS, ...MEETINGS].map(({ id }) => `plan ${id}`),
  ...LIBRARY.rules.map(({ id }) => `exercise ${id}`),
  ...builtInExercises().flatMap(({ name, number, facts }) => [
    `exercise ${name} number ${number}`,
    ...facts.map((fact) => `exercise ${name} fact ${fact.name}`),
  ]),
];

const engineNames = (): string[] => [
  ...prefixed('message', MESSAGE_KINDS),
  ...prefixed('switch', RULE_NAMES),
  ...ALL_RULES.flatMap((rule) => [
    `rule ${rule.id}`,
    ...prefixed(`rule ${rule.id} fact`, 'writable' in rule ? Object.keys(rule.writable ?? {}) : []),
  ]),
];

const addressValues = (): string[] => [
  ...VIEW_NAMES.flatMap((view) => addressOfView(view) ?? []).map((value) => `url bench=${value}`),
  ...TEACHERS_PAGES.map((page) => `url teachers=${page}`),
];
