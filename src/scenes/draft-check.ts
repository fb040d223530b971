// Plays a lesson draft as `loom check` does, and sorts the findings into the editor's mistakes and warnings. This can
// take arbitrarily long, so the page runs it in another thread.

import { checkPlay, failureFinding } from './check-scene.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import type { FieldProblem } from '../lab/syntax/field-path.ts';
import type { SceneFinding } from './scene-warnings.ts';

export interface PlayCheck {
  /** Every step of the script succeeded. A variant, a `try` or the challenge may still have a mistake. */
  readonly plays: boolean;
  readonly mistakes: readonly FieldProblem[];
  readonly warnings: readonly FieldProblem[];
}

const problemOf = ({ path = ['script'], says }: SceneFinding): FieldProblem => ({
  path,
  message: says,
});

export async function checkDraft(scene: Scene): Promise<PlayCheck> {
  const played = await playScene(scene);
  const findings = await checkPlay(scene, played);
  const wrong = findings.filter(({ ok }) => !ok);
  const failed = played.steps.find((step) => !step.ok);
  // The check leaves out a failure that a typo explains, but in the editor a typo is only a warning.
  if (failed !== undefined && wrong.length === 0) wrong.push(failureFinding(scene, failed));
  return {
    plays: failed === undefined,
    mistakes: wrong.map(problemOf),
    warnings: findings.filter(({ isAdvice }) => isAdvice).map(problemOf),
  };
}
