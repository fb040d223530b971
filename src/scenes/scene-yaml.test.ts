// Tests reading a scene from YAML and playing it, and the error message for each kind of mistake.

import { expect, test } from 'vitest';
import { playScene } from './play-scene.ts';
import { writeScene } from './scene-reader.ts';
import { failureWords } from './scene-run.ts';
import { readSceneText } from './scene-yaml.ts';
import { stepWords } from './scene-words.ts';

const SCENE = `format: loom/1
id: first-write
title: A write
seed: 7
cluster:
  stores: 3
  config: { raftstore.prevote: true }
steer:
  - electionTimeout: { s1: 1200ms, s2: 1600ms, s3: 2s }
script:
  - id: leads
    until: leader('r1') == 's1'
    within: 5s
    bind: { $term: "region('r1').term" }
    highlight: store:s1
    say: S1 leads term {{$term}}.
  - id: writes
    do: put ann 43
    until: op(1).ended
    expect:
      - op(1).ok
    say: The write is there.
`;

async function outcome(text: string): Promise<string> {
  const read = readSceneText(text);
  if (!read.ok) return read.reason;
  const failed = (await playScene(read.scene)).steps.find((step) => !step.ok);
  return failed !== undefined && !failed.ok ? failureWords(failed) : 'it came about';
}

test('YAML and its canonical JSON are the same scene', () => {
  const yaml = readSceneText(SCENE);
  if (!yaml.ok) throw new Error(yaml.reason);
  const json = readSceneText(writeScene(yaml.scene));
  expect(json).toEqual(yaml);
  expect(yaml.scene.script[1]?.do).toEqual(['put ann 43']);
});

test('an operation that failed says why', async () => {
  const twice = SCENE.replace('do: put ann 43', "do: ['begin as one', 'begin as two']")
    .replace('op(1).ended', 'op(2).ended')
    .replace('op(1).ok', "client('c1').last.ok");
  expect(await outcome(twice)).toMatch(
    /client\('c1'\)\.last\.ok is false\. client\('c1'\)\.last\.reason is 'transaction one is open/,
  );
});

test('a scene plays step by step, with bound values filled into its text', async () => {
  const read = readSceneText(SCENE);
  if (!read.ok) throw new Error(read.reason);
  const { steps, lab } = await playScene(read.scene);
  const term = lab.world.replicas['s1']?.[1]?.term;
  expect(steps).toMatchObject([
    { ok: true, id: 'leads', lines: [], highlight: ['store:s1'] },
    { ok: true, id: 'writes', lines: ['put ann 43'] },
  ]);
  expect(steps.map((step) => step.ok && stepWords(read.scene, step).say)).toEqual([
    `S1 leads term ${term}.`,
    'The write is there.',
  ]);
});

test.each([
  [
    "until: leader('r1') == 's1'",
    "until: leeder('r1') == 's1'",
    'Line 12, column 12: script[0] (leads).until',
    'leader',
  ],
  ['expect:', 'expekt:', 'Line ', 'Did you mean `expect`?'],
  ['op(1).ok', 'op(1).ok ==', 'script[1] (writes).expect[0]', 'incomplete'],
  ['do: put ann 43', 'do: pot ann 43', 'script[1] (writes).do[0]', 'Did you mean `put`?'],
  ['do: put ann 43', 'do: kill s9', 'script[1] (writes).do[0]', 'There is no store s9'],
  ['do: put ann 43', 'do: wait 5s', 'script[1] (writes).do[0]', 'lines cannot move time'],
  ['do: put ann 43', 'do: help', 'script[1] (writes).do[0]', 'Remove it'],
  ['do: put ann 43', 'ask: { q: Who? }', 'script[1] (writes).ask', 'question'],
  ['do: put ann 43', 'checkpoint: here', 'script[1] (writes).checkpoint', 'not supported'],
  ['stores: 3', 'stores: 30', 'cluster.stores', 'from 1 to 7'],
  ['stores: 3', 'stores: three', 'cluster.stores', 'must be a whole number'],
  ['raftstore.prevote: true', 'raftstore.prevot: true', 'cluster', 'There is no setting'],
  ['raftstore.prevote: true', 'raftstore.prevote: 12', 'cluster', 'raftstore.prevote'],
  ['s1: 1200ms', 's9: 1200ms', 'steer[0]', 'There is no store s9'],
  ['s1: 1200ms', 's1: soon', 'steer[0]', 'electionTimeout'],
  ['steer:', 'steer:\n  - latency: { from: s1, to: s2, ms: 0 }', 'steer[0]', 'from 1 to 60,000'],
  [
    'highlight: store:s1',
    'highlight: stor:s1',
    'script[0] (leads).highlight[0]',
    'Did you mean `store`?',
  ],
  [
    'highlight: store:s1',
    'highlight: store:s4',
    'script[0] (leads).highlight[0]',
    'There is no node s4',
  ],
  [
    'highlight: store:s1',
    'highlight: lock:ann and bob',
    'script[0] (leads).highlight[0]',
    'like lock:ann',
  ],
  ['seed: 7', 'seed: 7\npicture: bank', 'picture', 'accounts: [ann, bob]'],
  ['term {{$term}}', 'term {{$trm}}', 'script[0] (leads).say', '$trm has no value yet'],
  ['term {{$term}}', 'term {{term}}', 'script[0] (leads).say', 'Between {{ and }}'],
  ['id: writes', 'id: leads', 'script[1] (leads).id', 'another id'],
  ['within: 5s', 'within: a while', 'script[0] (leads).within', 'must be a duration'],
  ['within: 5s', 'within: 61m', 'script[0] (leads).within', 'at most 60m'],
  ["leader('r1') == 's1'", '99999999m', 'script[0] (leads).until', 'at most 60m'],
  ['seed: 7', 'seed: -7', 'seed', 'from 0 to 4294967295'],
  ['loom/1', 'loom/3', 'format', 'Open it with a newer version'],
  ['format: loom/1', 'form: loom/1', 'form', 'Did you mean `format`?'],
  ['title: A write', 'title: [', 'Line ', 'valid YAML'],
  ['title: A write', 'title: *other', 'Line 3, column 8', 'Write the value out'],
  ['seed: 7', 'seed: 7\nseed: 8', 'Line 5', 'twice'],
  ['The write is there.', 'Now: a write', 'Line ', 'in quotes'],
  ["leader('r1') == 's1'", "not leader('r1')", 'script[0] (leads).until', 'Write `!`'],
  ['say: The write is there.', '', 'script[1] (writes).say', 'is missing'],
  ["until: leader('r1') == 's1'", "until: leader('r1') == 's9'", 'Step leads, until', "is 's1'"],
  ['op(1).ok', 'op(1).attempts == 9', 'Step writes, expect[0]', 'op(1).attempts is 1.'],
  ['do: put ann 43', 'do: restart s1', 'Step writes, do[0]', 'Kill it first'],
])('changing %s to %s reports the location and a remedy', async (was, becomes, place, remedy) => {
  const text = SCENE.replace(was, becomes);
  expect(text).not.toBe(SCENE);
  const words = await outcome(text);
  expect(words).toContain(place);
  expect(words.toLowerCase()).toContain(remedy.toLowerCase());
});

test('rejects text that is not a scene', () => {
  for (const text of ['', '7', '[]', 'null', '- a', '{{{', '\u0000', '['.repeat(50_000)])
    expect(readSceneText(text)).toMatchObject({
      ok: false,
      reason: expect.stringMatching(/.{20}/),
    });
  expect(readSceneText('x'.repeat(60_001))).toMatchObject({ ok: false });
});
