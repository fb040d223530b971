// `loom puzzle`: shows a puzzle, tries an answer to it, or searches for one. It also checks puzzles for `loom check`.

import { closestWord } from '../base/closest-word.ts';
import { safeLines } from '../base/printable.ts';
import { columns, stepColumns } from '../package/schedule-tables.ts';
import { suggestion } from '../projections/state/format.ts';
import { inOrder, listOrders } from '../schedules/notation/orders.ts';
import { printSchedule, printStep } from '../schedules/notation/print-schedule.ts';
import { nameOfTxn, programsOf, txnsOf } from '../schedules/notation/schedule.ts';
import { puzzleNamed, PUZZLES } from '../puzzles/built-in.ts';
import { planOfPuzzle } from '../puzzles/fixes.ts';
import { breaksPuzzle, checkPuzzle, findFlaw } from '../puzzles/judge-puzzle.ts';
import { PUZZLE_FILE } from '../puzzles/read-puzzle.ts';
import { readFileLink } from '../scenes/format-link.ts';
import { readText } from '../scenes/format-text.ts';
import {
  fixWords,
  goalWords,
  harmWords,
  hazardWords,
  otherWorkWords,
  puzzleText,
  puzzleTitle,
} from '../puzzles/puzzle-words.ts';
import { goalsOf, type Puzzle, type PuzzleFix } from '../puzzles/puzzle.ts';
import { printOrder, readFix, readOrder } from '../puzzles/typed-answer.ts';
import { drawRun } from '../schedules/pictures/run-picture.ts';
import type { RunPlan } from '../schedules/runs/prepared-cluster.ts';
import { MODES } from '../sim/mark.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { ExitError, orRefuse, parseOptions, usageError } from './exit-error.ts';
import { say, withPlainSpaces } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { readAuthored } from './read-file.ts';

export const PUZZLE_USAGE = `loom puzzle [NAME|FILE|LINK] [--order TURNS] [--mode MODE] [--fix PROGRAMS] [--solve]

  NAME|FILE|LINK  a built-in puzzle, a file or a link. Without one, lists the built-in puzzles.
  --order TURNS   tries to break it: whose step comes next, as in 1,2,1,2. The remaining steps follow.
  --mode MODE     tries to fix it with this mode
  --fix PROGRAMS  tries to fix it with these programs, as in "l1(x) w1(x=x+1)". The others stay.
  --solve         searches for an order that breaks it, and for a fix

  The exit code is 1 if the order does not break the puzzle, the fix does not fix it, or the search fails.`;

const OPTIONS = {
  order: { type: 'string' },
  mode: { type: 'string' },
  fix: { type: 'string' },
  solve: { type: 'boolean' },
} as const;

/** Prints paragraphs with control characters escaped, because a puzzle's text is untrusted. */
const print = (...blocks: (string | null)[]): void =>
  say(withPlainSpaces(safeLines(blocks.filter(Boolean).join('\n\n'))));

function puzzleFrom(name: string): Puzzle {
  const builtIn = puzzleNamed(name);
  if (builtIn !== undefined) return builtIn;
  const linkStart = name.indexOf(PUZZLE_FILE.mark);
  if (linkStart >= 0)
    return orRefuse('The link', readFileLink(PUZZLE_FILE, name.slice(linkStart))).puzzle;
  const file = readAuthored(name, ['puzzle']);
  if (file !== null) return orRefuse(name, readText(PUZZLE_FILE, orRefuse(name, file).text)).puzzle;
  const ids = PUZZLES.map(({ id }) => id);
  const hint = suggestion(closestWord(name, ids), ids);
  throw usageError(safeLines(`There is no puzzle or file ${name}. ${hint}`));
}

export async function puzzleCommand(args: string[]): Promise<void> {
  if (args.length === 0) return say(columns(PUZZLES.map((each) => [each.id, puzzleTitle(each)])));
  const { values: options, positionals } = parseOptions(args, OPTIONS, PUZZLE_USAGE);
  const [name, extra] = positionals;
  if (name === undefined || extra !== undefined)
    throw usageError(`Name one puzzle.\n\n${PUZZLE_USAGE}`);
  const puzzle = puzzleFrom(name);
  const order =
    options.order === undefined
      ? null
      : orRefuse('--order', readOrder(puzzle, options.order)).order;
  const fix = fixFrom(puzzle, options);
  if (options.solve && (order !== null || fix !== null))
    throw usageError('Use --solve or give an answer, not both.');
  print(`${puzzleTitle(puzzle)}\n${puzzleText(puzzle, puzzle.story)}`, describeTask(puzzle));
  const problems = [
    order === null ? null : await tryOrder(puzzle, order),
    fix === null ? null : await tryFix(puzzle, fix),
    options.solve ? await solve(puzzle) : null,
  ].filter(Boolean);
  if (problems.length > 0) throw new ExitError(1, problems.join('\n'));
}

function fixFrom(puzzle: Puzzle, options: { mode?: string; fix?: string }): PuzzleFix | null {
  if (options.mode === undefined && options.fix === undefined) return null;
  const { modes } = puzzle.allowed;
  const mode = MODES.find((each) => each === (options.mode ?? puzzle.mode));
  if (mode === undefined || !modes.includes(mode))
    throw usageError(`--mode: This puzzle allows only ${modes.join(', ')}.`);
  return orRefuse('--fix', readFix(puzzle, mode, options.fix)).fix;
}

function describeTask(puzzle: Puzzle): string {
  const { schedule, mode, allowed } = puzzle;
  const txns = txnsOf(schedule);
  const changes = [
    allowed.modes.length > 1 && `choose a mode (${allowed.modes.join(', ')})`,
    allowed.locks && 'lock or unlock a read',
    allowed.moves && 'move a step within its program',
  ];
  const rows = [
    ['Start', printSchedule({ ...schedule, steps: [] })],
    ...programsOf(schedule).map((steps, index) => [
      nameOfTxn(txns[index] ?? 0),
      steps.map(printStep).join(' '),
    ]),
    ['Mode', mode],
    ['Break it', harmWords(puzzle)],
    ['Fix it', `${goalsOf(puzzle).map(goalWords).join('. ')}.`],
    ['You may', changes.filter(Boolean).join('; ')],
  ];
  return columns(rows.filter(([, words]) => words !== ''));
}

async function describeRun(plan: RunPlan, order: string): Promise<string> {
  const schedule = inOrder(plan.schedule, order);
  const { table, words } = await drawRun({ plan: { ...plan, schedule } });
  const steps = stepColumns(table, txnsOf(schedule).map(nameOfTxn));
  return `${steps}\n\n${words.what}\n${words.then ?? ''}`.trimEnd();
}

/** Runs the steps in this order and prints the result. Returns null if that breaks the puzzle, or else a message. */
async function tryOrder(puzzle: Puzzle, order: string): Promise<string | null> {
  const isBroken = await breaksPuzzle(puzzle, order);
  const run = await describeRun(planOfPuzzle(puzzle), order);
  print(`\nOrder: ${printOrder(puzzle, order)}`, run, isBroken ? 'You broke it.' : null);
  return isBroken ? null : 'That order does not break it.';
}

async function tryFix(puzzle: Puzzle, fix: PuzzleFix): Promise<string | null> {
  print(`\nFix: ${fixWords(puzzle, fix)}`);
  const flaw = await findFlaw(puzzle, fix);
  if (flaw === null) {
    const { total } = listOrders(puzzle.schedule);
    const afterword = puzzle.afterword && puzzleText(puzzle, puzzle.afterword);
    print(`\nYou fixed it. All ${total} orders meet the goals.`, afterword);
    return null;
  }
  if (flaw.type !== 'order') return otherWorkWords();
  print(`\n${await describeRun(planOfPuzzle(puzzle, fix), flaw.order)}`);
  return `The order ${printOrder(puzzle, flaw.order)} beats this fix. ${hazardWords(flaw.hazard)}`;
}

async function solve(puzzle: Puzzle): Promise<string | null> {
  const checks = await search(puzzle);
  const messages = (areOk: boolean): string =>
    checks.flatMap(({ ok, says }) => (ok === areOk ? says : [])).join('\n');
  print(`\n${messages(true)}`);
  return messages(false) || null;
}

async function search(puzzle: Puzzle): Promise<SceneFinding[]> {
  const progress = new TerminalProgress();
  const { order, fix, problems } = await checkPuzzle(puzzle, {
    onProgress: (tried, total) => progress.show(() => `${tried} of ${total} fixes`),
  });
  progress.clear();
  const found = [
    order && `The order ${printOrder(puzzle, order)} breaks it.`,
    fix && `It can be fixed. ${fixWords(puzzle, fix)}`,
  ];
  return [
    ...found.flatMap((says) => (says ? { ok: true, says: safeLines(says) } : [])),
    ...problems.map((says) => ({ ok: false, says })),
  ];
}

/** Implements `loom check` for a puzzle. Returns null if `name` is not a puzzle. */
export async function puzzleChecks(name: string): Promise<SceneFinding[] | null> {
  const file = readAuthored(name, ['puzzle']);
  const isPuzzle =
    file?.ok === true ? fileKindOf(file.text) === 'puzzle' : puzzleNamed(name) !== undefined;
  if (!isPuzzle) return null;
  const puzzle = puzzleFrom(name);
  print(`${puzzleTitle(puzzle)} (${puzzle.id})`);
  return search(puzzle);
}
