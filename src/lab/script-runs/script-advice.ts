// Suggests `in-order` or an earlier edition (engine version) when a script misbehaves. Each fix is first tried on a
// separate cluster, so it is known to help.

import { equalPlain } from '../../base/plain.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { listed } from '../../projections/state/format.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { isPlain } from '../../tikv/client/request.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import { readLine } from '../console/console.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import type { ConsoleNames } from '../syntax/line-args.ts';
import { runLines, type RanLine } from './script-run.ts';
import { inLine, type Script, type ScriptLine } from '../recording/script.ts';

/** A trial run gives up after this many journal records, so that the user does not wait long for advice. */
const TRIAL_RECORDS_MAX = 100_000;

class TrialTooLong extends Error {}

/** Runs the script through line `last` and returns each line's operation, or null if it failed before finishing. */
async function trial(script: Script, last: number): Promise<Map<number, Operation | null> | null> {
  const lab = await startInMemory({
    ...script,
    onRecords: ([first]) => {
      if ((first?.n ?? 0) > TRIAL_RECORDS_MAX) throw new TrialTooLong();
    },
  });
  const operations = new Map<number, Operation | null>();
  try {
    for await (const ran of runLines(lab, script)) {
      if (!ran.answer.ok) return null;
      operations.set(ran.number, operationOf(lab, ran));
      if (ran.number === last) break;
    }
    return operations;
  } catch (error) {
    if (error instanceof TrialTooLong) return null;
    throw error;
  }
}

const operationOf = ({ world }: ClusterLab, { answer }: RanLine): Operation | null =>
  answer.kind === 'command' && answer.op !== null ? operation(world, answer.op) : null;

const orderRemedy = (): string =>
  t(
    'A script’s lines do not wait for the cluster or for each other. To make them wait, add the line in-order at the top, or run it with --in-order.',
  );

function editionRemedy(editions: readonly number[]): string[] {
  if (editions.length === 0) return [];
  // Untranslated: These are lines of a script.
  const lines = editions.map((edition) => `edition ${edition}`);
  return [
    t(
      'If this script worked in an earlier version of Loom, name that version’s edition in its first line: {lines}',
      { lines: listed(lines, 'or') },
    ),
  ];
}

/** Suggests engine version 1 if it can parse a line that newer versions reject. No trial run is needed. */
export function syntaxRemedies(
  { edition }: Script,
  { text }: ScriptLine,
  names: ConsoleNames,
): string[] {
  const read = readLine(text, names, FIRST_EDITION);
  return editionRemedy(edition === null && read.ok && read.warning ? [FIRST_EDITION] : []);
}

/** Returns advice for a script that failed at `line`, listing only the fixes that got past that line in a trial run. */
export async function stopRemedies(
  lab: ClusterLab,
  script: Script,
  line: ScriptLine,
): Promise<string[]> {
  if (lab.world.records > TRIAL_RECORDS_MAX) return syntaxRemedies(script, line, lab.names());
  const helps = async (change: Partial<Script>): Promise<boolean> =>
    (await trial({ ...script, ...change }, line.number)) !== null;
  const editions: number[] = [];
  if (script.edition === null)
    for (let edition = FIRST_EDITION; edition < NEWEST_EDITION; edition++)
      if (await helps({ edition })) editions.push(edition);
  const needsOrder = !script.isInOrder && (await helps({ isInOrder: true }));
  return [...(needsOrder ? [orderRemedy()] : []), ...editionRemedy(editions)];
}

/** An operation's result without its timestamps, which differ from run to run. */
function resultOf({ outcome }: Operation): unknown {
  if (outcome?.status !== 'ok') return null;
  return Object.entries(outcome.result).filter(([name]) => !name.endsWith('Ts'));
}

/** Whether commands issued at the same instant can interfere. One client's transactional requests run in order. */
function mayRace(lab: ClusterLab, lines: readonly RanLine[]): boolean {
  const operations = lines.map((line) => operationOf(lab, line));
  const first = operations.findIndex((each) => each !== null);
  const racing = first < 0 ? [] : operations.slice(first);
  const isOneSession = racing.every(
    (each) => each !== null && each.client === racing[0]?.client && !isPlain(each.request),
  );
  return (
    racing.length > 1 && !isOneSession && !racing.every((each) => each?.request.type === 'put')
  );
}

/** Returns the lines that had no time to finish before the next command or the script's end, except those ending in `&`. */
function racingLines(lab: ClusterLab, ran: readonly RanLine[]): RanLine[] {
  const byInstant = new Map<number, RanLine[]>();
  for (const line of ran) {
    const { answer } = line;
    if (answer.kind !== 'command' || answer.background === true) continue;
    const together = byInstant.get(answer.at) ?? [];
    together.push(line);
    byInstant.set(answer.at, together);
  }
  return [...byInstant].flatMap(([at, lines]) =>
    at === lab.now() || mayRace(lab, lines) ? lines : [],
  );
}

/** After a script finishes, suggests `in-order` if that would make a racing request succeed with a different result. */
export async function orderAdvice(
  lab: ClusterLab,
  script: Script,
  ran: readonly RanLine[],
): Promise<string[]> {
  if (script.isInOrder || lab.world.records > TRIAL_RECORDS_MAX) return [];
  const racing = racingLines(lab, ran).filter((line) => operationOf(lab, line) !== null);
  const last = racing.at(-1);
  const ordered = last && (await trial({ ...script, isInOrder: true }, last.number));
  for (const line of racing) {
    const actual = operationOf(lab, line);
    const other = ordered?.get(line.number);
    if (!actual || other?.outcome?.status !== 'ok' || equalPlain(resultOf(actual), resultOf(other)))
      continue;
    const problem =
      actual.endedAt === null
        ? t('The script ended before this line got its answer.')
        : t('This line overlapped with others, and would get a different answer in order.');
    return [inLine(line.number, paragraph([problem, orderRemedy()]))];
  }
  return [];
}
