// Visits or transforms every user-facing text of a scene (a lesson or challenge), in reading order.

import type { Text } from '../language/authored.ts';
import type { Ask, Challenge, Handle, Scene, Step, Try } from './scene-format.ts';

type Change = (text: Text) => Text;

export const hasLabelList = (label: Handle['label']): label is readonly Text[] =>
  Array.isArray(label);

export function withTexts(scene: Scene, change: Change): Scene {
  return {
    ...scene,
    title: change(scene.title),
    script: scene.script.map((step) => stepWith(step, change)),
    challenge: scene.challenge && challengeWith(scene.challenge, change),
  };
}

export function textsOfScene(scene: Scene): Text[] {
  const texts: Text[] = [];
  withTexts(scene, (text) => {
    texts.push(text);
    return text;
  });
  return texts;
}

const stepWith = (step: Step, change: Change): Step => ({
  ...step,
  ask: step.ask && askWith(step.ask, change),
  ...(step.action && { action: { ...step.action, label: change(step.action.label) } }),
  title: step.title && change(step.title),
  say: change(step.say),
  ...(step.try && { try: tryWith(step.try, change) }),
});

const askWith = (ask: Ask, change: Change): Ask => ({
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

const tryWith = (tried: Try, change: Change): Try => ({
  ...tried,
  say: change(tried.say),
  handles: tried.handles.map(({ label, ...handle }) => ({
    ...handle,
    label: hasLabelList(label) ? label.map((each) => change(each)) : change(label),
  })),
  ...(tried.goal && { goal: { ...tried.goal, say: change(tried.goal.say) } }),
});

function challengeWith(challenge: Challenge, change: Change): Challenge {
  const listWith = <Item extends { readonly text: Text }>(items: readonly Item[]): Item[] =>
    items.map((item) => ({ ...item, text: change(item.text) }));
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
