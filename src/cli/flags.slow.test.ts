// Tests the subcommands' flags and exit codes, each with a minimal input.

// @ci
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { namesIn } from '../scripts/listing.mjs';
import { SMALL_EXPERIMENT } from '../testing/fixtures/experiment-fields.ts';
import { folderWith } from '../testing/fixtures/folder.ts';
import { Playground } from './playground/playground.ts';
import { runLoom, SUBCOMMANDS } from './subcommands.ts';

/** Runs the CLI in this process. `words` is split at spaces, and the other arguments are passed unchanged. */
async function loom(
  words: string,
  ...more: string[]
): Promise<{ code: number; out: string; err: string }> {
  const { argv, exitCode } = process;
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  process.argv = ['node', 'loom', ...words.split(' '), ...more];
  try {
    await runLoom(SUBCOMMANDS);
    const [out = '', err = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return { code: Number(process.exitCode), out, err };
  } finally {
    for (const spy of spies) spy.mockRestore();
    process.argv = argv;
    process.exitCode = exitCode;
  }
}

const jsonIn = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));
const failure = (code: number, words: string) => ({ code, err: expect.stringContaining(words) });

const STEP = { id: 'one', until: '5ms', say: 'Look.' };
const LESSON = {
  format: 'loom/1',
  id: 'own',
  title: 'Own',
  seed: 4,
  cluster: { stores: 1 },
  script: [STEP],
};
const EXPERIMENT = {
  ...SMALL_EXPERIMENT,
  cluster: { stores: '{{$n}}' },
  measure: { tens: '$n * 10' },
};

test.each([
  ['assign raft-90 --page example.org', 'not the address'],
  ['assign raft-90 --names 1', 'need --roster'],
  ['experiment replica', '`replicas`'],
  ['experiment replicas --seeds 0', 'at least 1'],
  ['experiment replicas --run 99,1', '--run needs'],
  ['film none --pace 0', '--pace must'],
  ['film none --theme blue', '--theme must'],
  ['film none --size 238x240', '--size must'],
  ['film none --size 240x241', '--size must'],
  ['film none --size 240x4096 --theme dark --pace 0.5', 'no film or file none'],
  ['odds none', '--outcome is missing'],
  ['rule comit', '`commit`'],
  ['rule 5', 'Now add your rule'],
  ['rule vote term>nope', '  term>nope\n       ^^^^\nCharacter 6'],
  ['scene elect --yaml --json', '--yaml only prints'],
  ['storm --profile none', 'Unknown profile'],
])('loom %s exits with 2', async (line, words) => {
  expect(await loom(line)).toMatchObject(failure(2, words));
});

test.each([
  ['rule', /^ 1 {2}vote .*\n10 {2}commit-key /s],
  ['experiment', /^replicas +\w/m],
  ['assign raft-90 --page https://example.org/loom/', /^https:\/\/example.org\/loom\/#a=1\.\S+\n$/],
])('loom %s prints %s', async (line, printed) => {
  expect(await loom(line)).toMatchObject({ code: 0, out: expect.stringMatching(printed) });
});

test('run --commands only numbers the commands', async () => {
  const path = folderWith({ script: 'kill s2\nwait 5ms\nrestart s2' });
  const { out } = await loom('run --manual-time --commands', path('script'));
  expect(out).toMatch(/^ +1 +0\.000 +kill s2\n +2 +0\.005 +restart s2\n$/);
});

test('scene prints a lesson as YAML or JSON, or saves its run', async () => {
  const path = folderWith({ lesson: LESSON });
  expect((await loom('scene --yaml', path('lesson'))).out).toMatch(/^seed: 4$/m);
  expect(JSON.parse((await loom('scene --json', path('lesson'))).out)).toMatchObject({ seed: 4 });

  const { out } = await loom('scene --save', path('run'), path('lesson'));
  expect(jsonIn(path('run'))).toMatchObject({ seed: 4, hash: /^hash (\w+)/m.exec(out)?.[1] });
});

test.each(['scene', 'check'])(
  '%s exits with 1 for a failed expectation, and 2 for an invalid file',
  async (verb) => {
    const path = folderWith({
      untrue: { ...LESSON, script: [{ ...STEP, expect: 'now < 0' }] },
      invalid: { ...LESSON, sede: 1 },
    });
    expect((await loom(verb, path('untrue'))).code).toBe(1);
    expect(await loom(verb, path('invalid'))).toMatchObject(failure(2, 'sede'));
  },
);

test('check fails if a solution loses or a wrong attempt wins', async () => {
  const attempts = [
    ['put a 1', 'wait 3s'],
    ['put a 2', 'wait 3s'],
  ];
  const goals = [{ text: 'It is 1', when: "key('a').value == '1'" }];
  const challenge = {
    task: 'Write 1.',
    solved: 'Done.',
    goals,
    allow: ['put'],
    solution: attempts,
    wrong: attempts,
  };

  const { code, out } = await loom('check', folderWith({ own: { ...LESSON, challenge } })('own'));
  expect([code, out.match(/(?<=WRONG )[^:]+/g)]).toEqual([1, ['solution 2', 'wrong way 1']]);
});

test('check fails on an experiment’s always-null measure, and on a text that is never shown', async () => {
  const own = {
    ...EXPERIMENT,
    measure: { ...EXPERIMENT.measure, never: 'null', once: '$n == 1 ? 1 : null' },
    conclusion: { when: 'tens(2) > tens(1)', title: 'Rises', say: 'Up.' },
    note: { when: 'tens(2) < tens(1)', title: 'Falls', say: 'Down.' },
  };
  const checked = await loom('check', folderWith({ own })('own'));
  expect(checked).toMatchObject(failure(1, '2 things'));
  expect(checked.out).toMatch(/WRONG .*never is null.*\n +ok .*Rises.*\n +WRONG “Falls”/);
});

test('experiment takes its own link, and --run prints the recording of a row', async () => {
  const link = await loom('experiment --link', folderWith({ own: EXPERIMENT })('own'));
  const { out } = await loom('experiment --run 2,7,20', link.out.trim());
  expect(JSON.parse(out)).toMatchObject({ seed: 7, cluster: { stores: 2 } });
});

test('experiment exits with 1 if a run fails, and still writes the others', async () => {
  const path = folderWith({
    own: { ...EXPERIMENT, script: [{ until: '1ms', expect: '$n == 2' }] },
  });
  const ran = await loom('experiment', path('own'), '--csv', path('csv'), '--svg', path('svg'));

  expect(ran).toMatchObject(failure(1, '2 of 4 runs failed'));
  expect(ran.out).toMatch(/^2 +2 +0 +20 +20 to 20$/m);
  expect(readFileSync(path('csv'), 'utf8')).toBe('n,seed,tens\n2,1,20\n2,2,20\n');
  expect(readFileSync(path('svg'), 'utf8')).toContain('<svg');
});

test('rule exits with 1 for an unsafe rule, and saves the reproduction that --json prints', async () => {
  const file = folderWith()('run');
  const { code, out } = await loom('rule conflict false --json --save', file);
  const [json = '', last] = out.split('\n');

  expect([code, last]).toEqual([1, expect.stringMatching(/^unsafe: /)]);
  const { story } = JSON.parse(json) as { story: { hash: string } };
  expect(jsonIn(file)).toMatchObject({ hash: story.hash });
});

test('storm runs the given seeds and cluster, and saves a passing storm only with --save-all', async () => {
  const path = folderWith();
  const calm = 'storm --profile calm --seconds 0 --stores 1 --clients 2';
  expect((await loom(`${calm} --seeds 1 --save`, path(''))).code).toBe(0);
  const { out } = await loom(`${calm} --from 5 --seeds 2 --break M03 --save-all --save`, path(''));

  expect(out).toContain('2 storms, 0 broken');
  expect(namesIn(path(''))).toEqual(['storm-calm-1-5.json', 'storm-calm-1-6.json']);
  expect(jsonIn(path('storm-calm-1-6.json'))).toMatchObject({
    seed: 6,
    cluster: { stores: 1, clients: 2, broken: ['mut:M03'] },
  });
});

test('a playground takes its script’s header, unless flags override it', async () => {
  const start = vi.spyOn(Playground, 'start').mockResolvedValue(null);
  onTestFinished(() => start.mockRestore());
  const script = folderWith({ own: 'edition 3\nstores 5\nseed 8\nset disk.fsync 7' })('own');

  await loom('playground --port 0 --script', script);
  expect(start.mock.lastCall?.[0]).toMatchObject({
    edition: 3,
    seed: 8,
    hasPage: true,
    gcLifeTime: 120_000_000,
    cluster: { stores: 5, clients: 2, settings: { 'disk.fsync': 7, 'network.latency': 1 } },
  });

  const flags = '--stores 4 --pds 3 --seed 9 --set disk.fsync=6 --break M03 --gc-life-time 1s';
  await loom(`playground --port 0 --no-page ${flags} --script`, script);
  expect(start.mock.lastCall?.[0]).toMatchObject({
    seed: 9,
    hasPage: false,
    gcLifeTime: 1_000_000,
    cluster: { stores: 4, broken: ['mut:M03'], settings: { 'disk.fsync': 6, 'pd.members': 3 } },
  });
});
