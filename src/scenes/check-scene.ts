// Validates a scene (a lesson or challenge) for its author. Every step must succeed, every question must have an answer,
// and each option's alternative run must make that option correct. A challenge must be solved by its sample solutions,
// but not by its `wrong` attempts or by doing nothing.

import { must } from '../base/assert.ts';
import { unansweredReason } from '../lab/script-runs/unanswered.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { paragraph, t } from '../language/translate.ts';
import type { World } from '../projections/state/world.ts';
import { clientStatus } from '../projections/topics/clients/client-status.ts';
import { openOperations } from '../projections/topics/cluster/selectors.ts';
import { guessingProblems } from './guessing.ts';
import { unmetGoals, attemptFailureWords } from './attempt.ts';
import { playScene, type PlayedScene } from './play-scene.ts';
import type { Referee } from './referee.ts';
import type { Scene } from './scene-format.ts';
import { typosOf } from './scene-typos.ts';
import { warningsOf, type SceneFinding } from './scene-warnings.ts';
import { type SceneRun, failureWords, pathOf, withLine, type StepFailed } from './scene-run.ts';
import { placedProblem } from './story-source.ts';
import { checkTries } from './check-tries.ts';
import { checkSchedules } from './check-schedules.ts';
import { sceneText } from './scene-words.ts';
import { translationProblems } from './scene-translations.ts';

/** Virtual time that a challenge gets to settle after the last line of an attempt. */
const SETTLE_TIME = 30_000_000;
const SETTLE_STEP = 100_000;

/** Runs all checks on a scene. Pass `played` to reuse a complete run instead of playing the scene again. */
export async function checkScene(scene: Scene, played?: PlayedScene): Promise<SceneFinding[]> {
  const typos = [...typosOf(scene), ...translationProblems(scene)].map((typo) => ({
    ok: false,
    says: placedProblem(scene, typo),
  }));
  return [...typos, ...(await checkPlay(scene, played ?? (await playScene(scene))))];
}

/** Runs the checks that need a cluster. */
export async function checkPlay(
  scene: Scene,
  { steps, lab, run }: PlayedScene,
): Promise<SceneFinding[]> {
  if (steps.some((step) => !step.ok)) return failuresOf(scene, steps);
  const questions = scene.script.filter(({ ask }) => ask !== null).length;
  return [
    { ok: true, says: summary(steps.length, questions) },
    ...answerFindings(scene, steps),
    ...guessingProblems(scene, steps).map((problem): SceneFinding => ({
      ok: true,
      isAdvice: true,
      says: problem.message,
      path: problem.path,
    })),
    ...warningsOf(scene, lab.world),
    ...unanswered(run, lab.world),
    ...(await checkVariants(scene)),
    ...(await checkTries(scene)),
    ...(await checkSchedules(scene)),
    ...(await checkChallenge(scene)),
  ];
}

export function failureFinding(
  scene: Scene,
  failed: StepFailed,
): Required<Omit<SceneFinding, 'isAdvice'>> {
  return { ok: false, says: failureWords(failed), path: pathOf(scene, failed) };
}

/** Advises the author of requests that are still blocked when the scene ends. A held commit was asked for. */
function unanswered({ scene, leftOpen }: SceneRun, world: World): SceneFinding[] {
  return openOperations(world).flatMap((operation): SceneFinding[] => {
    const line = leftOpen.get(operation.op);
    if (line === undefined || clientStatus(world, operation.client).type === 'held') return [];
    const reason = paragraph([
      t('The lesson ends before this line gets its answer.'),
      unansweredReason(world, operation),
      t('If that is what you want, end the line with &.'),
    ]);
    const failed = { ...line, ok: false, at: 0, reason, values: [] } as const;
    return [{ ...failureFinding(scene, withLine(scene, failed)), ok: true, isAdvice: true }];
  });
}

/** The maximum number of failures to report, because finding each one requires another replay of the scene. */
const FAILURES_MAX = 10;

/** Collects several failures by replaying without each failed expectation or question. Neither affects the run. */
export async function failuresOf(
  scene: Scene,
  played?: PlayedScene['steps'],
): Promise<SceneFinding[]> {
  const failures: SceneFinding[] = [];
  let { script } = scene;
  let steps = played ?? (await playScene(scene)).steps;
  for (let last = steps.at(-1); last?.ok === false; last = steps.at(-1)) {
    const { id, place } = last;
    const text = script.find((step) => step.id === id)?.expect[Number(/\d+/.exec(place)?.[0])];
    const failure = failureFinding(scene, last);
    // Skip conditions with a misspelled field, so that the typo is not reported twice.
    const isTypo = typosOf(scene).some((typo) => typo.path.join() === failure.path.join());
    if (!isTypo) failures.push(failure);
    if (!/^(?:expect|ask)/.test(place) || failures.length === FAILURES_MAX) break;
    script = script.map((step) => ({
      ...step,
      // Disable this expectation in every step, so that the same mistake is not reported again.
      expect: step.expect.map((each) => (each === text ? 'true' : each)),
      ask: step.id === id && place === 'ask.answer' ? null : step.ask,
    }));
    ({ steps } = await playScene({ ...scene, script }));
  }
  return failures;
}

const summary = (steps: number, questions: number): string =>
  questions === 0
    ? t('{steps, plural, one {# step happens} other {# steps happen}}', { steps })
    : t(
        '{steps, plural, one {# step happens} other {# steps happen}}, {questions, plural, one {# question} other {# questions}} answered',
        { steps, questions },
      );

/**
 * Reports the correct option of each question, so that the author can confirm it. Also flags a correct option that has
 * a `why`. That field explains a wrong answer, so the author must have expected another result.
 */
function answerFindings(scene: Scene, steps: PlayedScene['steps']): SceneFinding[] {
  const answers: SceneFinding[] = [];
  const mistakes: SceneFinding[] = [];
  for (const [i, { id, ask }] of scene.script.entries()) {
    const step = steps[i];
    const right = ask?.options.find((option) => step?.ok && option.id === step.answer);
    if (right === undefined) continue;
    const answer = t('step {step}: the option that wins is {option}, “{text}”', {
      step: id,
      option: right.id,
      text: sceneText(scene, right.text),
    });
    answers.push({ ok: true, says: answer });
    if (right.why === null) continue;
    const says = t(
      'step {step}: the right answer is {option}, but its `why` says what is wrong with it. Correct `answer`, or remove that `why`',
      { step: id, option: right.id },
    );
    mistakes.push({ ok: false, says, path: ['script', i, 'ask', 'answer'] });
  }
  return [...answers, ...mistakes];
}

async function checkVariants(scene: Scene): Promise<SceneFinding[]> {
  const findings: SceneFinding[] = [];
  for (const [i, { id, ask }] of scene.script.entries())
    for (const [j, option] of (ask?.options ?? []).entries()) {
      if (option.world === null) continue;
      const path = ['script', i, 'ask', 'options', j, 'world'];
      const { run } = await playScene(scene, { steps: i });
      const result = await run.other(option.world);
      const world = t('the world where {name} (step {step})', {
        name: sceneText(scene, option.world.name),
        step: id,
      });
      if (!result.ok) {
        const says = t('{world}: {failure}', { world, failure: failureWords(result) });
        findings.push({ ok: false, path, says });
      } else if (result.answer !== option.id) {
        const says = t(
          '{world}: the right answer there is {found}, not {option}. Change the world, or make `answer` an expression that asks the cluster',
          { world, found: String(result.answer), option: option.id },
        );
        findings.push({ ok: false, path, says });
      } else findings.push({ ok: true, says: t('{world} shows it', { world }) });
    }
  return findings;
}

async function checkChallenge(scene: Scene): Promise<SceneFinding[]> {
  if (scene.challenge === null) return [];
  const { solution, wrong } = scene.challenge;
  const findings: SceneFinding[] = [];
  const check = async (attempt: string, lines: readonly string[], field: FieldPath) => {
    const shouldSolve = field[0] === 'solution';
    const { solved, says } = await attemptWith(scene, lines);
    findings.push({
      ok: solved === shouldSolve,
      path: ['challenge', ...field],
      says: t('{attempt}: {outcome}', { attempt, outcome: says }),
    });
  };
  for (const [i, lines] of solution.entries())
    await check(t('solution {number}', { number: i + 1 }), lines, ['solution', i]);
  for (const [i, lines] of wrong.entries())
    await check(t('wrong way {number}', { number: i + 1 }), lines, ['wrong', i]);
  await check(t('doing nothing'), [], ['goals']);
  return findings;
}

/** Plays the scene up to its challenge, runs these lines, and lets the cluster settle. */
export const attemptWith = async (
  scene: Scene,
  lines: readonly string[],
): ReturnType<typeof attemptIn> => attemptIn(await playScene(scene), scene, lines);

/** Like `attemptWith`, but takes a scene that was already played, so that the caller can keep the recording. */
export async function attemptIn(
  { lab, referee, run }: PlayedScene,
  scene: Scene,
  lines: readonly string[],
): Promise<{ readonly solved: boolean; readonly says: string }> {
  const judge = must(referee, 'a referee');
  for (const line of lines) {
    const issued = lab.conductor.commands.length;
    const answer = await run.lines.run(line);
    // Stop once the challenge is solved, which with a different seed may happen before the last line.
    if (judge.attempt.solvedAt !== null) break;
    // A student can act again while a request goes unanswered, so only a `wait` that runs out ends the attempt.
    const isUnanswered =
      !answer.ok && answer.kind === 'timed-out' && lab.conductor.commands.length > issued;
    if (!answer.ok && !isUnanswered)
      return {
        solved: false,
        says: t('`{line}` is refused: {reason}', { line, reason: answer.reason }),
      };
  }
  await settle(lab, judge);
  const { solvedAt, failed, actions } = judge.attempt;
  if (solvedAt !== null)
    return {
      solved: true,
      says: t('solved in {actions, plural, one {# action} other {# actions}}', { actions }),
    };
  if (failed !== null) return { solved: false, says: attemptFailureWords(scene, failed) };
  const goals = unmetGoals(scene, judge.attempt).join('; ');
  return { solved: false, says: t('not solved: {goals}', { goals }) };
}

async function settle(lab: PlayedScene['lab'], referee: Referee): Promise<void> {
  for (let passed = 0; passed < SETTLE_TIME; passed += SETTLE_STEP) {
    if (referee.attempt.solvedAt !== null || referee.attempt.failed !== null) return;
    await lab.pass(SETTLE_STEP);
  }
}
