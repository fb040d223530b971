// Checks that, whatever commands are run, a cluster's recording can be parsed and replays to the same journal, a link to
// it opens, and the cluster survives a reload and a Loom update. To set the number of clusters and the first seed:
// LOOM_CLUSTERS=1000 LOOM_FIRST=1

import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { below, newRng, pick, type Rng, chance } from '../../base/rng.ts';
import { clonePlain } from '../../base/plain.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { readLink } from '../../lab/recording/moment-link.ts';
import { readRecording, clusterProblem } from '../../lab/recording/recording-format.ts';
import type { ArgumentName } from '../../lab/syntax/argument-words.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { labOf } from '../../testing/harness/drivers/lab-of.ts';
import { activeFaultCommands } from '../../sim/active-faults.ts';
import {
  testRunningCluster,
  replaySkippingCluster,
} from '../../testing/harness/fakes/test-running-cluster.ts';
import type { ClusterEntry, StoredCluster } from '../storage/cluster-list.ts';
import type { RunningCluster } from './running-cluster.ts';
import { startFromRecording } from './live-cluster.ts';
import { SessionDb } from '../storage/session-db.ts';
import { deleteUnder } from '../storage/stored-rows.ts';
import { nextStore } from '../../sim/commands/nodes.ts';
import { SETTINGS, type Setting, type SettingName } from '../../tikv/config.ts';
import type { World } from '../../projections/state/world.ts';
import { completionsOf, expectedAt } from '../../lab/console/completions.ts';
import { readLine } from '../../lab/console/console.ts';
import type { ConsoleNames } from '../../lab/syntax/console-names.ts';
import type { ArgSlot } from '../../lab/syntax/argument-slot.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

// Generates console lines of every kind, word by word from the console's completions, so new words, options and settings
// are covered automatically. Names and numbers are existing values, limits, or values just past a limit.

const KEYS = [
  'a',
  'm',
  'ann',
  'key0500',
  "''",
  "' '",
  'ü',
  '😀',
  "'\\x00'",
  "'\\xff\\xff'",
  'r1',
  '7',
  'constructor',
  '__proto__',
  '<b>',
  'to',
  "'it\\'s'",
  'x'.repeat(70),
  'y'.repeat(5000),
];
const DURATIONS = [
  '0ms',
  '1us',
  '999us',
  '1ms',
  '40ms',
  '1500ms',
  '10s',
  '60s',
  '60000001us',
  '600s',
  '601s',
  '3600s',
  '3601s',
  '1440m',
  '1441m',
  '432000m',
  '432001m',
  '150119987m',
  '-1s',
  '-3601s',
];
const SHARES = ['0%', '0.0001%', '10%', '100%', '100.0001%', '101%'];
const NUMBERS = [
  '-100001',
  '-100000',
  '-1',
  '0',
  '1',
  '1.5',
  '8',
  '100',
  '200',
  '201',
  '10000',
  '10001',
  '100000',
  '100001',
  '999999999',
  '9007199254740991',
  '9007199254740992',
  '1e9',
];
const WORDS = ['t1', 'b'.repeat(31), 'c'.repeat(32), 'constructor', 's4', 's10', 's99', 's100'];

/** Commands that advance time or control the page are excluded, because the caller advances time itself. */
const EXCLUDED_COMMANDS = ['wait', 'sleep', 'run', 'play', 'stop', 'speed'];
/** The maximum length of a generated list. It is above every limit on list length. */
const LONG_LIST = 70;

/** The commands that revive a node. Without them, random faults would soon stop the whole cluster. */
const REVIVE_COMMANDS = { down: 'restart', paused: 'resume' } as const;

/** Generates a console line that suits the cluster's current state. Most of these lines are valid. */
function anyLine(rng: Rng, world: World, names: ConsoleNames): string {
  const stopped = Object.values(world.nodes).find(({ status }) => status in REVIVE_COMMANDS);
  if (stopped !== undefined && below(rng, 6) === 0)
    return `${REVIVE_COMMANDS[stopped.status as keyof typeof REVIVE_COMMANDS]} ${stopped.id}`;
  let line = 'c2' in world.nodes && below(rng, 4) === 0 ? 'c2: ' : '';
  for (let word = 0; word < LONG_LIST; word++) {
    if (word > 0 && readLine(line, names).ok && below(rng, 3) === 0) break;
    const wants = expectedAt(line, world);
    if (wants.length === 0) break;
    line += `${wordFor(pick(rng, wants), rng, { world, line })} `;
  }
  return line.trimEnd();
}

interface Place {
  readonly world: World;
  readonly line: string;
}

/** Picks a word that completion offers, or else a boundary value or one just past it. */
function wordFor(want: ArgSlot, rng: Rng, place: Place): string {
  const offered = (isSides(want) ? [] : completionsOf(want, place.world, place.line))
    .map(({ text }) => text)
    .filter((text) => !EXCLUDED_COMMANDS.includes(text));
  const others = otherWords(want, rng, place);
  const useOffered = offered.length > 0 && (others.length === 0 || below(rng, 3) > 0);
  return useOffered ? pick(rng, offered) : pick(rng, others.length > 0 ? others : KEYS);
}

/** Whether the argument divides all nodes into two sides, rather than naming one node. */
const isSides = (want: ArgSlot): boolean => want.type === 'node' && want.many === true;

function otherWords(want: ArgSlot, rng: Rng, { world, line }: Place): readonly string[] {
  const nodes = Object.keys(world.nodes);
  switch (want.type) {
    case 'words':
      return want.words.length > 0 ? [] : settingValues(line);
    case 'node':
      return isSides(want) ? [sides(rng, nodes)] : [];
    case 'change': {
      const change = () => `${pick(rng, ['+', '-'])}${pick(rng, nodes)}`;
      return [randomList(rng, change, ',')];
    }
    case 'key':
    case 'subject':
      return KEYS;
    case 'duration':
      return DURATIONS;
    case 'share':
      return SHARES;
    case 'message':
      return ['s1#0', 's1#999999999999999'];
    case 'transaction':
      return WORDS;
    case 'setting':
      return ['location-labels'];
    case 'operation':
      return NUMBERS;
    case 'expression':
      return ["{leader('r1')}"];
    case 'free':
      return want.what === 'store'
        ? ['s4', nextStore(nodes), 's99', 's100']
        : freeWords(want.what, rng);
    default:
      return [];
  }
}

function freeWords(what: ArgumentName, rng: Rng): readonly string[] {
  if (what === 'role') return [randomList(rng, (i) => `l${i}=v${below(rng, 3)}`, ' ')];
  if (what === 'labels') return [randomList(rng, (i) => `l${i}`, ',')];
  if (what === 'rate') return ['0/s', '1/s', '20/s', '200/s', '201/s'];
  return [...NUMBERS, ...KEYS, ...WORDS];
}

/** Generates a list that is usually short, but sometimes at or over the length limit. */
function randomList(rng: Rng, word: (i: number) => string, between: string): string {
  const length = pick(rng, [1, 2, 3, 8, 9, 16, 17, LONG_LIST]);
  return Array.from({ length }, (_, i) => word(i)).join(between);
}

function sides(rng: Rng, nodes: readonly string[]): string {
  const first = nodes.filter(() => below(rng, 2) === 0);
  return `${first.join(',')}|${nodes.filter((id) => !first.includes(id)).join(',')}`;
}

function settingValues(line: string): readonly string[] {
  const name = line.trim().split(' ').at(-1) ?? '';
  return name in SETTINGS ? boundsOf(name as SettingName).map(String) : ['1'];
}

/** Returns the test values for a setting: its limits, values just past them, and its usual values. */
function boundsOf(name: SettingName): readonly (number | boolean)[] {
  const setting: Setting = SETTINGS[name];
  if (setting.unit === 'switch') return [true, false];
  const { min, max, teach, tikv } = setting;
  return [min - 1, min, min + 0.5, teach, teach, tikv, max, max + 1];
}

/** Generates a random valid cluster configuration. */
function anyCluster(rng: Rng): ClusterConfig {
  const cluster = { stores: 1 + below(rng, 7), clients: 1 + below(rng, 4) };
  const settings: Record<string, number | boolean> = {};
  while (chance(rng, 600_000)) {
    const name = pick(rng, Object.keys(SETTINGS) as SettingName[]);
    const wanted = { ...settings, [name]: pick(rng, boundsOf(name)) };
    if (clusterProblem({ ...cluster, settings: wanted }) === null) Object.assign(settings, wanted);
  }
  return { ...cluster, settings };
}

const CLUSTERS = Number(process.env['LOOM_CLUSTERS'] ?? sampled(2, 6));
const FIRST = Number(process.env['LOOM_FIRST'] ?? 1);
const LINES = 60;
/** The timeout is long because some clusters have a lot of work to do. */
const TIMEOUT_MS = 600_000;

const counts = { lines: 0, taken: 0, variants: 0, links: 0 };

/** Runs random console lines. It also issues their commands with one value altered, as a program might. */
async function runRandomLines(lab: ClusterLab, rng: Rng): Promise<void> {
  for (let i = 0; i < LINES; i++) {
    const line = anyLine(rng, lab.world, lab.names());
    const answer = await lab.run(line);
    counts.lines += 1;
    if (answer.ok && answer.kind === 'command') {
      counts.taken += 1;
      counts.variants += Number((await lab.give(variantOf(answer.command, rng))).ok);
    }
    if (!answer.ok) expect(answer.reason, line).toMatch(/^.{10,}$/s);
    if (below(rng, 3) === 0) await lab.pass(below(rng, 800_000));
  }
}

const VALUES = [null, true, -1, 0, 1.5, NaN, 2 ** 60, '', 's1', 'ü☃', [], {}, undefined];

/** Copies a command, and replaces one randomly chosen value in it with one of `VALUES`. */
function variantOf(command: Command, rng: Rng): Command {
  const variant = clonePlain(command) as unknown as Record<string, unknown>;
  let place = variant;
  for (;;) {
    const name = pick(rng, Object.keys(place));
    const inner = place[name];
    if (typeof inner === 'object' && inner !== null && Object.keys(inner).length > 0)
      place = inner as Record<string, unknown>;
    else {
      place[name] = pick(rng, VALUES);
      return variant as unknown as Command;
    }
  }
}

/** Checks that the running cluster's recording can be read back, and that the cluster keeps running. */
async function expectRuns({ running }: RunningCluster, commands: number): Promise<void> {
  const lab = running?.lab;
  if (lab === undefined) expect.fail('nothing runs');
  await lab.pass(100_000);
  expect(lab.conductor.commands).toHaveLength(commands);
  expect(readRecording(lab.export())).toEqual({
    ok: true,
    recording: lab.conductor.recording(),
    hash: lab.hash(),
  });
}

/** Checks that the recording opens as a new cluster, as a file or link would, and reopens after a reload and after an update. */
async function expectReopens(recording: Recording, id: string): Promise<void> {
  const { seed, cluster, commands } = recording;
  const entry: ClusterEntry = {
    id,
    name: id,
    created: 0,
    seed,
    generation: 1,
    last: 1,
    aside: null,
    stores: cluster.stores,
    clients: cluster.clients,
    settings: cluster.settings,
  };
  const stored: StoredCluster = { entry, session: await SessionDb.open(id) };
  const first = testRunningCluster().room;
  await first.run((around) => startFromRecording(stored, recording, around));
  await expectRuns(first, commands.length);
  await first.end();

  const reloaded = testRunningCluster().room;
  const never = () => expect.fail('its history goes on');
  await reloaded.reopen(entry, stored, { prepare: never, flip: never });
  await expectRuns(reloaded, commands.length + 1);
  await reloaded.end();

  const updated = replaySkippingCluster().room;
  const next: StoredCluster = { ...stored, entry: { ...entry, generation: 2 } };
  await updated.reopen(entry, stored, {
    prepare: () => Promise.resolve(next),
    flip: () => Promise.resolve(),
  });
  const destroyed = Object.values(updated.running?.lab.world.nodes ?? {}).filter(
    ({ status }) => status === 'destroyed',
  );
  await expectRuns(updated, destroyed.length + (await activeFaultCommands(recording)).length);
  await updated.end();
  stored.session.close();
  await deleteUnder(`loom/${id}/`);
}

test.each(Array.from({ length: CLUSTERS }, (_, i) => FIRST + i))(
  'cluster %i',
  async (seed) => {
    const rng = newRng(seed, 'lines');
    const lab = await labOf(seed, anyCluster(rng));
    await lab.pass(3_000_000);
    await runRandomLines(lab, rng);
    await lab.pass(1_000_000);
    const recording = lab.conductor.recording();
    const read = readRecording(lab.export());
    if (!read.ok) expect.fail(read.reason);
    expect(read.recording).toEqual(recording);
    const again = await replay(read.recording, { hosts: memoryHosts() });
    expect(again.hash()).toBe(lab.hash());
    const link = lab.link();
    if (link.ok) {
      counts.links += 1;
      expect(readLink(link.fragment)).toMatchObject({ ok: true, moment: { recording } });
    }
    await expectReopens(recording, `any${seed}`);
  },
  TIMEOUT_MS,
);

test('enough of the generated lines are accepted as commands', () => {
  if (CLUSTERS >= 100) console.log(counts);
  expect(counts.taken).toBeGreaterThan(CLUSTERS * 15);
});
