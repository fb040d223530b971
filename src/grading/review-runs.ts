// Groups a class's runs of each challenge by approach, and chooses which ones to replay in the in-class review.

import { must } from '../base/assert.ts';
import { compareBytes } from '../base/bytes.ts';
import { verbOf } from '../lab/commands/allowance.ts';
import { allowWord } from '../projections/topics/wording/advice.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { ChallengeAttempt } from '../scenes/attempt.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { actionsOf } from '../sim/actions.ts';
import type { Command } from '../sim/command.ts';
import type { Recording } from '../sim/recording.ts';
import { parseNodeId, type Micros } from '../tikv/ids.ts';
import { keyOf, type ChallengeTask, type Task } from './assignment.ts';
import { isRun } from './diagnosis.ts';
import type { GradeRow } from './gradebook.ts';
import { withoutTypedText } from './review-typed-text.ts';
import { bestOn } from './tally.ts';

export interface StudentRun {
  /** The challenge revision that the run was graded against. */
  readonly scene: Scene;
  readonly recording: Recording;
  readonly attempt: ChallengeAttempt;
  /** Whether text that the student typed was replaced with placeholders. */
  readonly hasStandIns: boolean;
}

export interface ReviewedRun {
  readonly task: ChallengeTask;
  /** `sample` is the challenge's sample solution, which is shown if nobody solved it. */
  readonly kind: 'solution' | 'failure' | 'sample';
  /** This replay's rank among the challenge's replays of the same kind, starting at 1. */
  readonly number: number;
  /** How many people took this approach. For a sample, it is how many tried the challenge. */
  readonly people: number;
  /** Null for a sample solution, whose run is generated later. */
  readonly run: StudentRun | null;
}

const SOLUTIONS_MAX = 3;

/** Returns when the challenge was solved, converted from milliseconds to microseconds as used in recordings. */
export const solvedTime = ({ solvedAt }: ChallengeAttempt): Micros | null =>
  solvedAt === null ? null : Math.round(solvedAt * 1000);

/**
 * Chooses the replays, in task order. Each challenge gets one. Any slots left under `maxReplays` go to the class's most
 * common mistake, and then to each challenge's second and third most common approaches.
 */
export function replaysOf(
  rows: readonly GradeRow[],
  tasks: readonly Task[],
  maxReplays: number,
): ReviewedRun[] {
  const all = tasks
    .filter((task) => task.kind === 'challenge')
    .flatMap((task) => candidatesOf(task, runsOn(rows, task)));
  const ranked = all.toSorted((a, b) => a.number - b.number || b.people - a.people);
  const onePerChallenge = ranked.filter(({ kind, number }) => kind !== 'failure' && number === 1);
  const extras = [
    ...ranked.filter(({ kind }) => kind === 'failure').slice(0, 1),
    ...ranked.filter(({ number }) => number > 1),
  ].slice(0, Math.max(0, maxReplays - onePerChallenge.length));
  return all.filter((replay) => onePerChallenge.includes(replay) || extras.includes(replay));
}

function candidatesOf(task: ChallengeTask, runs: readonly StudentRun[]): ReviewedRun[] {
  const toReplays = (kind: ReviewedRun['kind'], groups: readonly StudentRun[][]): ReviewedRun[] =>
    groups.map((group, i) => {
      return { task, kind, number: i + 1, people: group.length, run: representativeOf(group) };
    });
  const solved = byApproach(runs.filter(({ attempt }) => attempt.solvedAt !== null));
  // Show only mistakes that several students made, so that nobody is singled out.
  const failed = byApproach(runs.filter(isFairFailure)).filter(({ length }) => length > 1);
  const sample = { task, kind: 'sample', number: 1, people: runs.length, run: null } as const;
  return [
    ...toReplays('failure', failed.slice(0, 1)),
    ...(solved.length === 0 ? [sample] : toReplays('solution', solved.slice(0, SOLUTIONS_MAX))),
  ];
}

/** Checks for a failure worth showing. Attempts that ended with a forbidden command teach nothing about the cluster. */
const isFairFailure = ({ attempt: { solvedAt, failed } }: StudentRun): boolean =>
  solvedAt === null && (failed === null || failed.kind === 'never' || failed.kind === 'time-over');

/** Returns each student's best run, cut off where the challenge was solved. Copied and edited runs are excluded. */
function runsOn(rows: readonly GradeRow[], task: Task): StudentRun[] {
  return bestOn(rows, task).flatMap(({ diagnosis, entry }) => {
    const work = entry.work?.tasks[keyOf(task)];
    if (!isRun(diagnosis) || work?.kind !== 'challenge') return [];
    const { kind, scene, attempt } = diagnosis;
    if (attempt === null || (kind !== 'solved' && kind !== 'not-solved')) return [];
    const { recording } = work.moment;
    const counted = recording.commands.filter(({ at }) => at <= (solvedTime(attempt) ?? at));
    const { commands, hasStandIns } = withoutTypedText(scene, counted, attempt.scripted);
    const run = { scene, attempt, recording: { ...recording, commands }, hasStandIns };
    return studentCommands(run).length === 0 ? [] : [run];
  });
}

const studentCommands = ({ attempt, recording }: StudentRun): Command[] =>
  actionsOf(recording.commands.slice(attempt.scripted)).flatMap(({ own }) =>
    own.map(({ command }) => command),
  );

/** Groups runs by approach, largest group first. */
function byApproach(runs: readonly StudentRun[]): StudentRun[][] {
  const groups = new Map<string, StudentRun[]>();
  for (const run of runs) {
    const approach = approachOf(run);
    groups.set(approach, [...(groups.get(approach) ?? []), run]);
  }
  return [...groups]
    .toSorted(([a, ofA], [b, ofB]) => ofB.length - ofA.length || compareBytes(a, b))
    .map(([, group]) => group);
}

/**
 * Returns a key shared by runs with the same kinds of commands and the same reason for their result. Repeated commands
 * count only in failed runs, where killing one store and killing two are different mistakes.
 */
function approachOf(run: StudentRun): string {
  const { solvedAt, because, rule, failed } = run.attempt;
  const kinds = studentCommands(run).map(kindOf).toSorted();
  return solvedAt === null
    ? canonicalJson([kinds, rule, failed?.kind === 'never' ? failed.index : null])
    : canonicalJson([[...new Set(kinds)], rule, because]);
}

/** Describes a command without its store number, Region or key. */
function kindOf(command: Command): string {
  if (command.type === 'config-set') return command.name;
  if (command.type === 'tune') return command.control;
  if (command.type === 'pd') {
    const { request } = command;
    return 'name' in request ? `${request.type} ${request.name}` : request.type;
  }
  const verb = allowWord(verbOf(command));
  const target = 'node' in command ? parseNodeId(command.node ?? '')?.kind : undefined;
  return target === undefined || target === 'store' ? verb : `${verb} ${target}`;
}

/**
 * Picks the run that best represents a group: preferably one without anonymized text, then one with the most common
 * number of actions, then the shortest.
 */
function representativeOf(group: readonly StudentRun[]): StudentRun {
  const counts = new Map<number, number>();
  const frequency = ({ attempt }: StudentRun): number => counts.get(attempt.actions) ?? 0;
  for (const run of group) counts.set(run.attempt.actions, frequency(run) + 1);
  const [best] = group.toSorted(
    (a, b) =>
      Number(a.hasStandIns) - Number(b.hasStandIns) ||
      frequency(b) - frequency(a) ||
      a.attempt.actions - b.attempt.actions ||
      (a.recording.end?.at ?? 0) - (b.recording.end?.at ?? 0),
  );
  return must(best, 'a run');
}
