// Builds a chapter's opening and closing from one list of steps, so that both get the same clicks and the same faults.

import { defineScene, type SceneSource, type StepSource } from '../../scenes/scene-format.ts';

type Side = 'opening' | 'closing';

/** The result of a step under one design. It has no console lines, so it cannot add or skip a fault. */
type Outcome = Pick<StepSource, 'until' | 'bind' | 'expect' | 'highlight' | 'title' | 'say'>;

/** The fields for the opening or the closing override the shared ones. */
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

/** S1 is the first leader, whatever the seed. */
export const firstTimers = (stores: number): Record<string, string> =>
  stores === 1 ? { s1: '1s' } : { s1: '1s', s2: '1900ms', s3: '1900ms' };

/** A request counts as unanswered after three seconds. Its client would keep trying for much longer. */
export const answeredOrLate = (op: number): string =>
  `(op(${op}).ended || now >= op(${op}).started + 3000)`;
