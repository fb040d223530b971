// Turns a workshop meeting's agenda into slides. Slide ids appear in URLs, so they depend on content, not position.

import { must } from '../../../base/assert.ts';
import type { Task } from '../../../grading/assignment.ts';
import type { TaskBlock } from '../../../grading/blocks.ts';
import { t } from '../../../language/translate.ts';
import { placeOf } from '../../../lessons/road.ts';
import { BLOCK_NAMES, type Slot } from '../../../lessons/schedule.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { LESSON_SLIDE } from '../../navigation/route.ts';
import type { ReviewSlide } from '../review/use-review-slides.ts';

export type Slide = { readonly id: string } & (
  | { readonly kind: 'welcome' | 'intro' | 'primer' | 'end' }
  | { readonly kind: 'summary'; readonly schedule: readonly Slot[] }
  | { readonly kind: 'lesson'; readonly scene: Scene }
  | { readonly kind: 'practice' | 'homework'; readonly block: TaskBlock; readonly slot: Slot }
  | { readonly kind: 'discussion'; readonly question: () => string }
  | { readonly kind: 'break'; readonly minutes: number }
  | { readonly kind: 'review'; readonly review: ReviewSlide }
);

const REVIEW = 'review';
const WELCOME: Slide = { id: 'welcome', kind: 'welcome' };
const END: Slide = { id: 'end', kind: 'end' };

const reviewSlides = (reviews: readonly ReviewSlide[]): Slide[] =>
  reviews.map((review, i) => ({
    id: i === 0 ? REVIEW : `${REVIEW}-${review.id}`,
    kind: 'review',
    review,
  }));

export const lessonSlideOf = ({ id }: Task): string => LESSON_SLIDE + id;

export function firstSlideOf({ kind, tasks, block }: Slot): string {
  if (kind === 'present') return lessonSlideOf(must(tasks[0], 'a lesson to present'));
  return block === undefined ? kind : `${kind}-${block.id}`;
}

function mainSlides(slot: Slot, reviews: readonly ReviewSlide[]): Slide[] {
  const { kind, tasks, block, from, to } = slot;
  const id = firstSlideOf(slot);
  switch (kind) {
    case 'welcome':
      return [];
    case 'present':
      return tasks.flatMap((task) =>
        'scene' in task ? { id: lessonSlideOf(task), kind: 'lesson', scene: task.scene } : [],
      );
    case 'practice':
    case 'homework':
      return block === undefined ? [] : [{ id, kind, block, slot }];
    case 'break':
      return [{ id, kind, minutes: to - from }];
    case 'review':
      return reviewSlides(reviews);
  }
}

function discussionOf(slot: Slot): Slide[] {
  const question = slot.talk?.question;
  return question ? [{ id: `discuss-${firstSlideOf(slot)}`, kind: 'discussion', question }] : [];
}

export const introSlidesOf = (schedule: readonly Slot[]): Slide[] => [
  { id: 'intro', kind: 'intro' },
  ...(schedule[0]?.hasPrimer ? [{ id: 'primer', kind: 'primer' } as const] : []),
];

export const summarySlideOf = (schedule: readonly Slot[]): Slide => ({
  id: END.id,
  kind: 'summary',
  schedule,
});

/** The welcome slide explains how to open the assignment, so it is included even if it is not on the agenda. */
export const slidesOf = (schedule: readonly Slot[], reviews: readonly ReviewSlide[]): Slide[] => [
  WELCOME,
  ...introSlidesOf(schedule),
  ...schedule.flatMap((slot) => [...mainSlides(slot, reviews), ...discussionOf(slot)]),
  summarySlideOf(schedule),
];

export const slidesOfReview = (reviews: readonly ReviewSlide[]): Slide[] => [
  ...reviewSlides(reviews),
  END,
];

/** An unknown id falls back to the first slide, or to the first review slide if it names one that no longer exists. */
export function indexOfSlide(slides: readonly Slide[], id = ''): number {
  const ids = slides.map((slide) => slide.id);
  const target = !ids.includes(id) && id.startsWith(REVIEW) ? REVIEW : id;
  return Math.max(0, ids.indexOf(target));
}

/** The review counts as one slide in the outline, so that the numbering stays stable as submissions arrive. */
export const outlineOf = (slides: readonly Slide[]): Slide[] =>
  slides.filter(({ kind, id }) => kind !== 'review' || id === REVIEW);

/** A chapter's opening lesson is labeled “The simple design”, so that the class does not mistake its flaws for TiKV's. */
const lessonName = (scene: Scene): string =>
  placeOf(scene.id)?.kind === 'opening'
    ? t('The simple design · {title}', { title: sceneTitle(scene) })
    : sceneTitle(scene);

const SLIDE_NAMES = {
  ...BLOCK_NAMES,
  intro: () => t('What is TiKV?'),
  primer: () => t('Regions, leaders and timestamps'),
  discussion: () => t('Discussion'),
  summary: () => t('Summary'),
  end: () => t('The end'),
};

export const slideName = (slide: Slide): string =>
  slide.kind === 'lesson' ? lessonName(slide.scene) : SLIDE_NAMES[slide.kind]();

/** Returns the numbers of a block's tasks, as in “1–3, 7”. An edited assignment can leave gaps. */
export function numbersOf({ tasks }: TaskBlock): string {
  const numbers = tasks.map(({ number }) => number);
  const lasts = numbers.filter((number) => !numbers.includes(number + 1));
  return numbers
    .filter((number) => !numbers.includes(number - 1))
    .map((first, i) => (first === lasts[i] ? first : `${first}–${lasts[i]}`))
    .join(', ');
}
