// `npm run lab -- guides`: writes the tables of the guides for teachers and authors anew, from the lessons, the scene format
// and the conditions that there are.

import { readFileSync, writeFileSync } from 'node:fs';
import { CHALLENGES, COURSE, SCENES, type Group } from '../lessons/catalogue.ts';
import type { World } from '../projections/state/world.ts';
import { eventWords, expressionWords, fieldWords } from '../lab/conditions/expression-words.ts';
import { playScene } from '../scenes/play-scene.ts';
import { SCENE_FIELDS } from '../scenes/scene-fields.ts';
import { inLanguage, type SceneSource } from '../lab/scene-format.ts';
import { readScene } from '../scenes/scene-reader.ts';
import { ExitError } from './exit-error.ts';

const GUIDES = ['for-teachers.md', 'for-authors.md'].map((name) => `src/lessons/${name}`);

/** A table follows its marker: `<!-- table: conditions -->`. */
const MARKED = /(<!-- table: ([\w ]+) -->\n)(?:\n(?:\|.*\n)+)?/g;

/** The guide with its tables as they have to be now. */
export async function withTables(guide: string): Promise<string> {
  const tables = await tablesNow();
  return guide.replace(MARKED, (_, marker: string, name: string) => {
    const table = tables[name];
    if (table === undefined) throw new ExitError(2, `There is no table ${name}.`);
    return `${marker}\n${table}\n`;
  });
}

export async function writeGuides(args: readonly string[]): Promise<void> {
  if (args.length > 0) throw new ExitError(2, 'Write: guides');
  for (const file of GUIDES) writeFileSync(file, await withTables(readFileSync(file, 'utf8')));
}

type Row = readonly string[];

const table = (head: Row, rows: readonly Row[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

async function tablesNow(): Promise<Record<string, string>> {
  const world = await sampleWorld();
  return {
    ...Object.fromEntries(COURSE.map((group) => [group.title, lessonTable(group)])),
    challenges: table(
      ['Challenge', 'Minutes', 'Task', 'Link'],
      CHALLENGES.map((source) => [
        inLanguage(source.title),
        `${source.minutes ?? 5}`,
        inLanguage(
          source.challenge?.task ?? source.script.findLast(({ ask }) => ask)?.ask?.question ?? '',
        ),
        `\`?scene=${source.id}\``,
      ]),
    ),
    ...Object.fromEntries(
      Object.entries(SCENE_FIELDS).map(([part, fields]) => [
        `${part} fields`,
        table(
          ['Field', 'What it is for'],
          Object.entries(fields).map(([field, says]) => [`\`${field}\``, says]),
        ),
      ]),
    ),
    conditions: table(['Condition', 'What it gives', 'Its fields'], conditionRows(world)),
    events: table(
      ['Event', 'When'],
      eventWords().map(({ text, means }) => [`\`${text}\``, means]),
    ),
  };
}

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
function rulesOf({ script }: SceneSource): string[] {
  const rules = script.flatMap(({ ask }) =>
    ask?.rule === undefined ? [] : [inLanguage(ask.rule)],
  );
  if (rules.length > 0) return rules;
  const said = script
    .map(({ title, say }) => inLanguage(title ?? say))
    .filter((say) => !say.includes('{{'));
  return said.slice(-1);
}

/** One with locks, transactions and several Regions. */
async function sampleWorld(): Promise<World> {
  const read = readScene(SCENES.find(({ id }) => id === 'txn-two-keys'));
  if (!read.ok) throw new ExitError(2, read.problem.message);
  const { lab } = await playScene(read.scene, { steps: 3 });
  return lab.world;
}

/** A call of each function that gives a record, to see its fields. */
const SAMPLES: Readonly<Record<string, string>> = {
  region: 'region(1)',
  regions: 'regions().at(0)',
  store: "store('s1')",
  stores: 'stores().at(0)',
  node: "node('pd1')",
  peer: "peer('s1')",
  entry: "entry('s1', 1, region(1).commit)",
  client: "client('c1')",
  op: "client('c1').last",
  ops: 'ops().at(0)',
  key: "key('ann')",
  txn: 'txns().at(0)',
  txns: 'txns().at(0)',
  lock: "lock('ann')",
  locks: 'locks().at(0)',
  versions: "versions('ann').at(0)",
  link: "link('s1', 's2')",
  messages: 'messages().at(0)',
  schedulers: 'schedulers().at(0)',
};

function conditionRows(world: World): Row[] {
  return expressionWords(world).map(({ text, means }) => {
    const name = text.replace(/\(.*/, '');
    const [usage = '', says = ''] = means.includes(': ') ? means.split(/: (.*)/s) : [means];
    const sample = SAMPLES[name];
    const fields = sample === undefined ? [] : fieldWords(sample, world).map((word) => word.text);
    return name === 'now'
      ? ['`now`', means, '']
      : [`\`${usage}\``, says, fields.map((field) => `\`${field}\``).join(' ')];
  });
}
