// Computes a challenge's revision, a fingerprint of everything that affects its grade. Stored submissions depend on it,
// so changing a challenge's wording, hints or solutions does not change the revision.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { statedMeanings } from '../scenes/scene-dialect.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { actingLinesOf } from '../scenes/step-lines.ts';

/** Returns eight hexadecimal digits. */
export function revisionOf(scene: Scene): string {
  const { seed, cluster, start, steer, setup = [], script, challenge } = scene;
  const { goals, never, allow, rules, budget } = must(challenge, 'a challenge');
  const setups = [setup, ...script.map((step) => step.setup ?? [])];
  const decisive = {
    ...statedMeanings(scene),
    seed,
    cluster,
    start,
    steer,
    allow,
    budget,
    // `setup` and `then` count only where they are used, so that challenges without them keep their revisions.
    ...(setups.some(({ length }) => length > 0) && { setups }),
    script: script.map((step) => [actingLinesOf(step), step.until, step.bind]),
    goals: goals.map(({ when, end, then }) => [when, end === true, ...(then ? ['then'] : [])]),
    never: never.map(({ when }) => when),
    rules: rules.map(({ rule }) => rule),
  };
  return digestOf(canonicalJson(decisive)).slice(0, 8);
}
