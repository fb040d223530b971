// Tests a question's `decidedBy` field: how it is parsed and stored, and which rule decision it finds.

import { expect, test } from 'vitest';
import { queryOf } from '../lab/explain/why-context.ts';
import { examineDraft } from './draft-mistakes.ts';
import { forStudents } from './for-students.ts';
import { playScene } from './play-scene.ts';
import type { RuleLink, Scene } from './scene-format.ts';
import { writeScene } from './scene-reader.ts';
import { readSceneText, writeSceneText } from './scene-yaml.ts';
import { rulesSwitchedIn, stepDecision } from './step-decision.ts';

const textOf = (
  link: string | null,
  principle = 'rule: A majority decides.',
): string => `format: loom/1
id: linked
title: Linked
seed: 7
cluster: { stores: 3 }
script:
  - { id: leads, until: "leader('r1') != null && quiet()", say: One. }
  - { id: first, do: put ann 1, until: op(1).ok, say: Two. }
  - id: both
    ask:
      question: Saved?
      options: [{ id: yes, text: Both }, { id: no, text: None }]
      answer: yes
      ${principle}
      ${link === null ? '' : `decidedBy: ${link}`}
    do: [put bob 2, split m]
    until: 3s
    say: Three.
  - { id: idle, until: 100ms, say: Four. }
`;

function sceneIn(text: string): Scene {
  const read = readSceneText(text);
  if (!read.ok) throw new Error(read.reason);
  return read.scene;
}

test.each<[string, RegExp, string?]>([
  ['raft/vote-lgo', /Line 15.*decidedBy.*Did you mean `raft\/vote-log`/],
  ['vote-log', /`raft\/vote-log`\?/],
  ['mvcc/write-conflict', /`txn\/write-conflict`\?/],
  ['M03', /`raft\/commit-current-term`\?/],
  ['{ rule: constructor }', /decidedBy\.rule.*editor suggests/],
  ['[raft/vote-log]', /the id of one rule/],
  ['{ holds: true }', /rule.*missing/],
  ['{ rule: raft/vote-log, hold: true }', /`holds`/],
  ['{ rule: raft/vote-log, holds: maybe }', /true or false/],
  ['{ rule: raft/vote-log, step: idle }', /earlier one: leads, first.* both/],
  ['raft/vote-log', /Add `rule`/, ''],
  ['raft/vote-log', /ask\.rule/, 'rule: [One, Two]'],
])('%s is reported as one mistake, with its location and a remedy', (link, wanted, principle) => {
  const text = textOf(link, principle);
  const read = readSceneText(text);
  expect(read).toMatchObject({ reason: expect.stringMatching(wanted) });
  expect(read.ok || examineDraft(text, read).mistakes).toHaveLength(1);
});

test.each(['raft/vote-log', '{ rule: raft/vote-log, holds: false, step: leads }'])(
  '%s survives YAML, has no default, and is hidden with the answers',
  (link) => {
    const linked = sceneIn(textOf(link));
    const plain = sceneIn(textOf(null));
    expect(sceneIn(writeSceneText(linked))).toEqual(linked);
    expect(writeScene(plain)).not.toContain('decidedBy');
    expect(forStudents(linked, 'hidden')).toStrictEqual(forStudents(plain, 'hidden'));
  },
);

test('a link finds the step’s own decision, and never guesses', async () => {
  const { lab, steps } = await playScene(sceneIn(textOf(null)));
  const query = queryOf(lab.world, lab.journal, lab.conductor.now);
  const entryAt = (step: number, link: Partial<RuleLink> = {}, highlight: string[] = []) => {
    const done = steps.slice(0, step).flatMap((each) => (each.ok ? { ...each, highlight } : []));
    return stepDecision(query, { rule: 'raft/commit-quorum', ...link }, done).values?.['index'];
  };
  expect(entryAt(2)).toBe(7);
  expect(entryAt(2, { rule: 'raft/commit-current-term', holds: false })).toBeUndefined();
  expect(entryAt(2, {}, ['entry:8'])).toBeUndefined();
  expect(entryAt(3)).toBeUndefined();
  expect(entryAt(3, {}, ['entry:s2/8', 'region:r1'])).toBe(8);
  expect(entryAt(4)).toBeUndefined();
  expect(entryAt(4, { step: 'first' })).toBe(7);
});

test('only a line that switches a rule off counts as naming it', () => {
  expect(rulesSwitchedIn(['mutate M01 on', 'mutate M03 off', 'get M03'])).toEqual([
    'raft/vote-log',
  ]);
});
