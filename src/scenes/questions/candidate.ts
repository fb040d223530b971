// Defines the candidate questions that the lesson editor suggests for a step, and the wording they share.

import { printCommand } from '../../lab/commands/print-command.ts';
import { durationOf } from '../../lab/syntax/read-duration.ts';
import { t } from '../../language/translate.ts';
import { duration, type WithPds } from '../../projections/state/format.ts';
import type { WorkUnit } from '../../projections/topics/attempts/units.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import { commandClause, commandMark } from '../../projections/topics/commands/command-words.ts';
import { issuedAlone } from '../../projections/topics/commands/issued-command.ts';
import type { Command } from '../../sim/command.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isActionOf } from '../step-actions.ts';
import type { AnswerTakeaway } from './takeaways.ts';
import type { StepFacts } from './step-facts.ts';

export interface QuestionChoice {
  readonly id: string;
  readonly text: string;
  /** A sentence that states this answer, used if it is correct. */
  readonly verdict: string;
  /** Why this answer is wrong, if it is. */
  readonly flaw?: string;
}

export interface AnswerExplanation {
  /** Why the correct answer is correct in this run. */
  readonly reason: string | null;
  readonly principle: AnswerTakeaway | null;
}

export interface DraftQuestion {
  readonly question: string;
  readonly choices: readonly QuestionChoice[];
  /** An expression that gives the id of the right choice. */
  readonly answer: string;
  /** How instructive the question is, on the scale of `PRIORITY`. */
  readonly interest: number;
  /** Whether students need to know each of the step's requests to answer the question. */
  readonly needsRequests?: true;
  /** Whether the question itself describes everything that the step does. */
  readonly needsNoPremise?: boolean;
  /** Explains the answer. Set only for questions about a transaction's reads and commits. */
  readonly explanation?: AnswerExplanation & { readonly unit: WorkUnit };
}

/** How instructive each kind of question is. The editor offers the highest-ranked first. */
export const PRIORITY = {
  isolation: 6,
  surprise: 5,
  election: 4,
  afterFault: 3,
  change: 2,
  routine: 1,
} as const;

export const stepDuration = ({ before, after }: StepFacts): Micros => after.at - before.at;

/** Whether the step breaks or repairs something, in which case students may expect a change. */
export const isDisturbed = ({ commands }: StepFacts): boolean =>
  commands.some((command) => !isRigging(command) && commandMark(command).kind !== 'asked');

/** Whether a command only rigs a random outcome. Questions omit these, as they would reveal an election's winner. */
const isRigging = (command: Command): boolean =>
  /^(?:set-timer|reseed)\b/.test(printCommand(command));

/**
 * Returns a question's time phrase, such as `afterward` or `after 2 s`. If nothing changed, the time is exact, because a
 * change could still come later. `ifWaiting` is the phrase for a step that only waits for the change.
 */
export function whenWords(facts: StepFacts, hasChanged: boolean, ifWaiting?: string): string {
  const isTimed = !hasChanged || durationOf(facts.step.until ?? '') !== null;
  const untimed = facts.commands.every(isRigging) ? ifWaiting : t('afterward');
  if (!isTimed && untimed !== undefined) return untimed;
  return t('after {time} (context: who will lead then)', { time: duration(stepDuration(facts)) });
}

function clauseOf(command: Command, world: WithPds): string {
  if (command.type === 'outside') return t('a program called {rpc}', { rpc: command.rpc });
  if (command.type !== 'request') return commandClause(issuedAlone(command, world), t('we'));
  const operation = requestWords(command.request);
  return t('{client} asked to {operation}', { client: command.client, operation });
}

const inSequence = (clauses: readonly string[]): string =>
  clauses.reduce((before, next) => t('{before}, then {next}', { before, next }));

/** Returns alternative “Suppose…” openings, most detailed first. A step that only waits gets an empty one. */
export function premisesOf(
  { step, commands, world }: StepFacts,
  { needsRequests, needsNoPremise }: DraftQuestion,
): string[] {
  const all = commands.filter((command) => !isRigging(command));
  if (all.length === 0 || needsNoPremise) return [''];
  const describe = (command: Command): string => clauseOf(command, world);
  const actions = all.filter((command) => isActionOf(step, printCommand(command)));
  const count = actions.filter(({ type }) => type === 'request').length;
  const counted = actions.map((command) =>
    command.type === 'request' && count > 1
      ? t('we sent {count} requests', { count })
      : describe(command),
  );
  return [all.map(describe), actions.map(describe), needsRequests ? [] : [...new Set(counted)]]
    .filter((clauses) => clauses.length > 0)
    .map((clauses) => t('Suppose {actions}.', { actions: inSequence(clauses) }));
}

interface Counts {
  readonly was: number;
  readonly now: number;
  /** The range of numbers that are plausible as options. */
  readonly least: number;
  readonly most?: number;
}

/** Offers the old count, the new one and a third, alternately above and below so that the answer's position varies. */
export function countChoices(
  { index }: StepFacts,
  { was, now, least, most = Infinity }: Counts,
  verdictOf: (count: number) => string,
): QuestionChoice[] {
  const side = index % 2 === 0 ? 1 : -1;
  const neighbors = [now + side, was + side, now - side, was - side].filter(
    (count) => count >= least && count <= most,
  );
  return [...new Set([was, now, ...neighbors])]
    .slice(0, 3)
    .toSorted((a, b) => a - b)
    .map((count) => ({ id: `${count}`, text: `${count}`, verdict: verdictOf(count) }));
}
