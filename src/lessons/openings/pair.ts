// Builds a chapter's opening (a naive design that the student breaks) and closing (the same test on TiKV) from one list
// of steps, so that both get the same clicks and faults.

import { defineScene, type SceneSource, type StepSource } from '../../scenes/scene-format.ts';

type Side = 'opening' | 'closing';

/** A step's result in the opening or the closing. It has no commands, so the two scenes always inject the same faults. */
type Outcome = Pick<StepSource, 'until' | 'bind' | 'expect' | 'highlight' | 'title' | 'say'>;

/** Fields specific to the opening or the closing override the shared ones. */
type SharedStep = Omit<StepSource, 'ask' | 'try' | 'title' | 'say'> & Record<Side, Outcome>;

type Design = Pick<SceneSource, 'title' | 'cluster'>;

interface Pair extends Required<Pick<SceneSource, 'picture'>>, Record<Side, Design> {
  readonly steps: readonly SharedStep[];
}

export const definePair = (chapter: string, pair: Pair): SceneSource[] =>
  (['opening', 'closing'] as const).map((side) => {
    const { title, cluster } = pair[side];
    return defineScene({
      id: `${chapter}-${side}`,
      title,
      seed: 1,
      cluster,
      steer: [{ electionTimeout: firstTimers(cluster.stores) }],
      picture: pair.picture,
      script: pair.steps.map(({ opening, closing, ...shared }) => ({
        ...shared,
        ...{ opening, closing }[side],
      })),
    });
  });

/** Returns election timeouts that make S1 the first leader, whatever the seed. */
export const firstTimers = (stores: number): Record<string, string> =>
  stores === 1 ? { s1: '1s' } : { s1: '1s', s2: '1900ms', s3: '1900ms' };

/** Returns a condition that holds once the operation ends or has waited three seconds. The client would retry far longer. */
export const answeredOrLate = (op: number): string =>
  `(op(${op}).ended || now >= op(${op}).started + 3000)`;
