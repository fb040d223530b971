// The text of a replay slide in a class review: whose run it is, what was done, and how it ended.

import type { Film } from '../../../grading/review-film.ts';
import type { ReviewedRun } from '../../../grading/review-runs.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { storyOf } from '../../../projections/explanations/story/story.ts';
import { series } from '../../../projections/state/format.ts';
import { AS_USER, type Actor } from '../../../projections/topics/wording/perspective.ts';
import { attemptFailureWords, type ChallengeAttempt } from '../../../scenes/attempt.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { actionsOf, type RunAction } from '../../../sim/actions.ts';

export function replayTitle({ kind, people, task }: ReviewedRun): string {
  if (kind === 'solution')
    return t('{people, plural, one {# person} other {# people}} solved it this way', { people });
  if (kind === 'failure') return t('{people} people got this far', { people });
  const solution = task.isOwn ? t('The author’s solution') : t('Loom’s own solution');
  return people === 0 ? solution : t('{solution}, since nobody solved it', { solution });
}

const commandsOf = ({ own }: RunAction): string =>
  series(own.map(({ command }) => printCommand(command)));

/** Lists the actions as console commands. Unlike their sentences, these are known without replaying the run. */
export const actionCommands = (scene: Scene, { run }: ReviewedRun): readonly string[] =>
  run === null
    ? (scene.challenge?.solution[0] ?? []).filter((line) => !/^wait\b/.test(line))
    : actionsOf(run.recording.commands.slice(run.attempt.scripted)).map(commandsOf);

/** Describes each action with its sentence from the workbench's event list, or else with its console command. */
export function actionSentences({ actions, frames }: Film, actor: Actor): string[] {
  const perspectiveAt = () => ({ ...AS_USER, actor });
  return actions.map((action, i) => {
    const first = frames.findIndex((frame) => frame.actions > i);
    const since = frames[first - 1]?.world.records ?? 0;
    const world = frames[first]?.world;
    const rows =
      world === undefined ? [] : storyOf(world, { perspectiveAt, keepsActionsWhole: true });
    const row = rows.find(({ kind, record }) => kind === 'action' && (record ?? 0) >= since);
    return row?.text ?? commandsOf(action);
  });
}

export function endingWords(
  scene: Scene,
  { kind }: ReviewedRun,
  attempt: ChallengeAttempt,
): string {
  const { solvedAt, because, failed } = attempt;
  if (solvedAt !== null)
    return kind === 'failure'
      ? t(
          'This attempt was handed in unfinished. Loom let it run on, and it only needed more time.',
        )
      : sceneText(scene, because ?? scene.challenge?.solved ?? '');
  const reason =
    failed === null
      ? t('Loom let this attempt run on, and the challenge is still not solved.')
      : attemptFailureWords(scene, failed);
  return paragraph([reason, t('What would you change?')]);
}
