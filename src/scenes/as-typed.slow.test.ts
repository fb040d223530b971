// Tests lessons and scripts as people actually type them. Each must mean the same as the clean text, or get an error that
// names the cause.

// @ci
import { describe, expect, test } from 'vitest';
import type { Shape } from '../lab/conditions/shape.ts';
import { EVENT_SHAPES } from '../lab/conditions/shapes.ts';
import { readLine } from '../lab/console/console.ts';
import { readRecording } from '../lab/recording/recording-format.ts';
import { readScript } from '../lab/script-runs/script.ts';
import { quotesNote } from '../lab/syntax/curly-quotes.ts';
import { checkScene } from './check-scene.ts';
import { playScene } from './play-scene.ts';
import { readSceneText } from './scene-yaml.ts';
import { recordingOfScript } from './script-recording.ts';
import { typosOf } from './scene-typos.ts';

const CLEAN = `format: loom/1
id: typed
title: One store of three # A remark
seed: 3
cluster: { stores: 3 }
picture: cards
script:
  - id: first
    do: put k 1
    until: op(1).ended
    bind: { $it: "store('s1')" }
    expect: ["key('k').value == '1'"]
    say: It's written. # A remark
  - id: second
    ask:
      question: Is S3 up?
      options: [{ id: up, text: It is }, { id: down, text: It is not }]
      answer: "store('s3').up ? 'up' : 'down'"
    until: 200ms
    say: "Now: all three."
challenge:
  task: Stop a store.
  solved: One is down.
  goals:
    - { text: One is down, when: "stores().some(s => !s.up)" }
  allow: [kill]
  hints: [Any will do., Take S2, Or S3]
  solution: [[kill s2, wait 10ms]]
`;

function sceneOf(text: string) {
  const read = readSceneText(text);
  if (!read.ok) throw new Error(read.reason);
  return read;
}

/** Returns the parse error or, if there is none, the warnings that `check` and the editor give without playing the scene. */
function problemsIn(text: string): string {
  const read = readSceneText(text);
  if (!read.ok) return `refused: ${read.reason}`;
  return [...(read.cuts ?? []), ...typosOf(read.scene)].map(({ message }) => message).join('\n');
}

describe('a lesson', () => {
  test.each([
    ['old line ends and a mark', `\uFEFF${CLEAN.replaceAll('\n', '\r')}`],
    ['non-breaking spaces', CLEAN.replaceAll(' ', '\u00A0')],
    ['a Markdown fence', ['```yaml', CLEAN, '```'].join('\n')],
    ['capitals', CLEAN.replace('[kill]', '[Kill]').replace('cards', 'Cards')],
    ['a default written out', CLEAN.replace('!s.up)" }', '!s.up)", end: false }')],
    ['curly quotes around a condition', CLEAN.replace(/"(stores.*)"/, '“$1”')],
  ])('with %s is the same lesson', (_, text) => {
    expect(sceneOf(text).scene).toEqual(sceneOf(CLEAN).scene);
  });

  test('from a word processor passes `check`, which names the option that wins', async () => {
    const curled = CLEAN.replace(/"(.*?)"/g, '“$1”')
      .replace(/'(\w+)'/g, '‘$1’')
      .replace("'", '’');
    const { scene } = sceneOf(curled.replace('200ms', '200 milliseconds'));
    const findings = await checkScene(scene);
    expect(findings.filter(({ ok }) => !ok)).toEqual([]);
    expect(findings.map(({ says }) => says)).toContain(
      'step second: the option that wins is up, “It is”',
    );
    expect(scene.script.map(({ say }) => say)).toEqual(['It’s written.', 'Now: all three.']);
  });

  test.each([
    ['"Now: all three."', '“Now: all three.”', /^refused: Line 20, .*curly quotes/],
    ['    say: "Now', '    Say: "Now', /^refused: Line 20, .*Say: .*`say`/],
    ['format:', 'Format:', /^refused: Line 1, .*`format`/],
    ['It is not', 'No, it is not', /^refused: Line 17, .*comma needs quotes: "No, it is not"/],
    [`["key('k').value == '1'"]`, '[peer(1, 1).term > 0]', /^refused: .*comma needs quotes/],
    ['Stop a store.', 'Stop store #2.', /^`#` starts a comment.*"Stop store #2\."/],
    ['Stop a store.', 'Press # to stop a store', /^`#` starts a comment/],
    [
      'Any will do.',
      'If one is down, two are left.',
      /^A comma ends this text after `If one is down`/,
    ],
    ['op(1).ended', '! op(1).waiting', /^YAML takes a `!`/],
    ['put k 1', 'put ‘k’ 1', /^The curly quotes of ‘k’/],
    ['op(1).ended', 'op(1).done', /^`op\(1\)` has no field `done`/],
    ['s => !s.up', 's => s.down', /^`s` has no field `down`/],
    ["'up' : 'down'", "'up' : region(1).leeder", /^`region\(1\)` .* Did you mean `leader`/],
    ["store('s3').up", '$it.upp', /^`\$it` has no field `upp`/],
    ["store('s3').up", 'stores().up', /^`stores\(\)` .* It is a list/],
    ["store('s3').up", 'leader().id', /^`leader\(\)` has no field `id`/],
    ["store('s3').up", "[client('c1')].map(c => c.last).at(0).okay", /has no field `okay`/],
    ["store('s3').up", "seen('raft/became-leader', e => e.turn > e.t)", /^`e` has no field `turn`/],
    ["store('s3').up", "last('raft/appended').entries.some(e => e.idx)", /^`e` has no field `idx`/],
    ["store('s3').up", "seen('raft/became-leeder')", /^There is no event .*`raft\/became-leader`/],
    ['wait 10ms', '"wait until store(2).dead"', /^`store\(2\)` has no field `dead`/],
    ['kill s2', '"kill {store(2).name}"', /^`store\(2\)` has no field `name`/],
  ])('with %s typed as %s gets a message that names the cause', (clean, typed, cause) => {
    expect(problemsIn(CLEAN)).toBe('');
    expect(problemsIn(CLEAN.replace(clean, () => typed))).toMatch(cause);
  });

  test('with a misspelled field plays, but fails `check`', async () => {
    const { scene } = sceneOf(CLEAN.replace("store('s3').up", "store('s3').running"));
    const unknownFields = new Set<string>();
    const played = await playScene(scene, {
      onRecord: (_, { event }) =>
        collectUnknownFields(event, EVENT_SHAPES[event.type] ?? 0, event.type, unknownFields),
    });
    expect(played.steps.map(({ ok }) => ok)).toEqual([true, true]);
    expect((await checkScene({ ...scene, challenge: null }, played))[0]).toEqual({
      ok: false,
      says: expect.stringMatching(/^script\[1\] \(second\)\.ask\.answer: .* no field `running`/),
    });
    // Every field of a real event must be accepted by the checker.
    expect([...unknownFields]).toEqual([]);
  });
});

/** Collects the paths of the fields in `value` that `shape` does not declare. */
function collectUnknownFields(
  value: unknown,
  shape: Shape | undefined,
  path: string,
  unknownFields: Set<string>,
): void {
  if (shape === undefined) unknownFields.add(path);
  if (shape === undefined || shape === null || typeof value !== 'object' || value === null) return;
  const fields = shape as Readonly<Record<string, Shape>>;
  for (const [name, inner] of Object.entries(value))
    collectUnknownFields(
      inner,
      fields[Array.isArray(value) ? 0 : name],
      `${path}.${name}`,
      unknownFields,
    );
}

describe('a console line', () => {
  const read = (line: string) => {
    const found = readLine(line, { nodes: ['s1', 's2', 'c1', 'pd1'], regions: [1] });
    return found.ok ? found.action : found.reason;
  };

  test.each([
    ['wait 5 seconds', 'wait 5s'],
    ['Wait\u00A01.5\u00A0Min', 'wait 90s'],
    ['link s1 s2 40 ms loss 5 %', 'link s1 s2 40ms loss 5%'],
    ['disk s1 slow 2 s', 'disk s1 slow 2s'],
    ['lock k --wait 200 ms', 'lock k --wait 200ms'],
    ['wait until quiet() within 5 s', 'wait until quiet() within 5s'],
    ['put “a b” ‘it’s so’', `put "a b" "it’s so"`],
    // Lines that earlier releases accepted must keep their meaning.
    ['put ‘k’ 5', 'put "‘k’" 5'],
    ['put 5 s', 'put "5" "s"'],
  ])('%s is %s', (typed, clean) => {
    expect(read(clean)).toHaveProperty('type');
    expect(read(typed)).toEqual(read(clean));
  });

  test('warns of curly quotes only where they are stored unquoted', () => {
    expect(quotesNote('put ‘k’ 5')).toContain("write 'k'");
    expect(quotesNote('put "a\u00A0b" 5')).toContain('non-breaking space');
    for (const line of ['put "‘k’" 5', 'put “a b” 5', 'put it’s 5', 'get k # “why”'])
      expect(quotesNote(line)).toBeNull();
  });
});

test('a script’s header accepts capitals, units and any line ending', () => {
  expect(readScript('# Five\rStores 5\rSET network.latency 40 ms\rStore')).toMatchObject({
    script: { cluster: { stores: 5, settings: { 'network.latency': 40 } }, lines: [{ number: 4 }] },
  });
});

test('a script that the page opens is refused at its first wrong line', async () => {
  expect(await recordingOfScript('stores 1\nkill s9')).toMatchObject({
    reason: expect.stringMatching(/^Line 2 .*no store s9/),
  });
});

test('a recording can be read with a byte order mark, wrapped lines or curly quotes', async () => {
  const clean = (await playScene(sceneOf(CLEAN).scene, { steps: 1 })).lab.export();
  const curly = clean.replace(/"(.*?)"/g, '“$1”');
  expect(readRecording(clean).ok).toBe(true);
  for (const text of [`\uFEFF${clean}`, clean.replace(/.{60}/g, '$&\r\n'), curly])
    expect(readRecording(text)).toEqual(readRecording(clean));
});
