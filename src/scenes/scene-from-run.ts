// Makes a scene of what was done in a cluster: the same seed, the same commands at the same instants, and for each instant a
// step with a sentence. Its author then changes the sentences, joins steps, and adds questions.

import { textOf } from '../base/bytes.ts';
import { newEventList, listRecord } from '../projections/explanations/events/event-list.ts';
import { asSentence, lineText } from '../projections/topics/wording/line.ts';
import { foldRecord } from '../projections/fold/fold.ts';
import { newWorld } from '../projections/state/world.ts';
import type { Command } from '../sim/command.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { Recording, TimedCommand } from '../sim/recording.ts';
import { replay } from '../sim/replay.ts';
import { playScene } from './play-scene.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import { printDuration } from '../lab/syntax/print-duration.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { problemWords } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import { statements } from '../projections/topics/clients/failure-words.ts';
import { SCENE_FORMAT, type Scene, type SceneSource, type StepSource } from './scene-format.ts';
import { readScene, STEPS_MAX } from './scene-reader.ts';
import { failureWords } from './scene-run.ts';
import { askedWords } from '../projections/topics/commands/all.ts';

/** A step's text is cut here, which leaves its author room to add to it. */
const LONGEST_DRAFT = 300;

/** `id` and `title` are the scene's. */
export async function sceneFromRun(
  recording: Recording,
  { id, title }: { readonly id: string; readonly title: string },
): Promise<Read<{ readonly scene: Scene }>> {
  const { seed, cluster, base, end } = recording;
  const { stores, clients, settings, broken = [], accounts = [] } = cluster;
  if (base !== undefined || cluster.joined !== undefined || cluster.begins !== undefined)
    return refuse(
      t(
        'This cluster goes on from older disks, and a lesson begins with empty ones. Start over, then do it again.',
      ),
    );
  if (recording.commands.some(({ command }) => ['power-cut', 'crash'].includes(command.type)))
    return refuse(
      t(
        'This cluster went through a reload or a crash, which a lesson cannot repeat. Start over, then do it again.',
      ),
    );
  const instants = instantsOf(recording.commands.filter(({ command }) => isAction(command)));
  if (instants.length === 0) return refuse(t('You have done nothing in this cluster yet.'));
  if (instants.length >= STEPS_MAX)
    return refuse(
      t(
        'You acted at {moments} moments, and a lesson has at most {most} steps. Start over, and do only what the lesson needs.',
        { moments: instants.length, most: STEPS_MAX },
      ),
    );
  const told = await sentencesOf(recording);
  const first = instants[0]?.at ?? 0;
  const script: StepSource[] = [
    ...(first === 0
      ? []
      : [{ id: 'start', until: printDuration(first), say: t('The cluster starts.') }]),
    ...instants.map(({ at, commands }, i) => {
      const lasts = (instants[i + 1]?.at ?? end?.at ?? at) - at;
      const says = commands.map(() => told.shift() ?? '').filter((each) => each !== '');
      const [said = '', ...more] = new Set(says);
      return {
        id: `step-${i + 1}`,
        do: commands.map(({ command }) => printCommand(command)),
        ...(lasts === 0 ? {} : { until: printDuration(lasts) }),
        say: asSentence(statements(said, ...more).slice(0, LONGEST_DRAFT)),
      };
    }),
  ];
  const source: SceneSource = {
    format: SCENE_FORMAT,
    id,
    title,
    seed,
    start: 'empty',
    cluster: {
      stores,
      clients,
      config: settings,
      mutations: broken,
      accounts: accounts.map(textOf),
    },
    ...(isPlain(recording) ? { picture: 'cards' } : {}),
    script,
  };
  return proved(source);
}

/** A scene runs the newest edition from its start, so it needs no upgrade. */
const isAction = ({ type }: Command): boolean => type !== 'upgrade';

/** Large cards show it whole: few stores, and plain reads and writes. */
const isPlain = ({ cluster, commands }: Recording): boolean =>
  cluster.stores <= 5 &&
  commands.every(({ command }) =>
    command.type === 'request'
      ? /^(?:put|get|delete)$/.test(command.request.type)
      : command.type !== 'pd',
  );

/** A scene that was played once: what it says happens. */
async function proved(source: SceneSource): Promise<Read<{ readonly scene: Scene }>> {
  const read = readScene(source);
  if (!read.ok) return refuse(problemWords(read.problem, source));
  const { steps } = await playScene(read.scene);
  const failed = steps.find((step) => !step.ok);
  return failed === undefined || failed.ok ? read : refuse(failureWords(failed));
}

interface Instant {
  readonly at: number;
  readonly commands: TimedCommand[];
}

function instantsOf(commands: readonly TimedCommand[]): Instant[] {
  const instants: Instant[] = [];
  for (const timed of commands) {
    const last = instants.at(-1);
    if (last?.at === timed.at) last.commands.push(timed);
    else instants.push({ at: timed.at, commands: [timed] });
  }
  return instants;
}

/** What the event list says of each command: "You killed S1, the leader of term 6". */
async function sentencesOf(recording: Recording): Promise<string[]> {
  const world = newWorld();
  const list = newEventList();
  const told: string[] = [];
  await replay(recording, {
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) {
        listRecord(list, world, record);
        if (record.event.type === 'command/given' && isAction(record.event.command)) {
          const line = list.lines.at(-1);
          told.push(line?.n === record.n ? lineText(line) : askedWords(record.event.command));
        }
        foldRecord(world, record);
      }
    },
  });
  return told;
}
