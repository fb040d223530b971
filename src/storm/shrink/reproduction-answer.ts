// Runs the search for a reproduction (a short failing run) for the page, and returns a displayable result with a link.

import { writeLink, type LinkMade } from '../../lab/recording/moment-link.ts';
import type { Micros } from '../../tikv/ids.ts';
import { findReproduction } from './find-reproduction.ts';
import { whyHarmless } from '../storm-rules.ts';
import { recordingEnd } from './edits.ts';
import {
  clusterWords,
  harmHeadline,
  reproductionSteps,
  type ReproductionStep,
} from './reproduction-words.ts';

export type ReproductionAnswer =
  | { readonly type: 'harmless'; readonly why: string }
  /** No reproduction was found. `failure` describes a test failure that the invariant checkers cannot detect in a replay. */
  | { readonly type: 'none'; readonly storms: number; readonly failure: string | null }
  | {
      readonly type: 'reproduction';
      readonly storms: number;
      readonly cluster: string;
      readonly steps: readonly ReproductionStep[];
      readonly harm: { readonly at: Micros; readonly headline: string; readonly text: string };
      readonly link: LinkMade;
    };

export async function searchReproduction(
  rule: string,
  from: number,
  build: string,
  onProgress: Parameters<typeof findReproduction>[2],
): Promise<ReproductionAnswer> {
  const why = whyHarmless(rule);
  if (why !== null) return { type: 'harmless', why };
  const search = { from, seeds: 100, seconds: 60 };
  const { storms, first, reproduction } = await findReproduction(rule, search, onProgress);
  if (reproduction === null) return { type: 'none', storms, failure: first?.breach ?? null };
  const { recording, hash, harm } = reproduction;
  return {
    type: 'reproduction',
    storms,
    cluster: clusterWords(recording),
    steps: await reproductionSteps(reproduction),
    harm: { at: recordingEnd(recording), headline: harmHeadline(harm), text: harm.text },
    link: writeLink({ recording, hash, build }),
  };
}
