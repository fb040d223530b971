// Plays a lesson draft as `loom check` does, and sorts the findings into the editor's mistakes and warnings. This can
// take arbitrarily long, so the page runs it in another thread.

import { checkPlay, failureFinding } from './check-scene.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import type { FieldProblem } from '../lab/syntax/field-path.ts';
import type { SceneFinding } from './scene-warnings.ts';

export interface PlayCheck {
  /** True if every step of the script succeeded. Its variants, `try` exercises or challenge may still have mistakes. */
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
  // `checkPlay` omits failures caused by typos. Add this one back, because the editor shows typos only as warnings.
  if (failed !== undefined && wrong.length === 0) wrong.push(failureFinding(scene, failed));
  return {
    plays: failed === undefined,
    mistakes: wrong.map(problemOf),
    warnings: findings.filter(({ isAdvice }) => isAdvice).map(problemOf),
  };
}
