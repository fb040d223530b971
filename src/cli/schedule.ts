// `loom schedule`: answers a textbook's questions about a schedule, and runs it as written, in every possible order, or
// with a crash at each commit step.

import { existsSync } from 'node:fs';
import { must } from '../base/assert.ts';
import { clipped, cutsAround, escapeControls, safeLines } from '../base/printable.ts';
import { lengthInLetters } from '../language/text-width.ts';
import { refusalToRun } from '../package/schedule-answers.ts';
import { readPlan, type ReadPlan } from '../package/schedule-plan.ts';
import { crashResults, orderResults, scheduleResults } from '../package/schedule-results.ts';
import { columns } from '../package/schedule-tables.ts';
import type { OrderResults, ScheduleOutcome } from '../package/schedule-types.ts';
import { hasFormatLine } from '../lab/files/file-kind.ts';
import { commas } from '../projections/state/format.ts';
import { testConflicts } from '../schedules/answers/conflicts.ts';
import { answerSentence, edgeWords } from '../schedules/answers/paper-answers.ts';
import {
  differenceWords,
  missingStepNotes,
  readAs,
  readingNotes,
} from '../schedules/answers/reading-notes.ts';
import { exampleNamed, SCHEDULE_EXAMPLES } from '../schedules/examples.ts';
import { ALL_MODES_MAX, listOrders } from '../schedules/notation/orders.ts';
import { countWords, ordersTitle, OUTCOME_WORDS } from '../schedules/pictures/grid-words.ts';
import { checkName, OUTCOMES } from '../schedules/runs/outcome.ts';
import { MODES } from '../sim/mark.ts';
import { rejectOtherKind } from './read-file.ts';
import { ExitError, parseOptions, usageError } from './exit-error.ts';
import { say, wholeNumber, withPlainSpaces } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { readEditionOption, readTextOrExit } from './run.ts';
import { jobCount, withThreads } from './threads.ts';
import { writeOut } from './write-file.ts';

export const SCHEDULE_USAGE = `loom schedule [TEXT|FILE|NAME] [--mode MODE] [--orders | --crashes | --save FILE] [--json]
              [--transaction N] [--without RULE] [--edition N] [--jobs N]

  TEXT|FILE|NAME   a schedule such as "r1(x) r2(x) w1(x) w2(x) c1 c2", a file that holds one, or an
                   example. A dash reads standard input. Without one, lists the examples.
  --mode MODE      none, read-committed, optimistic (the default), pessimistic or lock-reads
  --orders         plays every order of the steps, in every mode unless --mode names one
  --crashes        kills the client, each key’s leader and PD at each step of one commit
  --transaction N  whose commit that is (the transaction that writes the most keys)
  --without RULE   switches a rule off, such as txn/write-conflict or M19
  --edition N      uses this edition of the engine
  --json           prints what the library returns instead
  --save FILE      writes a recording for loom run or the page
  --jobs N         how many orders are played at once (one for each core)

  It first says whether the schedule is conflict-serializable, recoverable, cascadeless and strict
  as written, and then what TiKV does with it.

  The exit code is 1 if a safety check failed. A wrong result that the mode allows is not a failure.`;

const OPTIONS = {
  mode: { type: 'string' },
  orders: { type: 'boolean' },
  crashes: { type: 'boolean' },
  transaction: { type: 'string' },
  without: { type: 'string' },
  edition: { type: 'string' },
  json: { type: 'boolean' },
  save: { type: 'string' },
  jobs: { type: 'string' },
} as const;

type ScheduleFlags = ReturnType<typeof parseOptions<typeof OPTIONS>>['values'];

interface Report {
  readonly data: unknown;
  readonly blocks: readonly string[];
  readonly broken: readonly string[];
}

/** The minimum number of runs that justifies the cost of starting threads. */
const THREADED_MIN = 300;
const MARKS: Readonly<Record<ScheduleOutcome, string>> = {
  right: '.',
  waited: 'w',
  failed: 'f',
  wrong: 'X',
};
/** The width of the results grid, and the number of characters of context on each side of an error. */
const WIDTH = 50;
/** Matches text that looks like a file name rather than a schedule: it has an extension, a slash or a drive letter. */
const FILE_NAME = /^[^()[\]=:\n]*(?:\.\p{L}{2,}|[\\/][^()[\]=\n]*)$|^\p{L}:\\/u;

export async function scheduleCommand(args: string[]): Promise<void> {
  if (args.length === 0)
    return say(columns(SCHEDULE_EXAMPLES.map(({ id, title }) => [id, title()])));
  const { values: given, positionals } = parseOptions(args, OPTIONS, SCHEDULE_USAGE);
  if (positionals.length === 0) throw usageError(`The schedule is missing.\n\n${SCHEDULE_USAGE}`);
  const flags = (['orders', 'crashes', 'save'] as const).filter((flag) => flag in given);
  if (flags.length > 1) throw usageError(`Use --${flags[0]} or --${flags[1]}, not both.`);
  if (given.transaction !== undefined && !given.crashes)
    throw usageError('--transaction needs --crashes.');
  const name = positionals.join(' ');
  const read = planOf(name, given, flags.length > 0);
  const jobs = jobCount(given.jobs);
  const buildReport = given.orders ? everyOrder : given.crashes ? everyCrash : oneOrder;
  const { data, blocks, broken } = await buildReport(read, given, jobs);
  if (given.json) say(safeJson(data));
  else say(withPlainSpaces(reportText(name, read, blocks, given)));
  if (broken.length > 0)
    throw new ExitError(
      1,
      `These safety checks failed: ${[...new Set(broken)].map(checkName).join(', ')}.`,
    );
}

function planOf(
  name: string,
  { mode, without, ...given }: ScheduleFlags,
  mustRun: boolean,
): ReadPlan {
  const edition = readEditionOption(given.edition) ?? undefined;
  const number = given.transaction?.replace(/^T/i, '');
  const transaction = number === undefined ? number : wholeNumber('transaction', number);
  const isFile = exampleNamed(name) === undefined && (name === '-' || existsSync(name));
  const text = isFile ? readTextOrExit(name) : name;
  // A puzzle or a lesson can contain a schedule, and its other lines would be skipped as a question's sentences.
  if (isFile && (hasFormatLine(text) || /\.ya?ml$/i.test(name)))
    rejectOtherKind(name, text, ['schedule']);
  const read = readPlan(text, { mode, without, edition, transaction }, ['transaction']);
  if (read.ok && !(mustRun && read.reading.tooLarge)) return read;
  const { from, to, reason } = read.ok ? must(read.reading.tooLarge, 'a limit') : read;
  if (from === null || to === null) throw usageError(`--${reason}`);
  if (isFile) rejectOtherKind(name, text, ['schedule']);
  if (!isFile && FILE_NAME.test(name))
    throw usageError(`There is no file ${escapeControls(name)}.`);
  const place = `${isFile && name !== '-' ? `${name}, line` : 'Line'} ${errorExcerpt(text, from, to)}`;
  throw usageError(safeLines(`${place}\n${reason}`));
}

/** Formats the line and column numbers, then the line with carets under the error. */
function errorExcerpt(text: string, from: number, to: number): string {
  const lines = text.slice(0, from).split(/\r\n?|\n/);
  const before = lines.at(-1) ?? '';
  const [rest = ''] = text.slice(from).split(/[\r\n]/, 1);
  const visible = (part: string): string => escapeControls(part.replaceAll('\t', ' '));
  const leadStart = cutsAround(before, Math.max(0, before.length - WIDTH)).after;
  const lead = visible(`${leadStart > 0 ? '…' : ''}${before.slice(leadStart)}`);
  const shown = clipped(rest, WIDTH);
  const carets = '^'.repeat(Math.max(1, lengthInLetters(visible(shown.slice(0, to - from)))));
  const heading = `${lines.length}, column ${Array.from(before).length + 1}:`;
  return `${heading}\n${lead}${visible(shown)}\n${' '.repeat(lengthInLetters(lead))}${carets}`;
}

/** Formats JSON with all control characters escaped. `JSON.stringify` escapes only those below U+0020. */
const safeJson = (data: unknown): string =>
  JSON.stringify(data, null, 2).replace(/[^\n -~]/g, (char) =>
    escapeControls(char) === char ? char : `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const linesOf = (lines: readonly (string | false)[]): string => lines.filter(Boolean).join('\n');

/** Puts what Loom read and the answers on paper before the results. For a built-in example, it also adds the introduction and the closing explanation. */
function reportText(
  name: string,
  { plan, reading, answers }: ReadPlan,
  blocks: readonly string[],
  given: ScheduleFlags,
): string {
  const example = exampleNamed(name);
  const { written, tooLarge } = reading;
  const edges = testConflicts(written).edges.map((edge) => `  ${edgeWords(edge)}`);
  const onPaper = [
    'As written',
    ...answers.map(answerSentence),
    edges.length > 0 && ['Precedence graph:', ...edges].join('\n'),
  ];
  const onTikv = [
    'On TiKV',
    !given.orders && `Mode: ${plan.mode}`,
    plan.without !== undefined && `Switched off: ${given.without}`,
    ...missingStepNotes(reading),
  ];
  const isUntried = example?.mode !== plan.mode && given.mode === undefined && !given.orders;
  const all = [
    example && `${example.title()}\n${example.story()}`,
    linesOf([readAs(reading), ...readingNotes(reading)]),
    linesOf(onPaper),
    tooLarge === null && linesOf(onTikv),
    ...blocks,
    example && `${example.afterword()}${isUntried ? `\nTry --mode ${example.mode} too.` : ''}`,
  ];
  return safeLines(all.filter(Boolean).join('\n\n'));
}

async function oneOrder(read: ReadPlan, { save }: ScheduleFlags): Promise<Report> {
  const refusal = refusalToRun(read);
  if (refusal !== null)
    return {
      data: refusal,
      blocks: [`It is too large to run on TiKV. ${refusal.reason}`],
      broken: [],
    };
  const data = await scheduleResults(read);
  const { table, end, outcome, verdict, broken } = data;
  if (save !== undefined) writeOut(save, `${data.recording}\n`);
  const values = Object.entries(end).map(([key, value]) =>
    escapeControls(`${key} = ${value === '' ? '(empty)' : (value ?? 'not found')}`),
  );
  const blocks = [
    table,
    values.length === 0 ? '' : `At the end: ${values.join(', ')}`,
    `Outcome: ${outcome}\n${verdict.headline}\n${verdict.reason}`.trimEnd(),
    differenceWords(read.answers, read.plan.mode, outcome === 'right') ?? '',
  ];
  return { data, blocks, broken };
}

async function everyOrder(read: ReadPlan, given: ScheduleFlags, jobs: number): Promise<Report> {
  const { plan } = read;
  const list = listOrders(plan.schedule);
  const hasMode = given.mode !== undefined;
  const modes = hasMode || list.total > ALL_MODES_MAX ? [plan.mode] : MODES;
  const progress = new TerminalProgress();
  const rows: OrderResults[] = [];
  await withThreads(list.total * modes.length < THREADED_MIN ? 1 : jobs, async (threads) => {
    for (const mode of modes) {
      const onProgress = (done: number, total: number): void =>
        progress.show(() => `${mode}: ${commas(done)} of ${commas(total)} orders`);
      rows.push(await orderResults({ ...read, plan: { ...plan, mode } }, threads, onProgress));
    }
  });
  progress.clear();
  const grid = rows.flatMap(({ mode, orders, counts, isSample }) => {
    const marks = orders.map(({ outcome }) => MARKS[outcome]).join('');
    const [first = '', ...more] = marks.match(new RegExp(`.{1,${WIDTH}}`, 'g')) ?? [];
    const words = countWords(counts, isSample).join(', ');
    return [[mode, first, words], ...more.map((line) => ['', line])];
  });
  const blocks = [
    `${ordersTitle(list)}\n${columns(grid)}`,
    OUTCOMES.map((outcome) => `${MARKS[outcome]} ${OUTCOME_WORDS[outcome]()}`).join('   '),
    hasMode || modes.length > 1
      ? ''
      : `With more than ${ALL_MODES_MAX} orders, only one mode runs. For another, add --mode and one of: ${MODES.filter((mode) => mode !== plan.mode).join(', ')}.`,
  ];
  return { data: hasMode ? rows[0] : rows, blocks, broken: rows.flatMap(({ broken }) => broken) };
}

async function everyCrash(read: ReadPlan): Promise<Report> {
  const data = await crashResults(read);
  const { crashes, transaction, table, broken } = data;
  const title = crashes.length === 0 ? '' : `What is left of ${transaction} after each crash\n`;
  return { data, blocks: [`${title}${table}`], broken };
}
