// Visits or transforms every user-facing text of a scene (a lesson or challenge), in reading order.

import type { LocalizedText } from '../language/authored.ts';
import type {
  SceneQuestion,
  Challenge,
  TryHandle,
  Scene,
  SceneStep,
  StepTry,
} from './scene-format.ts';

type Change = (text: LocalizedText) => LocalizedText;

export const hasLabelList = (label: TryHandle['label']): label is readonly LocalizedText[] =>
  Array.isArray(label);

export function withTexts(scene: Scene, change: Change): Scene {
  return {
    ...scene,
    title: change(scene.title),
    script: scene.script.map((step) => stepWith(step, change)),
    challenge: scene.challenge && challengeWith(scene.challenge, change),
  };
}

export function textsOfScene(scene: Scene): LocalizedText[] {
  const texts: LocalizedText[] = [];
  withTexts(scene, (text) => {
    texts.push(text);
    return text;
  });
  return texts;
}

const stepWith = (step: SceneStep, change: Change): SceneStep => ({
  ...step,
  ...(step.chapter && { chapter: change(step.chapter) }),
  ask: step.ask && askWith(step.ask, change),
  ...(step.action && { action: { ...step.action, label: change(step.action.label) } }),
  title: step.title && change(step.title),
  say: step.say && change(step.say),
  ...(step.try && { try: tryWith(step.try, change) }),
});

const askWith = (ask: SceneQuestion, change: Change): SceneQuestion => ({
  ...ask,
  question: change(ask.question),
  options: ask.options.map(({ id, text, note, why, world }) => ({
    id,
    text: change(text),
    note: note && change(note),
    why: why && change(why),
    world: world && {
      name: change(world.name),
      script: world.script.map((step) => stepWith(step, change)),
    },
  })),
  rule: ask.rule && change(ask.rule),
  tag: ask.tag && change(ask.tag),
});

const tryWith = (tried: StepTry, change: Change): StepTry => ({
  ...tried,
  say: change(tried.say),
  handles: tried.handles.map(({ label, ...handle }) => ({
    ...handle,
    label: hasLabelList(label) ? label.map((each) => change(each)) : change(label),
  })),
  ...(tried.goal && { goal: { ...tried.goal, say: change(tried.goal.say) } }),
});

function challengeWith(challenge: Challenge, change: Change): Challenge {
  const listWith = <Item extends { readonly text: LocalizedText }>(
    items: readonly Item[],
  ): Item[] => items.map((item) => ({ ...item, text: change(item.text) }));
  return {
    ...challenge,
    task: change(challenge.task),
    goals: listWith(challenge.goals),
    never: listWith(challenge.never),
    rules: listWith(challenge.rules),
    hints: challenge.hints.map((hint) => change(hint)),
    solved: change(challenge.solved),
    because: listWith(challenge.because),
  };
}
