// Tells a challenge's author which near misses of a solution still win, because the goals then ask for less than the task.
// These are only notes, since the author may accept such a win.

import { must } from '../base/assert.ts';
import { paragraph, t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { attemptIn } from './play-attempt.ts';
import { playScene, type PlayedScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import type { SceneFinding } from './scene-warnings.ts';
import { sceneText } from './scene-words.ts';
import {
  actionLines,
  variationsOf,
  type NamedAction,
  type Variation,
} from './solution-variations.ts';

/** The work is limited in runs and journal records rather than seconds, so that every machine gives the same notes. */
const RUNS_MAX = 24;
const RECORDS_MAX = 150_000;
const NOTES_MAX = 4;

export async function checkVariations(scene: Scene): Promise<SceneFinding[]> {
  const all = untriedVariations(scene);
  const notes: SceneFinding[] = [];
  let runs = 0;
  let records = 0;
  for (const { index, variation } of all) {
    if (runs === RUNS_MAX || records > RECORDS_MAX || notes.length === NOTES_MAX) {
      const says = t('tried {runs} of {all} variations of the solutions', {
        runs,
        all: all.length,
      });
      return [...notes, { ok: true, says }];
    }
    const played = await playScene(scene);
    // A wait may be for the effect of an action that is now missing, and a student would not wait for that.
    const { solved } = await attemptIn(played, scene, variation.lines, { skipsWaits: true });
    runs += 1;
    records += played.lab.world.records;
    if (!solved) continue;
    const says = noteWords(variation, index + 1, orderRemedy(scene, played));
    notes.push({ ok: true, isAdvice: true, path: ['challenge', 'solution', index], says });
  }
  return notes;
}

/** Leaves out the attempts that the author has listed, and doing nothing, because those have their own findings. */
function untriedVariations({ challenge }: Scene): { index: number; variation: Variation }[] {
  const { solution, wrong } = must(challenge, 'a challenge');
  const keyOf = (lines: readonly string[]): string => actionLines(lines).join('\n');
  const known = new Set([[], ...solution, ...wrong].map(keyOf));
  return solution
    .flatMap((lines, index) => variationsOf(lines).map((variation) => ({ index, variation })))
    .filter(
      ({ variation }) => !known.has(keyOf(variation.lines)) && known.add(keyOf(variation.lines)),
    );
}

/** Suggests `then` if a winning run met a goal before the one that is listed above it. Returns null otherwise. */
export function orderRemedy(scene: Scene, { referee }: PlayedScene): string | null {
  const { goals } = must(scene.challenge, 'a challenge');
  const times = must(referee, 'a referee').attempt.goals;
  const goal = goals.find(({ then }, i) => !then && (times[i] ?? 0) < (times[i - 1] ?? 0));
  return goal === undefined
    ? null
    : t('If “{goal}” must come after the goal before it, give it `then: true`.', {
        goal: sceneText(scene, goal.text),
      });
}

const quoted = (actions: readonly NamedAction[]): string =>
  series(
    actions.map(({ line, number }) =>
      number === null ? `\`${line}\`` : t('`{line}` (action {number})', { line, number }),
    ),
  );

function noteWords(variation: Variation, number: number, remedy: string | null): string {
  if (variation.type === 'without')
    return t(
      'solution {number} still wins without {action}. If it should not, add a goal that needs this action, and list the attempt under `wrong`.',
      { number, action: quoted([variation.action]) },
    );
  const early = quoted(variation.early);
  const late = quoted(variation.late);
  return paragraph([
    t('solution {number} still wins with {early} before {late}.', { number, early, late }),
    remedy ?? t('If the order matters, give each part a goal, and the later one `then: true`.'),
  ]);
}
