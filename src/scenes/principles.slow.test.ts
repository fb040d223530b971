// Lists every built-in principle with the decision that Show the rule opens for it. After `-u`, read the changed lines of
// principles.txt, and make sure that the values fit the sentence above them.

import { expect, test } from 'vitest';
import { mainText } from '../language/authored.ts';
import { recordsOf } from '../projections/topics/journal/search.ts';
import type { Decision } from '../projections/topics/rules/decision.ts';
import { REASONS } from '../projections/topics/rules/rule-reasons.ts';
import { hasFinding } from '../projections/topics/rules/rule-words.ts';
import { playScene } from './play-scene.ts';
import { ruleLinkOf } from './rule-link.ts';
import type { OtherWorld, RuleLink, Scene } from './scene-format.ts';
import { stepDecision, worldLinkOf } from './step-decision.ts';
import type { JournalRecord } from '../sim/record.ts';
import { readBuiltIn } from '../lessons/read-built-in.ts';
import { STORIES } from '../lessons/stories/all.ts';

async function decisionAt(
  scene: Scene,
  index: number,
  link: RuleLink,
  world?: OtherWorld,
): Promise<Decision> {
  const records: JournalRecord[] = [];
  const { lab, run, steps } = await playScene(scene, {
    steps: index,
    onRecord: (_, record) => void records.push(record),
  });
  const last = await (world === undefined ? run.next() : run.other(world));
  expect(last.ok).toBe(true);
  const done = [...steps, last].filter((step) => step.ok);
  const decision = stepDecision({ world: lab.world, records: recordsOf(records) }, link, done);
  // Under a principle, the panel describes what the rule found, and gives the reason without restating the rule.
  const { rule, values } = decision;
  expect.soft(values === null || hasFinding(rule), `${rule} has a finding`).toBe(true);
  expect.soft(rule in REASONS, `${rule} has a separate reason`).toBe(true);
  return decision;
}

function lineOf({ rule, override, holds, values }: Decision): string {
  const facts = Object.entries(values ?? {}).map(
    ([name, value]) => `${name}=${JSON.stringify(value)}`,
  );
  return [
    rule,
    ...(override === null ? [] : ['(off)']),
    ...facts,
    holds === null ? '(code alone)' : `→ ${holds}`,
  ].join(' ');
}

test('each principle opens the decision that its step was about', async () => {
  const lines: string[] = [];
  for (const scene of readBuiltIn())
    for (const [i, { id, ask }] of scene.script.entries()) {
      if (!ask?.rule) continue;
      const link = ruleLinkOf(ask);
      lines.push(
        `${scene.id}/${id}: ${mainText(ask.rule)}`,
        `  ${link === null ? 'no rule' : lineOf(await decisionAt(scene, i, link))}`,
      );
      for (const { world } of ask.options) {
        const off = world && worldLinkOf(ask, world);
        if (off)
          lines.push(
            `  if ${mainText(world.name)}: ${lineOf(await decisionAt(scene, i, off, world))}`,
          );
      }
    }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('./principles.txt');
});

test('a true story’s principle rests on its guard', () => {
  for (const { scene, guard } of STORIES) {
    const ask = readBuiltIn([scene])[0]?.script.find((step) => step.ask !== null)?.ask;
    expect((ask && ruleLinkOf(ask))?.rule ?? null, scene.id).toBe(guard);
  }
});
