// Hand-ins name their challenge, so a challenge is stored data too. Its revision is a fingerprint of everything that decides
// a grade. Rewording a challenge, or changing its hints or solutions, keeps the revision.

import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { Scene } from '../scenes/scene-format.ts';

/** Eight hexadecimal digits. */
export function revisionOf({ seed, cluster, start, steer, script, challenge }: Scene): string {
  const { goals, never, allow, rules, budget } = must(challenge, 'a challenge');
  const decisive = {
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
