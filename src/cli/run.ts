// `loom run`: plays a script, a recording or a link, and prints the outcomes, the invariant checks and the hash.

import { closeSync } from 'node:fs';
import { errorText } from '../base/assert.ts';
import { isTrue } from '../base/expression-interpreter.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { rebase, type RebaseResult } from '../sim/rebase.ts';
import type { Recording } from '../sim/recording.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import type { Micros } from '../tikv/ids.ts';
import { editionWords } from '../projections/topics/cluster/edition-words.ts';
import { clock } from '../projections/state/format.ts';
import { findLinks } from '../grading/files/links.ts';
import { divergenceWords } from '../lab/recording/divergence-words.ts';
import { divergenceOf, droppedWords } from '../lab/recording/divergence.ts';
import { ClusterLab, type LabOptions, type LinkProgress } from '../lab/lab.ts';
import { readLink, type LinkedMoment } from '../lab/recording/moment-link.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import {
  canonicalJson,
  clusterProblem,
  readEdition,
  readRecording,
  seedProblem,
  type RecordingFile,
} from '../lab/recording/recording-format.ts';
import { numberedCommands } from '../lab/what-if/change.ts';
import { readWithout, runWithout } from './without.ts';
import { ruleNaming } from '../lab/verbs/raft-queries.ts';
import { demoFromRun } from '../scenes/from-run/demo-from-run.ts';
import { Exports } from './exports.ts';
import { RunReaders } from './run-readers.ts';
import { runSummaryOf } from './run-summary.ts';
import { historiesInMemory } from '../lab/in-memory/memory-histories.ts';
import { TerminalProgress } from './progress.ts';
import { readScript, setSetting, type Script } from '../lab/script-runs/script.ts';
import { blockedWords } from '../lab/script-runs/unanswered.ts';
import { ScriptRun } from '../lab/script-runs/script-run.ts';
import { ExitError, readOptions, rejectProblem, usageError } from './exit-error.ts';
import { SCRIPT_OPTIONS, scriptChoices, type ScriptFlags } from './script-options.ts';
import { apiProblem, dialectOf, meaningsOfEdition } from '../lab/dialects/meanings.ts';
import { withPlainSpaces } from './program.ts';
import { readLimited, rejectOtherKind } from './read-file.ts';
import { ensureNoRecording, ensureWritable, openForWriting, writeOut } from './write-file.ts';

export const RUN_USAGE = `loom run FILE|LINK [--expect EXPR] [--break RULE[,RULE]] [--history FILE] [--trace FILE]
                   [--seed N] [--set name=value] [--without N] [--commands] [--save FILE] [--quiet]
                   [--edition N] [--perfetto FILE] [--mermaid FILE [--range A..B]] [--demo FILE]
                   [--lesson FILE] [--api raw|txn] [--manual-time] [--in-order]

  FILE          a recording (JSON, as the page saves it) or a script: console lines, after
                stores N, clients N, pds N, seed N, set NAME VALUE, edition N, api KIND and
                manual-time. Each line waits for its effect, unless it ends in &.
                say TEXT prints a sentence, and expect CONDITION fails the run if it is false.
                With - the file comes from standard input.
  LINK          a link to a moment, as Share copies it, in quotes
  --api KIND    makes every plain line mean raw keys, or transactional ones
  --manual-time moves time only at a script’s wait lines, for exact races
  --in-order    lets lines wait although the script says manual-time, or names edition 1 to 6
  --expect E    what must be true in the end, such as "leaders('r1').length == 1"; else the exit code is 1.
                May be given more than once.
  --break RULES breaks rules on every node from the start, such as M03,raft/vote-log
  --history F   writes what the clients asked for and what they got to F, as JSON
  --trace FILE  writes the journal to FILE, one JSON object per line
  --perfetto F  writes the journal to F as a trace for Perfetto or Chrome DevTools
  --mermaid F   writes the messages to F as a Mermaid sequence diagram
  --range A..B  limits that diagram to these seconds, such as 3..4.5
  --demo FILE   writes the run to FILE as a Playwright demo, such as failover.spec.ts
  --lesson FILE writes the run to FILE as a lesson, such as failover.yaml
  --seed N      uses another seed
  --edition N   uses this edition of the engine (1 to ${NEWEST_EDITION}), whichever the file names
  --set n=v     changes a setting, such as --set network.latency=40
  --without N   leaves out the Nth command, counted from 1, and says what difference that makes
  --commands    only lists the commands with their numbers
  --save FILE   writes a recording of this run to FILE
  --quiet       prints only the result`;

const text = { type: 'string' } as const;
const texts = { type: 'string', multiple: true } as const;
const OPTIONS = {
  expect: texts,
  break: texts,
  set: texts,
  history: text,
  trace: text,
  save: text,
  seed: text,
  edition: text,
  without: text,
  mermaid: text,
  range: text,
  perfetto: text,
  demo: text,
  lesson: text,
  ...SCRIPT_OPTIONS,
  quiet: { type: 'boolean' },
  commands: { type: 'boolean' },
} as const;

type Plan = Omit<ReturnType<typeof readPlan>, 'in-order'> & Pick<ScriptFlags, 'in-order'>;

function readPlan(args: readonly string[]) {
  const options = readOptions(args, OPTIONS, RUN_USAGE, 'The file is missing.');
  const settings: Record<string, number | boolean> = {};
  for (const setting of options.set ?? []) rejectProblem(setSetting(settings, setting));
  const seed = options.seed === undefined ? null : readSeed(options.seed);
  const without = options.without === undefined ? null : readWithout(options.without);
  const edition = readEditionOption(options.edition);
  const broken = (options.break ?? []).flatMap(readRules);
  const choices = { ...scriptChoices(options), edition };
  return { ...options, settings, seed, edition, choices, without, broken };
}

/** Parses the value of `--edition`. Returns null if the option is not given. */
export function readEditionOption(text: string | undefined): number | null {
  if (text === undefined) return null;
  const read = readEdition(text);
  if (!read.ok) throw usageError(`--edition: ${read.reason}`);
  return read.edition;
}

export function readSeed(text: string): number {
  const seed = /^\d{1,10}$/.test(text) ? Number(text) : -1;
  if (seedProblem(seed) !== null)
    throw usageError(`--seed must be a whole number below 2^32, not ${text}.`);
  return seed;
}

/** Parses a comma-separated list of rule names or aliases into rule ids. */
export function readRules(text: string): string[] {
  return text.split(',').map((name) => {
    const rule = ruleIdOf(name.trim());
    if (rule === null) throw usageError(`There is no rule \`${name.trim()}\`. ${ruleNaming()}`);
    return rule;
  });
}

export function readTextOrExit(file: string): string {
  try {
    const read = readLimited(file);
    if (!read.ok) throw new Error(read.reason);
    return read.text;
  } catch (error) {
    throw usageError(`Cannot read ${file}: ${errorText(error)}`);
  }
}

const progress = new TerminalProgress();

function say(text: string): void {
  progress.clear();
  process.stdout.write(`${text}\n`);
}

function warn(warnings: readonly string[]): void {
  for (const warning of warnings) {
    progress.clear();
    process.stderr.write(`${warning}\n`);
  }
}

const showReplayed = (done: Micros, total: Micros): void =>
  progress.show(
    () => `Replaying: ${Math.floor((100 * done) / total)}% (${clock(done)} of ${clock(total)} s)`,
  );

function changedCluster(cluster: ClusterConfig, plan: Plan): ClusterConfig {
  const broken = [...new Set([...(cluster.broken ?? []), ...plan.broken])];
  const changed = {
    ...cluster,
    settings: { ...cluster.settings, ...plan.settings },
    ...(broken.length === 0 ? {} : { broken }),
  };
  rejectProblem(clusterProblem(changed));
  return changed;
}

const changedRecording = (recording: Recording, plan: Plan): Recording => ({
  ...recording,
  cluster: changedCluster(recording.cluster, plan),
  seed: plan.seed ?? recording.seed,
  edition: plan.edition ?? recording.edition,
});

/** Repeats a line of the script, with carets under the given range. */
const underlined = (text: string, from: number, to: number): string =>
  `\n${text}\n${' '.repeat(from)}${'^'.repeat(Math.max(1, to - from))}`;

/** Runs a script. Returns why it fails for lack of an answer, or null if it does not. */
async function runScript(script: Script, plan: Plan, readers: RunReaders): Promise<string | null> {
  const { lab } = readers;
  let line = 0;
  const onRecords: RunReaders['onRecords'] = (records) => {
    readers.onRecords(records);
    if (line > 0) progress.show(() => `Running line ${line}, at ${clock(lab.world.at)} s`);
  };
  const cluster = changedCluster(script.cluster, plan);
  const seed = plan.seed ?? script.seed;
  lab.histories = historiesInMemory(lab, { onRecords, onReset: () => readers.reset() });
  const { edition } = lab;
  lab.attach(await Conductor.start({ edition, seed, cluster, hosts: memoryHosts(), onRecords }));
  warn(script.warnings);
  const run = new ScriptRun(lab, script);
  for await (const each of run.lines(({ number }) => (line = number))) {
    const { number, text, at, answer, warnings } = each;
    if (!answer.ok) {
      const excerpt = answer.from === null ? '' : underlined(text, answer.from, answer.to ?? 0);
      const reason = `Line ${number}, at ${clock(lab.conductor.now)}: ${answer.reason}${excerpt}`;
      throw new ExitError(1, reason);
    }
    warn(warnings);
    const { printer } = readers;
    if (printer === null || answer.kind === 'nothing') continue;
    const time = clock(at).padStart(9);
    if (answer.kind === 'text' && ['why', 'trace', 'traffic'].includes(answer.look?.type ?? '')) {
      say(`${time}  ${text.trim()}`);
      say(withPlainSpaces(answer.text).replace(/^/gm, ' '.repeat(11)));
      continue;
    }
    if (answer.kind === 'link') {
      say(`${time}  ${text.trim()}`);
      say(`${' '.repeat(11)}${answer.fragment}`);
      continue;
    }
    if (answer.kind === 'command') {
      for (const earlier of printer.issuedWith(answer)) say(`${time}  ${earlier}`);
      say(`${time}  ${answer.line}${answer.op === null ? '' : `  (operation ${answer.op})`}`);
      if (answer.note) for (const line of answer.note.split('\n')) say(`${' '.repeat(11)}${line}`);
      printer.follow(answer);
    } else say(`${time}  ${answer.kind === 'text' ? answer.text : text.trim()}`);
    for (const effect of printer.news(lab)) say(effect);
    const blocked = answer.kind === 'command' && script.waits && blockedWords(lab.world, answer.op);
    if (blocked) say(`${' '.repeat(11)}${blocked}`);
  }
  const unanswered = await run.finish();
  for (const effect of readers.printer?.news(lab) ?? []) say(effect);
  return unanswered;
}

/** Replays a recording, and returns notices about any differences from the original run. */
async function runRecording(
  { recording, hash }: RecordingFile,
  plan: Plan,
  { lab, onRecords }: RunReaders,
): Promise<readonly string[]> {
  const changed = changedRecording(recording, plan);
  if (plan.quiet !== true)
    for (const { at, command } of recording.commands)
      say(`${clock(at).padStart(9)}  ${printCommand(command)}`);
  if (recording.base !== undefined) lab.begin(recording.base);
  const onProgress = ({ at }: { at: Micros }) => showReplayed(at, recording.end?.at ?? 0);
  const rebased = await rebase(changed, null, { onRecords, onProgress });
  lab.attach(rebased.conductor);
  return divergenceLines({ recording, hash }, rebased);
}

function divergenceLines(
  { recording, hash }: RecordingFile,
  rebased: RebaseResult,
): readonly string[] {
  const changed = rebased.recording;
  // A different seed, engine version, setting or rule is expected to change the history, so report only dropped commands.
  if (
    changed.seed !== recording.seed ||
    changed.edition !== recording.edition ||
    canonicalJson(changed.cluster) !== canonicalJson(recording.cluster)
  )
    return droppedWords(rebased.dropped).map((line) => `Left out: ${line}`);
  const divergence = divergenceOf(rebased, hash);
  if (divergence === null) return [];
  const notice = `This history may differ from the recorded one. ${divergenceWords(divergence)}`;
  return [notice, ...divergence.dropped.map((line) => `  ${line}`)];
}

/** Prints the result, and returns true if no check failed. */
function printResult({ lab, checker, operations }: RunReaders): boolean {
  const { regions, verdict, isFine } = runSummaryOf(lab, checker);
  for (const line of ['', ...operations.lines(lab), ...regions, ...verdict]) say(line);
  return isFine;
}

/** Parses a shared link to a point in a run. Returns null if `name` is a file name. */
function linkOf(name: string): LinkedMoment | null {
  const found = findLinks(name).find(({ fragment }) => fragment.startsWith('#m='));
  const link = found?.fragment ?? name;
  if (/^https?:/.test(link) && !link.includes('#m='))
    throw usageError('This link has no `#m=`. Put the whole link in quotes.');
  if (!link.includes('#m=')) return null;
  const read = readLink(link);
  if (!read.ok) throw usageError(read.reason);
  return read.moment;
}

/** Evaluates an `--expect` expression. `details` lists the values of its parts, to explain a false result. */
export function evaluateExpectation(lab: ClusterLab, text: string) {
  const found = lab.evaluate(text);
  if (!found.ok) throw usageError(`--expect ${text}: ${found.reason}`);
  warn(lab.typosIn(text).map((typo) => `--expect: ${typo}`));
  const details = found.parts.map((part) => ` ${part.text} is ${part.value}.`).join('');
  return { holds: isTrue(found.value), details };
}

function checkExpectations(lab: ClusterLab, expressions: readonly string[]): boolean {
  let isMet = true;
  for (const text of expressions) {
    const { holds, details } = evaluateExpectation(lab, text);
    say(holds ? `expected ${text}: true` : `expected ${text}: false.${details}`);
    isMet &&= holds;
  }
  return isMet;
}

type Source = RecordingFile | { readonly script: Script };

function readSource(plan: Plan): Source {
  const source = readNamed(plan);
  if ('script' in source) return source;
  if (plan['in-order'] === true)
    throw usageError('--in-order is for scripts. A recording already has a time for each command.');
  rejectProblem(apiProblem(plan.choices.api, plan.edition ?? source.recording.edition));
  return source;
}

function readNamed({ name, choices }: Plan): Source {
  const link = linkOf(name);
  if (link !== null) return link;
  const text = readTextOrExit(name);
  const read = /^\s*\{/.test(text) ? readRecording(text) : readScript(text, choices);
  // Any text reads as a script, because its lines are checked only when they run.
  if (!read.ok || 'script' in read) rejectOtherKind(name, text, ['script', 'recording']);
  if (!read.ok) throw usageError(`${name}: ${read.reason}`);
  return read;
}

/** Creates a lab that reads lines and conditions as the script's or the recording's edition does. */
function labFor(
  source: Source,
  plan: Plan,
  options: Pick<LabOptions, 'onLinking'> = {},
): ClusterLab {
  const edition = ('script' in source ? source.script.edition : null) ?? NEWEST_EDITION;
  const dialect =
    'script' in source
      ? source.script.dialect
      : dialectOf(meaningsOfEdition(plan.edition ?? source.recording.edition), plan.choices);
  return new ClusterLab({ ...options, loom: 'lab', build: __BUILD_ID__, edition, dialect });
}

/** Returns the recording for `--commands` and `--without`. A script has to be run first to produce one. */
async function recordingOf(source: Source, plan: Plan): Promise<Recording> {
  if ('recording' in source) return changedRecording(source.recording, plan);
  const lab = labFor(source, plan);
  await runScript(source.script, plan, new RunReaders(lab, { trace: null, quiet: true }));
  return lab.conductor.recording();
}

interface RunEnd {
  /** Any differences from the recorded run. */
  readonly notices: readonly string[];
  /** Set if a script ended without an answer that it waited for. */
  readonly unanswered?: string | null;
}

async function runSource(source: Source, plan: Plan, readers: RunReaders): Promise<RunEnd> {
  if (plan.without !== null) {
    const { lines, yours, other } = await runWithout(
      await recordingOf(source, plan),
      plan.without,
      (share) => progress.show(() => `Comparing: ${Math.floor(100 * share)}%`),
    );
    for (const line of lines) say(line);
    await runRecording(other.rebased, { ...plan, quiet: true }, readers);
    return { notices: 'recording' in source ? divergenceLines(source, yours.rebased) : [] };
  }
  if ('recording' in source) return { notices: await runRecording(source, plan, readers) };
  return { notices: [], unanswered: await runScript(source.script, plan, readers) };
}

async function writeDemo(file: string, lab: ClusterLab): Promise<void> {
  const run = { recording: lab.conductor.recording(), hash: lab.hash() };
  const result = await demoFromRun(run, lab.version.build);
  if (!result.ok) throw new ExitError(1, `--demo: ${result.reason}`);
  writeOut(file, result.text);
  warn(result.warnings);
}

async function writeLesson(file: string, lab: ClusterLab): Promise<void> {
  const { sceneFromRun } = await import('../scenes/from-run/scene-from-run.ts');
  const { writeSceneText } = await import('../scenes/scene-yaml.ts');
  const result = await sceneFromRun(lab.conductor.recording(), { id: 'my-run' });
  if (!result.ok) throw new ExitError(1, `--lesson: ${result.reason}`);
  writeOut(file, writeSceneText(result.scene));
  warn(result.warnings);
}

export async function runFile(args: readonly string[]): Promise<void> {
  const plan = readPlan(args);
  const source = readSource(plan);
  if (plan.commands === true) {
    for (const line of numberedCommands(await recordingOf(source, plan))) say(line);
    return;
  }
  const { save, history, mermaid, perfetto, demo, lesson } = plan;
  const others = [history, plan.trace, mermaid, perfetto, demo, lesson];
  ensureWritable(save, ...others);
  ensureNoRecording(...others);
  const trace = plan.trace === undefined ? null : openForWriting(plan.trace);
  const onLinking = async (linking: LinkProgress | null) => {
    if (linking !== null) showReplayed(linking.done, linking.of);
  };
  const lab = labFor(source, plan, { onLinking });
  const openExports = () => new Exports(plan);
  const readers = new RunReaders(lab, { trace, quiet: plan.quiet === true, openExports });
  try {
    const { notices, unanswered } = await runSource(source, plan, readers);
    if (save !== undefined) writeOut(save, `${lab.export()}\n`);
    if (history !== undefined) writeOut(history, readers.checker.operationHistory());
    const isFine = printResult(readers);
    const { edition } = lab.conductor.recording();
    const editionNote = editionWords(edition);
    if (editionNote !== null)
      say(`This history began with edition ${edition} of the engine. ${editionNote}`);
    for (const line of notices) say(line);
    if (demo !== undefined) await writeDemo(demo, lab);
    if (lesson !== undefined) await writeLesson(lesson, lab);
    const isMet = checkExpectations(lab, plan.expect ?? []);
    if (!isFine || !isMet || unanswered) throw new ExitError(1, unanswered ?? '');
  } finally {
    progress.clear();
    readers.exports?.end();
    if (trace !== null) closeSync(trace);
  }
}

/** Plays a script, a recording or a link silently, for another subcommand. */
export async function playQuietly(name: string, flags: ScriptFlags = {}): Promise<ClusterLab> {
  const plan = {
    ...readPlan(['--quiet', '--', name]),
    'in-order': flags['in-order'],
    choices: { ...scriptChoices(flags), edition: null },
  };
  const source = readSource(plan);
  const readers = new RunReaders(labFor(source, plan), { trace: null, quiet: true });
  const { notices, unanswered } = await runSource(source, plan, readers);
  for (const notice of notices) say(notice);
  if (unanswered) warn([unanswered]);
  progress.clear();
  return readers.lab;
}
