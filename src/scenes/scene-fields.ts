// A short description of each field of a scene (lesson or challenge) file, for the editor and the manual. The types
// ensure that every field has one.

import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { resolveView, PICTURES, FIGURE_NAMES } from '../projections/pictures/views/names.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import {
  DEFAULT_SCENE_EDITIONS,
  SCENE_FORMAT,
  type AskSource,
  type ChallengeSource,
  type GoalSource,
  type HandleSource,
  type OptionSource,
  type ReasonSource,
  type RuleLink,
  type RuleSource,
  type SceneSource,
  type StepAction,
  type StepSchedule,
  type StepSource,
  type TryGoal,
  type TrySource,
  type WinningMoment,
  type AlternativeRunSource,
} from './scene-format.ts';
import { HIGHLIGHTS } from './scene-refs.ts';

type FieldDescriptions<T> = Readonly<Record<keyof T, () => string>>;

const scene: FieldDescriptions<SceneSource> = {
  format: () => `\`${SCENE_FORMAT}\``,
  id: () => t('a short name of lowercase letters, digits and hyphens'),
  title: () => t('the question that a student can answer afterward'),
  minutes: () => t('how long it takes if you read everything'),
  edition: () =>
    t(
      'the edition of the engine, which keeps the run the same in later releases. The newest is {newest}, and the default is {usual}',
      { newest: NEWEST_EDITION, usual: DEFAULT_SCENE_EDITIONS[SCENE_FORMAT] },
    ),
  api: () =>
    t(
      '`raw` or `txn`: the kind of key that every plain line means. Leave it out, and a line acts on a key as the kind that it is',
    ),
  manualTime: () => t('`true`: no line waits, so only `until` and `wait` move time'),
  seed: () => t('any whole number. The same seed gives the same history'),
  cluster: () => t('how many stores and clients, and their settings'),
  start: () =>
    t(
      '`empty` begins before the first Region has its replicas. Leave it out to begin with a healthy cluster',
    ),
  steer: () => t('what chance would decide: election timeouts, latencies, held and lost messages'),
  setup: () =>
    t('console lines that fill the cluster unseen, before the first step. They may wait'),
  picture: () =>
    t(
      'a figure: {figures}. Or {others}. With none, you get the only Region, or the whole cluster once it has several',
      {
        figures: series(FIGURE_NAMES.map((name) => `\`${name}\``)),
        others: series(
          PICTURES.flatMap((name) => {
            const about = resolveView(name).about?.();
            return about === undefined ? [] : t('`{name}` ({about})', { name, about });
          }),
        ),
      },
    ),
  show: () => t('the optional parts of the figure to draw'),
  script: () => t('the steps, one idea each'),
  challenge: () => t('what the student has to reach, from the end of the script on'),
};

const cluster: FieldDescriptions<SceneSource['cluster']> = {
  stores: () => t('from 1 to 7'),
  clients: () => t('from 1 to 4. One if you leave it out'),
  pds: () => t('how many members PD has: 1, 3 or 5. One if you leave it out'),
  config: () => t("settings under TiKV’s names, such as `'{ raftstore.prevote: false }'`"),
  mutations: () => t('rules that are broken from the start, such as `[M01]`'),
  accounts: () => t('keys that hold money. Loom checks that no transaction changes their total'),
};

const step: FieldDescriptions<StepSource> = {
  id: () => t('a name for this step'),
  chapter: () => t('the title of a chapter that begins here. A film shows it as a title card'),
  ask: () => t('a question, asked before the step is played'),
  action: () => t('the step waits until the student does this'),
  setup: () => t('console lines that prepare this step unseen. They may wait'),
  do: () =>
    t(
      'console lines, such as `put ann 43`. Without `until`, each takes effect before the next. As in a script, `wait`, `expect`, `point`, `hide` and `show` may come between them',
    ),
  until: () => t('time runs until this condition holds, or for a duration such as `500ms`'),
  within: () => t('the scene fails if `until` or a line takes longer. `30s` if you leave it out'),
  bind: () => t("values to remember, such as `'{ $term: \"region(''r1'').term\" }'`"),
  expect: () => t('conditions that must hold now. They keep your sentence true'),
  highlight: () =>
    t('what the picture points at: {examples}', {
      examples: series(HIGHLIGHTS.map((ref) => `\`${ref}\``)),
    }),
  title: () => t('a short sentence above `say`. After a question: its answer'),
  say: () =>
    t(
      "one or two short sentences. `'{{$term}}'` is replaced by what you bound, and `[the entry](entry:7)` marks these words like that thing. Leave it out for Loom’s own headline",
    ),
  verbatim: () => t('`true`: `title` and `say` are shown as written, braces and brackets included'),
  picture: () => t('a picture for this step, in place of the lesson’s'),
  show: () => t('the figure’s parts for this step, in place of the lesson’s'),
  keys: () => t('the keys that the picture `bank` shows, in place of the cluster’s accounts'),
  try: () => t('something to hold in the figure, once the step is played'),
  schedule: () => t('a schedule of transactions, which takes the place of the picture'),
};

const schedule: FieldDescriptions<StepSchedule> = {
  text: () => t('the name of an example, such as `lost-update`, or a schedule in its notation'),
  mode: () => t('its mode. `optimistic` if you leave it out'),
  show: () => t('`run`, `turns`, `orders`, `crash` or `crashes`. `run` if you leave it out'),
  compare: () => t('more modes, each of which gets a row in `orders`'),
};

const action: FieldDescriptions<StepAction> = {
  label: () => t('the words on its button, such as `Kill S1`'),
  on: () => t('what to click in the picture instead, written like a highlight: `store:s1`'),
};

const trial: FieldDescriptions<TrySource> = {
  say: () => t('names the handle and asks a question'),
  from: () =>
    t(
      'the `id` of this step or an earlier one. Each move plays the lesson again, with `do` in place of that step and those after it. Leave it out, and each move goes on from the last',
    ),
  handles: () => t('what the student can move'),
  bind: () =>
    t('values for the console lines. Each is worked out again before every line that has its name'),
  do: () =>
    t('console lines for each move. They may `wait`, and a wait that runs out is not an error'),
  goal: () => t('what achieves the task'),
};

const tryGoal: FieldDescriptions<TryGoal> = {
  when: () => t('the task is achieved if this condition holds at the end of a move'),
  say: () => t('takes the place of the task, and says what the student has found'),
};

const handle: FieldDescriptions<HandleSource> = {
  name: () => t("its value gets this name, such as `$late`. Use it in lines as `'{{$late}}'`"),
  on: () => t('its place in the figure. Leave it out for a slider below the figure'),
  values: () => t('its positions in order, as numbers or words'),
  start: () => t('the value that the lesson’s own history has'),
  label: () => t('the words on it, or a list with one text for each value'),
  do: () => t('console lines that come first if this handle was moved'),
};

const ask: FieldDescriptions<AskSource> = {
  question: () => t('what the class decides before it sees the answer'),
  options: () => t('two to five answers'),
  answer: () =>
    t('the `id` of the right option, or an expression that gives it once the step is played'),
  rule: () => t('the principle behind the answer, in one sentence'),
  decidedBy: () => t('the engine’s rule that the principle rests on, such as `raft/vote-log`'),
  tag: () => t('a word at the right store, such as `next leader`'),
};

const decidedBy: FieldDescriptions<RuleLink> = {
  rule: () => t('the rule’s id'),
  holds: () => t('`true` or `false`: the outcome that you mean, if the step has both'),
  step: () => t('the `id` of an earlier step, if the decision was made there'),
};

const option: FieldDescriptions<OptionSource> = {
  id: () => t('a name. `s2` also makes the store S2 in the picture clickable'),
  text: () => t('the answer, in a few words'),
  note: () => t('why it looks right'),
  why: () => t('replaces `say` for those who chose it, so it must explain the right answer too'),
  world: () => t('the same run, changed so that this answer is right'),
};

const world: FieldDescriptions<AlternativeRunSource> = {
  name: () => t('follows the words “See what happens if”: `S3 wins`'),
  script: () => t('steps in place of the step’s own'),
};

const challenge: FieldDescriptions<ChallengeSource> = {
  task: () =>
    t('what to reach, as a request of at most 120 characters: `Make two stores lead at once.`'),
  solved: () => t('the headline when it is reached: `Two stores led at once.`'),
  because: () => t('why it worked, shown after a win: one text, or a list of reasons'),
  moment: () => t('what the picture shows after a win, if not the instant of the win'),
  goals: () => t('what has to become true, in any order unless a goal has `then`'),
  never: () => t('what must not happen. The attempt ends there'),
  allow: () =>
    t('the first words of the console lines that may be used, such as `[kill, cut, put]`'),
  rules: () => t('rules of which one may be broken'),
  budget: () => t("the most actions, and the most time, such as `'{ actions: 4, time: 60s }'`"),
  hints: () => t('shown one after the other on request'),
  solution: () => t('one or more lists of console lines that solve it. `loom check` tries them'),
  wrong: () => t('lists of console lines that must not solve it'),
};

const goal: FieldDescriptions<GoalSource> = {
  text: () => t('the goal in words'),
  when: () => t('its condition. It counts as soon as it was true once'),
  end: () => t('`true`: it is checked off only while it holds, and must still hold in the end'),
  then: () => t('`true`: it counts only if it becomes true after the goal before it is met'),
};

const reason: FieldDescriptions<ReasonSource> = {
  text: () => t('why the run won'),
  when: () =>
    t(
      'its condition. The first reason that holds at the win is shown; without a condition it always does',
    ),
};

const moment: FieldDescriptions<WinningMoment> = {
  before: () => t('a condition. The picture stops just before it first held'),
  figure: () => t('a figure that takes the picture’s place, such as `election`'),
};

const rule: FieldDescriptions<RuleSource> = {
  rule: () => t('the rule, such as `M01`. `rules` in the console lists all of them'),
  text: () => t('the rule in words: `Never vote for an older log`'),
};

/** The descriptions of all fields in a scene file, grouped by the kind of object that has the field. */
export const SCENE_FIELDS = {
  scene,
  cluster,
  step,
  action,
  ask,
  decidedBy,
  option,
  world,
  try: trial,
  handle,
  tryGoal,
  schedule,
  challenge,
  goal,
  reason,
  moment,
  rule,
} as const;

/**
 * Maps a field's name to the group in `SCENE_FIELDS` that describes the objects nested under it. The empty name means
 * the top level of the file.
 */
const PARTS: Readonly<Record<string, keyof typeof SCENE_FIELDS>> = {
  '': 'scene',
  cluster: 'cluster',
  script: 'step',
  action: 'action',
  ask: 'ask',
  decidedBy: 'decidedBy',
  options: 'option',
  world: 'world',
  challenge: 'challenge',
  goals: 'goal',
  never: 'goal',
  because: 'reason',
  moment: 'moment',
  rules: 'rule',
  try: 'try',
  handles: 'handle',
  goal: 'tryGoal',
  schedule: 'schedule',
};

export function fieldsUnder(parent: string): Readonly<Record<string, () => string>> {
  const part = Object.hasOwn(PARTS, parent) ? PARTS[parent] : undefined;
  return part === undefined ? {} : SCENE_FIELDS[part];
}
