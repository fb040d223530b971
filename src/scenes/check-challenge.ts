// Checks a challenge for its author. Its sample solutions must solve it, but its `wrong` attempts and doing nothing must
// not.

import { must } from '../base/assert.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { paragraph, t } from '../language/translate.ts';
import { endedSentence } from '../projections/topics/clients/outcome-words.ts';
import { spaceOfRequest } from '../tikv/client/request.ts';
import type { Micros } from '../tikv/ids.ts';
import { checkVariations, orderRemedy } from './check-variations.ts';
import { attemptIn } from './play-attempt.ts';
import { playScene, type PlayedScene } from './play-scene.ts';
import { hasChoices } from './scene-dialect.ts';
import type { Scene } from './scene-format.ts';
import type { SceneFinding } from './scene-warnings.ts';
import { sceneText } from './scene-words.ts';

export async function checkChallenge(
  scene: Scene,
  variesSolutions: boolean,
): Promise<SceneFinding[]> {
  if (scene.challenge === null) return [];
  const { solution, wrong } = scene.challenge;
  const check = async (
    attempt: string,
    lines: readonly string[],
    field: FieldPath,
  ): Promise<SceneFinding> => {
    const played = await playScene(scene);
    const began = played.lab.world.at;
    const { solved, says } = await attemptIn(played, scene, lines);
    const detail =
      solved && field[0] === 'wrong'
        ? (orderRemedy(scene, played) ?? goalMoments(scene, played))
        : !solved && field[0] === 'solution'
          ? failedRequestWords(scene, played, began)
          : null;
    const outcome = detail === null ? says : paragraph([t('{text}.', { text: says }), detail]);
    return {
      ok: solved === (field[0] === 'solution'),
      path: ['challenge', ...field],
      says: t('{attempt}: {outcome}', { attempt, outcome }),
    };
  };
  const findings: SceneFinding[] = [];
  for (const [i, lines] of solution.entries())
    findings.push(await check(t('solution {number}', { number: i + 1 }), lines, ['solution', i]));
  const canBeSolved = findings.every(({ ok }) => ok);
  for (const [i, lines] of wrong.entries())
    findings.push(await check(t('wrong way {number}', { number: i + 1 }), lines, ['wrong', i]));
  const idle = await check(t('doing nothing'), [], ['goals']);
  // Variations say nothing new while a solution loses or anything wins.
  const notes = variesSolutions && canBeSolved && idle.ok ? await checkVariations(scene) : [];
  return [...findings, idle, ...notes];
}

/** Says after which of the attempt's commands each goal was met, which shows the author the goal that is too loose. */
function goalMoments(scene: Scene, { lab, referee }: PlayedScene): string {
  const { goals, scripted } = must(referee, 'a referee').attempt;
  const commands = lab.conductor.commands.slice(scripted);
  return paragraph(
    must(scene.challenge, 'a challenge').goals.map(({ text }, i) => {
      const goal = sceneText(scene, text);
      const cause = commands.findLast(({ at }) => at <= Math.round((goals[i] ?? 0) * 1000));
      return cause === undefined
        ? t('“{goal}” held from the start.', { goal })
        : t('“{goal}” was met after `{line}`.', { goal, line: printCommand(cause.command) });
    }),
  );
}

/** Describes the first request since this moment that did not succeed, or returns null if there is none. */
function failedRequestWords(scene: Scene, { lab }: PlayedScene, since: Micros): string | null {
  const [first] = Object.values(lab.world.clients)
    .flatMap(({ ended }) => ended)
    .filter(({ startedAt, outcome }) => startedAt >= since && outcome?.status !== 'ok')
    .toSorted((a, b) => a.op - b.op);
  if (!first?.outcome) return null;
  const { client, request, outcome } = first;
  const isLostRawWrite = outcome.status === 'undetermined' && spaceOfRequest(request) === 'raw';
  return paragraph([
    endedSentence(client, { ...first, outcome }),
    isLostRawWrite && hasChoices(scene) && scene.api === undefined
      ? t('A raw write is not sent twice. For writes that try another store, add `api: txn`.')
      : null,
  ]);
}
