// Tests that each beginner mistake in a lesson draft is reported exactly once, whether alone or among others.

// @ci
import { expect, test } from 'vitest';
import { everyNth } from '../testing/harness/whole-matrix.ts';
import { checkScene, failuresOf } from './check-scene.ts';
import { examineDraft } from './draft-mistakes.ts';
import { readSceneText } from './scene-yaml.ts';

const LESSON = `format: loom/1
id: quorum
title: How many can you lose?
minutes: 4
seed: 1
cluster: { stores: 5 }
picture: majority
script:
  - id: write
    do: put ann 1
    until: op(1).ended
    bind: { $term: "region('r1').term" }
    expect: op(1).ok
    say: Five stores hold ann.
  - id: one
    do: kill s5
    until: 1s
    highlight: store:s5
    say: Four remain in term {{$term}}.
  - id: two
    ask:
      question: Does a write succeed?
      options:
        - { id: yes, text: It does }
        - { id: no, text: It fails }
      answer: yes
    do: [kill s4, put ann 2]
    until: op(2).ended
    expect: stores().length == 5
    say: "[Three](mark:saved) are enough."
    try:
      say: Switch S3.
      handles:
        - { name: $p, on: "power:s3", values: [kill, restart], label: [Off, On] }
      do: "{{$p}} s3"
  - id: more
    do: join s6
    until: 2s
    highlight: store:s6
    say: That is all.
`;

type Slip = readonly [right: string, typed: string, report: RegExp];

/** Each draft has seven mistakes, in the order in which they are reported. */
const DRAFTS: readonly (readonly Slip[])[] = [
  [
    ['id: quorum', 'id: My Quorum', /Line 2,.*lowercase/],
    ['minutes: 4', 'minutes: four', /Line 4,.*whole number/],
    ['picture: majority', 'picture: majorty', /Line 7,.*majority/],
    ['put ann 1', 'write ann 1', /Line 10,.*`put`/],
    ['Five stores', 'Look: five stores', /Line 14:.*in quotes/],
    ['text: It does', 'text: Yes, it does', /Line 24:.*comma/],
    ['answer: yes', 'answer: yse', /Line 26,.*yes, no/],
  ],
  [
    ['format: loom/1', '# My lesson', /format: loom\/2/],
    ['stores: 5', 'nodes: 5', /Line 6,.*`stores`/],
    ['script:', 'steps:', /Line 8,.*`script`/],
    ['{ $term', '{ term', /Line 12,.*starts with \$/],
    ['until: 1s', 'until: 1000', /Line 17,.*500ms/],
    ['options:', 'choices:', /Line 23,.*`options`/],
    ['say: That', 'text: That', /Line 40,.*`say`/],
  ],
  [
    ['seed: 1', 'seed:1', /Line 5:.*colon and a space/],
    ['    until: op(1)', '     until: op(1)', /Line 11:.*Remove 1 space/],
    ['- id: one', '  id: one', /Line 15:.*hyphen/],
    ['    say: Four', '\tsay: Four', /Line 19:.*tabs/],
    ['ann 2]', 'ann 2', /Line 27:.*closing `]`/],
    ['"{{$p}} s3"', '{{$p}} s3', /Line 35:.*quotes/],
    ['say: That', 'say: "That', /Line 40:.*closing `"`/],
  ],
  [
    ['title:', 'Title:', /Line 3,.*`title`/],
    ['op(1).ended', 'op(1).done', /no field `done`/],
    ['bind:', 'bnid:', /Line 12,.*`bind`/],
    ['kill s5', 'kill s9', /Line 16,.*no store s9/],
    ['      answer:', '    answer:', /Line 26,.*beside `question`/],
    ['name: $p', 'name: p', /Line 34,.*starts with \$/],
    ['join s6', 'jion s6', /Line 37,.*`join`/],
  ],
  [
    ['minutes: 4', 'author: Me', /Line 4,.*comment/],
    ['store:s5', 's5', /Line 18,.*store/],
    ['{ id: yes, text: It does }', 'It does', /Line 24,.*an id and a text/],
    ['mark:saved', 'mark:safed', /Line 30,.*`saved`/],
    ['id: more', 'id: one', /Line 36,.*another id/],
    ['op(1).ok', 'op(1).attempts == 99', /Step write, expect\[0]/],
    ['length == 5', 'length == 3', /Step two, expect\[0]/],
  ],
  [
    ['{ stores: 5 }', '5', /Line 6,.*stores: 3/],
    ['expect: op(1).ok', 'do: put bob 1', /Line 13:.*twice/],
    ['until: 1s', 'wait: 1s', /Line 17,.*`until`/],
    ['text: It fails', 'text It fails', /Line 25/],
    ['    expect: stores', '   expect: stores', /Line 29:.*1 more space/],
    ['"[Three](mark:saved) are enough."', '[Three](mark:saved) do.', /Line 30:.*or \[ must/],
    ['- id: more\n    do', '- do', /Line 36,.*script\[3]\.id: is missing/],
  ],
];

const draftWith = (slips: readonly Slip[]): string =>
  slips.reduce((text, [right, typed]) => text.replace(right, () => typed), LESSON);

async function reportsOn(text: string): Promise<string[]> {
  const read = readSceneText(text);
  if (read.ok)
    return (await checkScene(read.scene)).filter(({ ok }) => !ok).map(({ says }) => says);
  const { mistakes, intact } = examineDraft(text, read);
  return [
    ...mistakes.map(({ reason }) => reason),
    ...(intact ? await failuresOf(intact) : []).map(({ says }) => says),
  ];
}

test.each(everyNth(10, DRAFTS.flat()))('%s typed as %s is one mistake', async (...slip) => {
  expect(await reportsOn(draftWith([slip]))).toEqual([expect.stringMatching(slip[2])]);
});

test.each(DRAFTS)('the seven mistakes of draft %# are reported together', async (...slips) => {
  expect(await reportsOn(draftWith(slips))).toEqual(
    slips.map(([, , report]) => expect.stringMatching(report)),
  );
});

test('the mistakes of a lesson in the newest format are reported together too', async () => {
  const text = draftWith(DRAFTS[0]!).replace('loom/1', 'loom/2');
  expect(await reportsOn(text)).toHaveLength(7);
});

test('a script’s mistake is reported as it is, even if a sentence looks like YAML', async () => {
  const text = 'say Two steps: a kill, and a read.\nkill s9';
  expect(await reportsOn(text)).toEqual([expect.stringMatching(/^Line 2: There is no store s9/)]);
});

test.each([
  [/Line 6,.*under a line `cluster:`/, LESSON.replace(/cluster.*/, 'stores: 5\nclients: 2')],
  [/Line 22,.*under a line `ask:`/, LESSON.replaceAll(/ {2}(?=question|options|answer)/g, '')],
  [/Line 9:.*tabs/, LESSON.replaceAll('  ', '\t')],
  [/Line 9:.*hyphen/, LESSON.replaceAll('- ', '• ')],
  [
    /Line 15:.*belong to it/,
    LESSON.replace(/ {2}- id: one[^]*?}}/, (step) => step.replaceAll(/^/gm, ' ')),
  ],
  [/Line 24,.*an id and a text/, LESSON.replaceAll(/{ id: (\w+).*/g, '$1')],
])('a mistake that is repeated on many lines is reported once: %s', async (report, text) => {
  expect(await reportsOn(text.replace('seed: 1', 'seed: one'))).toEqual([
    expect.stringMatching(/^Line 5/),
    expect.stringMatching(report),
  ]);
});

test('curly quotes that the reader straightens are not mistakes', async () => {
  const text = LESSON.replace('op(1).ok', 'store(‘s1’).up').replace('until: 2s', 'until: 2');
  expect(await reportsOn(text)).toEqual([expect.stringMatching(/^Line 38/)]);
});

test.each(['', 'Dear class', 'name: Ann', 'format: loom/9\nscript: 1', 'script: *a'])(
  '%j is refused once, not field by field',
  async (text) => {
    expect(await reportsOn(text)).toHaveLength(1);
  },
);

test('a step that is written as a list is reported, and so are the mistakes after it', () => {
  const text = `format: loom/2
id: listed
title: Listed
seed: 1
cluster: { stores: 3 }
script:
  - - id: first
      say: One.
  - id: second
    sai: Two.
`;
  const read = readSceneText(text);
  const mistakes = read.ok ? [] : examineDraft(text, read).mistakes;
  expect(mistakes.map(({ line }) => line)).toEqual([7, 10]);
});
