// Validates a scene (a lesson or challenge) for its author. Every step must succeed, every question must have an answer,
// and each option's alternative run must make that option correct. A challenge must be solved by its sample solutions,
// but not by its `wrong` attempts or by doing nothing.

import { unansweredReason } from '../lab/script-runs/unanswered.ts';
import { paragraph, t } from '../language/translate.ts';
import type { World } from '../projections/state/world.ts';
import { clientStatus } from '../projections/topics/clients/client-status.ts';
import { openOperations } from '../projections/topics/cluster/selectors.ts';
import { guessingProblems } from './guessing.ts';
import { checkChallenge } from './check-challenge.ts';
import { playScene, type PlayedScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { typosOf } from './scene-typos.ts';
import { warningsOf, type SceneFinding } from './scene-warnings.ts';
import { type SceneRun, failureWords, pathOf, withLine, type StepFailed } from './scene-run.ts';
import { placedProblem } from './story-source.ts';
import { checkTries } from './check-tries.ts';
import { checkSchedules } from './check-schedules.ts';
import { sceneText } from './scene-words.ts';
import { translationProblems } from './scene-translations.ts';

interface CheckOptions {
  /** Whether to try variations of a challenge's solutions, which takes many runs. The default is true. */
  readonly variesSolutions?: boolean;
}

/** Runs all checks on a scene. Pass `played` to reuse a complete run instead of playing the scene again. */
export async function checkScene(
  scene: Scene,
  played?: PlayedScene,
  options?: CheckOptions,
): Promise<SceneFinding[]> {
  const typos = [...typosOf(scene), ...translationProblems(scene)].map((typo) => ({
    ok: false,
    says: placedProblem(scene, typo),
  }));
  return [...typos, ...(await checkPlay(scene, played ?? (await playScene(scene)), options))];
}

/** Runs the checks that need a cluster. */
export async function checkPlay(
  scene: Scene,
  { steps, lab, run }: PlayedScene,
  { variesSolutions = true }: CheckOptions = {},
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
    ...(await checkChallenge(scene, variesSolutions)),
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
