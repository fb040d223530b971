// Tests that console answers do not reveal which rule is switched off while the learner is meant to guess it.

import { expect, test } from 'vitest';
import { ruleWords } from '../../projections/topics/rules/rule-words.ts';
import { secretRuleWords } from '../../projections/topics/wording/perspective.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { hideSecretRule } from './hide-secret-rule.ts';

const RULE = 'raftstore/vote-after-start';

async function answers(lines: readonly string[], secret = RULE) {
  const lab = await labOf();
  await runAll(lab, ['wait 100ms', `mutate ${secret} on`, 'wait 100ms']);
  const results = [];
  for (const line of lines) {
    const answer = await lab.run(line);
    results.push({ plain: answer, kept: await hideSecretRule(line, answer, lab.world) });
  }
  return results;
}

test.each([RULE, 'M03'])('no answer names the secret rule %s', async (secret) => {
  for (const { plain, kept } of await answers(['what-if', 'what-if without 1', 'undo'], secret)) {
    expect(JSON.stringify(plain)).toContain(secret);
    expect(JSON.stringify(kept)).not.toContain(secret);
  }
});

test('the list of rules says that one is off, without revealing which', async () => {
  const [one] = await answers(['rules']);
  const [other] = await answers(['c1: RULES'], 'raft/vote-log');
  expect(one?.kept).toEqual(other?.kept);
  expect(one?.kept).toMatchObject({ text: expect.stringContaining(secretRuleWords()) });
  expect(one?.kept).toMatchObject({ text: expect.stringContaining(ruleWords(RULE)) });
});

test('help and the remedy for a wrong line keep their examples', async () => {
  for (const { plain, kept } of await answers(['help mutate', 'mutate nothing on']))
    expect(kept).toEqual(plain);
});

test('why does not cite the source of the rule that it blames', async () => {
  const results = await answers(['wait 4s', 'put a 1', 'wait 2s', 'why c1'], 'M10');
  expect(JSON.stringify(results.at(-1)?.plain)).toMatch(/on purpose/);
  expect(results.at(-1)?.kept).toMatchObject({
    text: expect.not.stringMatching(/§|raft-rs|commit-quorum|on purpose/),
  });
});
