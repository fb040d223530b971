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
  /** The reason this answer is wrong, used if it is incorrect. */
  readonly flaw?: string;
}

export interface AnswerExplanation {
  /** The reason for the correct answer in this run. */
  readonly reason: string | null;
  readonly principle: AnswerTakeaway | null;
}

export interface DraftQuestion {
  readonly question: string;
  readonly choices: readonly QuestionChoice[];
  /** An expression that gives the id of the right choice. */
  readonly answer: string;
  readonly interest: number;
  /** Whether the question can be answered only by knowing each of the step's requests. */
  readonly needsRequests?: true;
  /** Whether the question itself describes everything that the step does. */
  readonly needsNoPremise?: boolean;
  /** Only the questions about a transaction's reads and commits have one. */
  readonly explanation?: AnswerExplanation & { readonly unit: WorkUnit };
}

/** How much a class learns from a question. The editor offers the highest first. */
export const PRIORITY = {
  isolation: 6,
  surprise: 5,
  election: 4,
  afterFault: 3,
  change: 2,
  routine: 1,
} as const;

export const stepDuration = ({ before, after }: StepFacts): Micros => after.at - before.at;

/** Whether the step breaks or repairs something, so that a class may expect a change. */
export const isDisturbed = ({ commands }: StepFacts): boolean =>
  commands.some((command) => !isChance(command) && commandMark(command).kind !== 'asked');

/** These commands only pin down a random outcome, and mentioning them would give away an election's winner. */
const isChance = (command: Command): boolean =>
  /^(?:set-timer|reseed)\b/.test(printCommand(command));

/**
 * Says which moment a question refers to. If nothing has changed, it still might a moment later, so the time must be
 * exact. `ifWaiting` is the word for a step that issues no command and ends with the change.
 */
export function whenWords(facts: StepFacts, hasChanged: boolean, ifWaiting?: string): string {
  const isTimed = !hasChanged || durationOf(facts.step.until ?? '') !== null;
  const untimed = facts.commands.every(isChance) ? ifWaiting : t('afterward');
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

/** Returns ways to say what the step is about to do, the most complete first. A step that only waits needs no words. */
export function premisesOf(
  { step, commands, world }: StepFacts,
  { needsRequests, needsNoPremise }: DraftQuestion,
): string[] {
  const all = commands.filter((command) => !isChance(command));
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
  /** No number outside these bounds would be plausible. */
  readonly least: number;
  readonly most?: number;
}

/** Offers the old number, the new one and a neighbor. The side alternates, so the right one is not always in the middle. */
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
