// Computes a challenge's revision, a fingerprint of everything that affects its grade. Stored submissions depend on it,
// so changing a challenge's wording, hints or solutions does not change the revision.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { statedMeanings } from '../scenes/scene-dialect.ts';
import type { Scene } from '../scenes/scene-format.ts';

/** Returns eight hexadecimal digits. */
export function revisionOf(scene: Scene): string {
  const { seed, cluster, start, steer, script, challenge } = scene;
  const { goals, never, allow, rules, budget } = must(challenge, 'a challenge');
  const decisive = {
    ...statedMeanings(scene),
    seed,
    cluster,
    start,
    steer,
    allow,
    budget,
    script: script.map((step) => [step.do, step.until, step.bind]),
    goals: goals.map(({ when, end }) => [when, end === true]),
    never: never.map(({ when }) => when),
    rules: rules.map(({ rule }) => rule),
  };
  return digestOf(canonicalJson(decisive)).slice(0, 8);
}
