// The data for a lesson's handout: its texts with their values filled in, and the cluster's state at each question.

import { figureText } from '../projections/pictures/figures/figure-text.ts';
import type { LabCore } from '../lab/core/lab-core.ts';
import { lookInside } from '../lab/explain/look-inside.ts';
import {
  insideOf,
  insideSections,
  replicaHighlighted,
  storeToOpen,
  type InsideSection,
} from '../projections/pictures/inside/inside.ts';
import { paragraph } from '../language/translate.ts';
import { withPeriod } from '../projections/state/format.ts';
import type { World } from '../projections/state/world.ts';
import type { Trace } from '../projections/topics/trace/trace.ts';
import { newestSubject } from '../projections/topics/trace/newest-subject.ts';
import { explainTrace } from '../projections/explanations/why/explained-trace.ts';
import { playScene } from './play-scene.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { figureOf, type Picture } from '../projections/pictures/views/names.ts';
import type { Scene, StepSchedule } from './scene-format.ts';
import { figureRequestOf, shownParts, pictureOf } from './scene-picture.ts';
import { failureWords, type StepDone } from './scene-run.ts';
import { sceneTextRenderer, stepWords } from './scene-words.ts';

export interface HandoutQuestion {
  /** What happened since the previous question. */
  readonly narration: readonly string[];
  readonly text: string;
  readonly options: readonly {
    readonly text: string;
    readonly note: string | null;
    readonly right: boolean;
  }[];
  readonly answer: string;
  readonly rule: string | null;
  /** The cluster's state when the question is asked. */
  readonly world: World;
  readonly picture: Picture | null;
  /** The figure's text at that moment, if the picture is a figure. */
  readonly figure: readonly string[] | null;
  readonly schedule: StepSchedule | undefined;
  /** The trace at that moment, if the picture is `trace`. */
  readonly trace: Trace | null;
  /** The store internals shown when the question is asked, if the lesson uses the `inside` view. */
  readonly inside: readonly InsideSection[] | null;
}

export interface Handout {
  readonly questions: readonly HandoutQuestion[];
  /** The narration after the last question. */
  readonly end: readonly string[];
}

async function insideAt(lab: LabCore, highlight: readonly string[]): Promise<InsideSection[]> {
  const { store, region } = replicaHighlighted(lab.world, highlight, 1);
  const replica = { store: store ?? storeToOpen(lab.world, region), region };
  return insideSections(insideOf(lab.world, await lookInside(lab, replica)));
}

/** Builds a lesson's handout. The lesson is replayed for each question, because its `World` is mutable. */
export async function handoutOf(scene: Scene): Promise<Read<{ readonly handout: Handout }>> {
  const { steps } = await playScene(scene);
  const questions: HandoutQuestion[] = [];
  let narration: string[] = [];
  for (const [i, step] of steps.entries()) {
    if (!step.ok) return refuse(failureWords(step));
    const ask = scene.script[i]?.ask ?? null;
    if (ask === null) {
      // Include the button's label, because paper has no button and the step's text may not mention the action.
      const label = scene.script[i]?.action?.label;
      const actionText =
        label && withPeriod(sceneTextRenderer(scene, (steps[i - 1] as StepDone).bound)(label));
      narration.push(paragraph([actionText ?? null, stepWords(scene, step).say]));
      continue;
    }
    const { lab } = await playScene(scene, { steps: i });
    const before = steps[i - 1] as StepDone;
    const say = sceneTextRenderer(scene, before.bound);
    const previous = scene.script[i - 1];
    const picture = pictureOf(scene, previous);
    const figure = figureOf(picture);
    const replica = figureRequestOf(shownParts(scene, previous), before.highlight, 1);
    const subject = picture === 'trace' ? newestSubject(lab.world, before.highlight) : null;
    const moment = { world: lab.world, records: lab.journal, now: lab.conductor.now };
    questions.push({
      narration,
      text: say(ask.question),
      options: ask.options.map(({ id, text, note }) => ({
        text: say(text),
        note: note === null ? null : say(note),
        right: id === step.answer,
      })),
      answer: stepWords(scene, step).say,
      rule: ask.rule === null ? null : say(ask.rule),
      world: lab.world,
      picture,
      figure: figure && figureText(figure, lab.figureRun(), replica, true),
      schedule: previous?.schedule,
      trace: subject && (explainTrace(moment, subject)?.trace ?? null),
      inside: picture === 'inside' ? await insideAt(lab, before.highlight) : null,
    });
    narration = [];
  }
  return { ok: true, handout: { questions, end: narration } };
}
