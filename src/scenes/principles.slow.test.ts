// Snapshots each principle that a lesson states, along with the rule evaluation that “Show the rule” opens for it. After
// updating with `-u`, check that the values in the changed lines of principles.txt match the sentence above them. For
// core lessons, it also records the “What if” result with the rule off.

import { expect, test } from 'vitest';
import { mainText } from '../language/authored.ts';
import { recordsOf } from '../projections/topics/journal/search.ts';
import type { Decision } from '../projections/topics/rules/decision.ts';
import { REASONS } from '../projections/topics/rules/rule-reasons.ts';
import { hasFinding } from '../projections/topics/rules/rule-words.ts';
import { playScene } from './play-scene.ts';
import { ruleLinkOf } from './rule-link.ts';
import type { AlternativeRun, RuleLink, Scene } from './scene-format.ts';
import { stepDecision, alternativeRuleLink } from './step-decision.ts';
import type { JournalRecord } from '../sim/record.ts';
import { readBuiltIn } from '../lessons/read-built-in.ts';
import { whatIf } from '../lab/what-if/what-if.ts';
import { ROAD } from '../lessons/road.ts';
import { switchOffTime } from '../projections/topics/rules/switch-off-time.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { STORIES } from '../lessons/stories/all.ts';

async function linesAt(
  scene: Scene,
  index: number,
  link: RuleLink,
  world?: AlternativeRun,
): Promise<string> {
  const records: JournalRecord[] = [];
  const { lab, run, steps } = await playScene(scene, {
    steps: index,
    onRecord: (_, record) => void records.push(record),
  });
  const last = await (world === undefined ? run.next() : run.other(world));
  expect(last.ok).toBe(true);
  const done = [...steps, last].filter((step) => step.ok);
  const query = { world: lab.world, records: recordsOf(records) };
  const decision = stepDecision(query, link, done);
  // When opened from a principle, the rule panel shows what the check found and why the rule exists, so both texts are
  // required.
  const { rule, values } = decision;
  expect.soft(values === null || hasFinding(rule), `${rule} has a finding`).toBe(true);
  expect.soft(rule in REASONS, `${rule} has a separate reason`).toBe(true);
  const canSwitchOff = decision.override === null && ruleIdOf(rule) === rule;
  if (!canSwitchOff || !ROAD.some(({ id }) => id === scene.id)) return lineOf(decision);
  const { sentence } = await whatIf(
    { ...lab.conductor.recording(), end: { at: lab.conductor.now + 5_000_000, after: null } },
    { type: 'rule-off', rule, at: switchOffTime(query, decision) },
  );
  return `${lineOf(decision)}\n  without it: ${sentence}`;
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
        `  ${link === null ? 'no rule' : await linesAt(scene, i, link)}`,
      );
      for (const { world } of ask.options) {
        const off = world && alternativeRuleLink(ask, world);
        if (off) lines.push(`  if ${mainText(world.name)}: ${await linesAt(scene, i, off, world)}`);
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
