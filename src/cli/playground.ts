// `loom playground`: runs a cluster for TiKV's real clients, until `quit` or Ctrl-C.

import { closeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { isatty } from 'node:tty';
import { parseArgs } from 'node:util';
import { clusterProblem, pdsProblem } from '../lab/recording/recording-format.ts';
import { readScript, setSetting, type Script } from '../lab/script-runs/script.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { withPds, type ClusterConfig } from '../sim/cluster-config.ts';
import type { Micros } from '../tikv/ids.ts';
import { rejectOtherKind } from './read-file.ts';
import { ExitError, rejectProblem, usageError } from './exit-error.ts';
import { PlaygroundConsole } from './playground-console.ts';
import { PlaygroundScript } from './playground-script.ts';
import { PlaygroundSegments } from './playground-segments.ts';
import { isLoopback } from './playground/host-check.ts';
import { GC_LIFE_TIME_MS, PLAYGROUND_SETTINGS } from './playground/limits.ts';
import type { PageServer } from './playground/page-server.ts';
import { Playground } from './playground/playground.ts';
import { PD_PORT } from './playground/ports.ts';
import { say, wholeNumber } from './program.ts';
import { readRules, readSeed, readTextOrExit } from './run.ts';
import { SCRIPT_OPTIONS, scriptChoices, type ScriptFlags } from './script-options.ts';
import { ensureWritable } from './write-file.ts';

const text = { type: 'string' } as const;
const texts = { type: 'string', multiple: true } as const;
const OPTIONS = {
  port: { type: 'string', default: `${PD_PORT}` },
  host: { type: 'string', default: '127.0.0.1' },
  'gc-life-time': { type: 'string', default: `${GC_LIFE_TIME_MS}ms` },
  'no-page': { type: 'boolean' },
  ...SCRIPT_OPTIONS,
  stores: text,
  pds: text,
  seed: text,
  script: text,
  save: text,
  set: texts,
  break: texts,
} as const;

const PORT_MAX = 65_535;
/** The page's port when PD uses its default port. */
const PAGE_PORT = 4173;

function readScriptFile(file: string | undefined, flags: ScriptFlags): Script {
  if (file === '-')
    throw usageError('--script needs a file. Standard input is the console already.');
  const text = file === undefined ? '' : readTextOrExit(file);
  rejectOtherKind(`${file}`, text, ['script']);
  const read = readScript(text, scriptChoices(flags));
  if (!read.ok) throw usageError(`${file}: ${read.reason}`);
  if (file !== undefined) for (const warning of read.script.warnings) say(warning);
  return read.script;
}

function readPlan(args: string[]) {
  const { values: options } = parseArgs({ args, options: OPTIONS });
  const port = wholeNumber('port', options.port);
  if (port > PORT_MAX) throw usageError(`--port must be at most ${PORT_MAX}, not ${port}.`);
  // Reject an empty host, which Node would treat as “listen on every address”.
  if (options.host === '') throw usageError('The host is empty. Try: --host 127.0.0.1');
  const gcLifeTime = durationOf(options['gc-life-time']) ?? 0;
  if (gcLifeTime < 1_000_000)
    throw usageError('--gc-life-time must be a time of at least 1s, such as 30s or 10m.');
  const timing = (['manual-time', 'in-order'] as const).find((flag) => options[flag]);
  if (timing !== undefined && options.script === undefined)
    throw usageError(`--${timing} is for scripts. Add --script FILE.`);
  const script = readScriptFile(options.script, options);
  const settings = { ...PLAYGROUND_SETTINGS, ...script.cluster.settings };
  for (const setting of options.set ?? []) rejectProblem(setSetting(settings, setting));
  const pds = options.pds === undefined ? undefined : wholeNumber('pds', options.pds);
  rejectProblem(pdsProblem(pds ?? 1));
  const broken = [...new Set((options.break ?? []).flatMap(readRules))];
  const cluster: ClusterConfig = {
    stores:
      options.stores === undefined ? script.cluster.stores : wholeNumber('stores', options.stores),
    clients: Math.max(2, script.cluster.clients),
    settings: withPds(settings, pds),
    ...(broken.length > 0 && { broken }),
  };
  rejectProblem(clusterProblem(cluster));
  const seed = options.seed === undefined ? script.seed : readSeed(options.seed);
  const { host, save } = options;
  return {
    host,
    port,
    seed,
    cluster,
    gcLifeTime,
    save,
    ...(script.edition !== null && { edition: script.edition }),
    dialect: script.dialect,
    script,
    hasPage: !options['no-page'],
  };
}

type Plan = ReturnType<typeof readPlan>;

const lagWords = (lag: Micros | null): string =>
  lag === null
    ? 'The cluster has caught up with the wall clock.'
    : `The cluster is ${Math.round(lag / 1_000_000)} s behind the wall clock, because it is overloaded or was suspended. Requests may be slow while it catches up.`;

async function start(plan: Plan, segments: PlaygroundSegments): Promise<Playground> {
  const { host, port } = plan;
  const playground = await Playground.start({
    ...plan,
    say,
    onRecords: (records) => segments.take(records),
    onSegmentEnd: (lab) => segments.end(lab),
    onLag: (lag) => say(lagWords(lag)),
  }).catch((error: NodeJS.ErrnoException) => {
    const another = 'Choose another with --port, or any free one with --port 0.';
    if (error.code === undefined) throw error;
    if (error.code === 'EADDRINUSE')
      throw new ExitError(1, `Port ${port} is in use, perhaps by another playground. ${another}`);
    if (error.code === 'EACCES') throw new ExitError(1, `You may not use port ${port}. ${another}`);
    const remedy = 'Use 127.0.0.1, 0.0.0.0, or an address of this computer.';
    throw new ExitError(1, `Cannot listen on ${host} (${error.message}). ${remedy}`);
  });
  if (playground !== null) return playground;
  throw new ExitError(1, 'This cluster never elects a leader. Check --set and --break.');
}

/** Starts serving the web page. A failure is only reported, because client programs work without the page. */
async function startPage(
  { host, port }: Plan,
  playground: Playground,
): Promise<PageServer | string> {
  const { servePage } = await import('./playground/page-server.ts');
  const onAnyPort = () => servePage({ host, port: 0, playground });
  const serving =
    port === PD_PORT
      ? servePage({ host, port: PAGE_PORT, playground }).catch(onAnyPort)
      : onAnyPort();
  return serving.catch((error: Error) => `There is no page. ${error.message}`);
}

async function readInput(console: PlaygroundConsole): Promise<void> {
  // Ignore read errors. A background job gets one when it reads its terminal, and then simply has no console.
  try {
    for await (const line of createInterface({ input: process.stdin })) {
      const refusal = await console.run(line);
      if (refusal !== null) say(refusal);
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall !== 'read') throw error;
  }
}

/** Calls `quit` on a signal or output error. The listeners stay installed, so that a second signal cannot interrupt the save. */
function onEnd(quit: () => void): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGBREAK'])
    process.on(signal, quit);
  // Replace the error listener from closed-pipe.mjs, which would exit without saving.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', quit);
  // Close disconnected terminals before exiting, because Node aborts if it cannot restore their modes.
  for (const terminal of [0, 1, 2].filter(isatty))
    process.on('exit', () => isatty(terminal) || closeSync(terminal));
}

export async function runPlayground(args: string[]): Promise<number> {
  const plan = readPlan(args);
  ensureWritable(plan.save);
  const segments = new PlaygroundSegments(plan.save);
  const playground = await start(plan, segments);
  const page = plan.hasPage ? await startPage(plan, playground) : null;
  const script = new PlaygroundScript(plan.script, say);
  await new Promise<void>((quit) => {
    onEnd(quit);
    if (!isLoopback(plan.host))
      say(
        `TiKV’s protocol has no login here: anybody who can reach ${plan.host} can read and write.`,
      );
    say(`Ready. PD is at ${playground.status().pd}`);
    if (page !== null) say(typeof page === 'string' ? page : `Watch it at ${page.address}`);
    say('Type a console line, such as kill s1 or help. quit or Ctrl-C ends it.');
    const save = async (file: string): Promise<boolean> => {
      // Wrap the promise so that `inTurn` does not await it, or the cluster would freeze while the file is written.
      const { saved } = await playground.live.inTurn(async (lab) => ({
        saved: segments.save(lab, file),
      }));
      return saved;
    };
    const console = new PlaygroundConsole(playground, { quit, save });
    void script.run(console);
    void readInput(console);
  });
  await playground.close();
  if (typeof page === 'object') await page?.close();
  process.stdin.destroy();
  return Math.max(script.finish(), await segments.finish(playground.lab));
}
