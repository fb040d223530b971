// The search for a story as the page asks for it: the answer is ready to show, and has the story's link.

import { writeLink, type LinkMade } from '../lab/recording/moment-link.ts';
import type { Micros } from '../tikv/ids.ts';
import { findStory } from './find-story.ts';
import { whyHarmless } from './storm-rules.ts';
import { endOf } from './story-edits.ts';
import { clusterWords, harmHeadline, storySteps, type StoryStep } from './story-words.ts';

export type StoryAnswer =
  | { readonly type: 'harmless'; readonly why: string }
  /** `failure`: what a storm found that no recording's judges can see. */
  | { readonly type: 'none'; readonly storms: number; readonly failure: string | null }
  | {
      readonly type: 'story';
      readonly storms: number;
      readonly cluster: string;
      readonly steps: readonly StoryStep[];
      readonly harm: { readonly at: Micros; readonly headline: string; readonly text: string };
      readonly link: LinkMade;
    };

export async function tellStory(
  rule: string,
  from: number,
  build: string,
  onProgress: Parameters<typeof findStory>[2],
): Promise<StoryAnswer> {
  const why = whyHarmless(rule);
  if (why !== null) return { type: 'harmless', why };
  const search = { from, seeds: 100, seconds: 60 };
  const { storms, first, story } = await findStory(rule, search, onProgress);
  if (story === null) return { type: 'none', storms, failure: first?.breach ?? null };
  const { recording, hash, harm } = story;
  return {
    type: 'story',
    storms,
    cluster: clusterWords(recording),
    steps: await storySteps(story),
    harm: { at: endOf(recording), headline: harmHeadline(harm), text: harm.text },
    link: writeLink({ recording, hash, build }),
  };
}
