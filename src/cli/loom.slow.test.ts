// Tests the CLI's subcommands from end to end: their output, exported files, error messages and exit codes.

// @ci
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stopWrites } from '../lessons/challenges/stop-writes.ts';
import { writeHandIn } from '../grading/hand-in.ts';
import { writeLink } from '../lab/recording/moment-link.ts';
import { playScene } from '../scenes/play-scene.ts';
import { runLoom, SUBCOMMANDS } from './subcommands.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-lab-'));
const file = (name: string) => join(folder, name);
const { argv, exitCode } = process;
let out = '';
let err = '';

beforeEach(() => {
  out = '';
  err = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => Boolean((out += String(text))));
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((err += String(text))));
});

afterEach(() => {
  vi.restoreAllMocks();
  process.argv = argv;
  process.exitCode = exitCode;
});

afterAll(() => rmSync(folder, { recursive: true }));

async function runCli(...args: string[]): Promise<number> {
  process.argv = ['node', 'lab.mjs', ...args];
  await runLoom(SUBCOMMANDS);
  return Number(process.exitCode);
}

const SCRIPT = `# A write outlives its leader.
stores 3
seed 7   # any will do
set network.latency 20

wait until {leader('r1')} within 5s
put ann 43
wait until {op(1).ended}
kill {leader('r1')}
get ann
wait until {op(2).ended} within 20s
`;

test('--without leaves a command out of a script, and saves and traces the changed run', async () => {
  writeFileSync(file('w.loom'), SCRIPT);
  const files = ['--save', file('w.json'), '--trace', file('w.jsonl')];
  expect(await runCli('run', file('w.loom'), '--without', '1', ...files)).toBe(0);
  expect(out).toMatch(/^What if .*\nWithout command 1 at .* \(put ann 43\)\nFirst difference at /);
  expect(out).toContain('ann would not exist.');
  expect(out).toContain('operation 1: c1 read ann: not found.');
  expect(readFileSync(file('w.jsonl'), 'utf8').match(/"command\/given"/g)).toHaveLength(2);
  const saved = JSON.parse(readFileSync(file('w.json'), 'utf8')) as { hash: string };
  expect(out.match(/^hash .*/gm)).toEqual([`hash ${saved.hash}`]);
  expect(await runCli('run', file('w.json'), '--without', '3')).toBe(2);
  expect(err).toMatch(/This run has 2 commands.*\n +1 .* kill s\d\n +2 .* get ann/);
});

test('--edition overrides a script’s header and a recording’s own edition', async () => {
  const script = 'seed 5\nwait 3s\nbegin\nget ann --path replica --store s2\nwait 1s\n';
  writeFileSync(file('n.loom'), `edition 2\n${script}`);
  const saved = file('n.json');
  expect(await runCli('run', file('n.loom'), '--quiet', '--edition', '1', '--save', saved)).toBe(0);
  expect(await runCli('run', saved, '--quiet', '--edition', '2')).toBe(0);
  expect(out.match(/^hash .*/gm)).toEqual(['hash 5f9a395acd39ffbc', 'hash 49126ea9e9cb5cab']);
  expect(await runCli('run', saved, '--edition', '0')).toBe(2);
  expect(err).toContain('--edition: `0` is not an edition.');
});

test('a failed script names its line, and an empty script gets a warning', async () => {
  // Simulate a slow machine, so that a progress report is due during startup, before any script line is running.
  const later = performance.now() + 60_000;
  vi.spyOn(performance, 'now').mockReturnValue(later);
  writeFileSync(file('stops.loom'), 'history --x\n');
  expect(await runCli('run', file('stops.loom'))).toBe(1);
  expect(err).toMatch(/^Line 1, at .*Unexpected `--x`/);
  writeFileSync(file('empty.loom'), '# Later.\nstores 1\n');
  expect(await runCli('run', file('empty.loom'))).toBe(0);
  expect(err).toContain('This script has no commands');
});

test('a script’s lines wait, unless a flag or an early edition says otherwise', async () => {
  const script = file('first.loom');
  writeFileSync(script, 'put a 1\nkill leader\nget a\n');
  expect(await runCli('run', script, '--save', file('first.json'))).toBe(0);
  expect(out).toContain('operation 2: c1 read a = 1.');
  expect(await runCli('run', script, '--manual-time')).toBe(1);
  expect(await runCli('run', script, '--edition', '6')).toBe(1);
  expect(await runCli('run', script, '--edition', '6', '--in-order', '--api', 'raw')).toBe(0);
  expect(await runCli('run', script, '--edition', '6', '--api', 'txn')).toBe(2);
  expect(await runCli('run', file('first.json'), '--in-order')).toBe(2);
});

test('a script that ends without an answer fails at that line', async () => {
  writeFileSync(file('blocked.loom'), 'clients 2\nbegin pessimistic\nlock a\nc2: put a 1\n');
  expect(await runCli('run', file('blocked.loom'), '--quiet')).toBe(1);
  expect(err).toMatch(/^Line 4: The script ended before this line got its answer/m);
});

test('a run shows every restart of `restart all`, a blocked line, and a scan of all keys', async () => {
  const lines =
    'put a 1; kill s1; kill s2; restart all; begin pessimistic; lock a; c2: put a 2; commit; scan';
  writeFileSync(file('all.loom'), lines.replaceAll('; ', '\n'));
  expect(await runCli('run', file('all.loom'))).toBe(0);
  expect(out).toMatch(/You started S1[^]*You started S2/);
  expect(out).toContain('c2 waits for A’s lock on a.');
  expect(out).toMatch(/c1 scanned: a = 2 {2}\(scan/);
});

test('the history has plain operations on transactional keys, and says which it skipped', async () => {
  writeFileSync(file('h.loom'), 'put a 1\nput b 1\nbegin\nput b 2\ncommit\nget a\nget b\n');
  expect(await runCli('run', file('h.loom'), '--quiet', '--history', file('h.json'))).toBe(0);
  expect(out).toMatch(/history 2 operations: linearizable\n {2}.* skipped 2 operations.*\(b\)/);
  expect(JSON.parse(readFileSync(file('h.json'), 'utf8')).entries).toMatchObject([
    { operation: 'put', key: 'a', space: 'txn' },
    { operation: 'get', key: 'a', value: '1', space: 'txn' },
  ]);
});

test('a run is exported for Mermaid, Perfetto and Playwright, and as a lesson', async () => {
  writeFileSync(
    file('e.loom'),
    'manual-time\nseed 7\nwait 3s\nput a 1\nwait 100ms\nkill s3\nwait 2s\n',
  );
  const files = [
    '--mermaid',
    file('e.mmd'),
    '--perfetto',
    file('e.json'),
    '--demo',
    file('e.spec.ts'),
    '--lesson',
    file('e.yaml'),
  ];
  expect(await runCli('run', file('e.loom'), '--quiet', ...files, '--range', '3..5')).toBe(0);
  expect(readFileSync(file('e.mmd'), 'utf8')).toMatch(
    /^sequenceDiagram\n.*3\.000 s to 5\.000 s.*pd1-->>c1: Region answer\n {2}c1->>s3: put a/s,
  );
  const demo = readFileSync(file('e.spec.ts'), 'utf8');
  expect(demo).toContain("await demo.run('kill s3');\n  await demo.wait('2s');");
  expect(demo).toContain(`toBe('${/hash +(\w{16})/.exec(out)![1]}')`);
  const { traceEvents } = JSON.parse(readFileSync(file('e.json'), 'utf8'));
  expect(out).toContain(
    `records ${traceEvents.filter(({ ph }: { ph: string }) => ph === 'X').length}\n`,
  );
  expect(await runCli('run', file('e.loom'), ...files, '--range', '5..3')).toBe(2);
  expect(readFileSync(file('e.yaml'), 'utf8')).toContain('title: What happens when S3 fails?');
  expect(await runCli('check', file('e.yaml'))).toBe(0);
});

test('shrink preserves a condition or a violation, and reports when there is neither', async () => {
  const script = file('long.loom');
  const short = file('short.json');
  const kept = ['--expect', "key('ann').value == '43'"];
  writeFileSync(script, SCRIPT);
  expect(await runCli('shrink', script, ...kept, '--save', short)).toBe(0);
  expect(out).toMatch(/^3 stores, 1 client, seed 7\n +[\d.]+ {2}put ann 43\n.* is true\n/);
  const { hash } = JSON.parse(readFileSync(short, 'utf8')) as { hash: string };
  const again = (...args: string[]) => {
    out = '';
    err = '';
    return runCli(...args);
  };
  expect(await again('run', short, ...kept)).toBe(0);
  expect(out).toContain(`hash ${hash}`);
  expect(await again('shrink', short)).toBe(1);
  expect(err).toContain('No safety check fails in this run');
  const [, example] = /--expect "(.+)"/.exec(err)!;
  expect(await again('run', short, '--expect', example!)).not.toBe(2);
  expect(out + err).not.toContain('There is no');
  expect(await again('shrink', short, '--expect', "key('ann').value == '44'")).toBe(1);
  expect(err).toContain('is false at the end of this run');
  expect(await again('shrink', short, '--expect', 'nonsense(')).toBe(2);
  expect(await again('shrink', short, ...kept, '--save', file('no/such.json'))).toBe(2);

  const storm = '--seeds 1 --seconds 3 --profile elections --break M10 --save'.split(' ');
  expect(await again('storm', ...storm, folder)).toBe(1);
  expect(out).toMatch(/shrunk to \d commands?, in .*storm-elections-5-1\.shrunk\.json/);
  expect(await again('shrink', file('storm-elections-5-1.json'), '--save', short)).toBe(0);
  expect(await again('run', short)).toBe(1);
  expect(out).toContain('inv:R8 quorum-durability was broken');
});

test('a script runs, and its saved recording and trace match the run', async () => {
  writeFileSync(file('a.loom'), `manual-time\n${SCRIPT}`);
  expect(
    await runCli('run', file('a.loom'), '--trace', file('a.jsonl'), '--save', file('a.json')),
  ).toBe(0);
  expect(out).toContain('operation 2: c1 read ann = 43.');
  // The first few effects of each command are listed under the line that advanced time.
  expect(out).toMatch(
    /wait until \{op\(1\)\.ended\}\n +1\.898 {2}S1 rejected c1's request: .*\(put ann 43\)\n/,
  );
  expect(out.match(/\(put ann 43\)$/gm)).toHaveLength(4);
  expect(out).toMatch(/ kill s3\n +2\.013 {2}You killed S3, the leader of term 6 {2}\(kill s3\)\n/);
  // A lost message's line already names its command, so the command is not repeated.
  expect(out).toMatch(/was lost: S3 is down {2}\(get ann\)\n/);
  const hash = /hash ([0-9a-f]{16})/.exec(out)?.[1];
  const records = Number(/records ([\d,]+)/.exec(out)?.[1]?.replace(',', ''));
  const trace = readFileSync(file('a.jsonl'), 'utf8').trim().split('\n');
  expect(trace).toHaveLength(records);
  expect(JSON.parse(trace[0] ?? '')).toMatchObject({
    n: 0,
    event: { type: 'world/started', seed: 7 },
  });

  out = '';
  expect(await runCli('run', file('a.json'), '--quiet')).toBe(0);
  expect(/hash ([0-9a-f]{16})/.exec(out)?.[1]).toBe(hash);
});

test('the judges detect a rule that is disabled from the start', async () => {
  writeFileSync(file('c.loom'), "wait until {leader('r1')} within 5s\nput ann 43\nwait 1s\n");
  expect(await runCli('run', file('c.loom'))).toBe(0);
  expect(out).toMatch(/rules (\d+) of \1 hold\nhistory 1 operation: linearizable/);
  out = '';
  const rules = 'raft/commit-quorum, M01';
  expect(await runCli('run', file('c.loom'), '--break', rules, '--save', file('c.json'))).toBe(1);
  expect(out).toMatch(/inv:R8 quorum-durability was broken at \d+\.\d+, record \d+: /);
  const { cluster } = JSON.parse(readFileSync(file('c.json'), 'utf8'));
  expect(cluster.broken).toEqual(['raft/commit-quorum', 'mut:M01']);
});

test('the operation history lists each client’s requests and results', async () => {
  writeFileSync(file('d.loom'), SCRIPT);
  expect(await runCli('run', file('d.loom'), '--quiet', '--history', file('d.history'))).toBe(0);
  const { format, entries } = JSON.parse(readFileSync(file('d.history'), 'utf8'));
  expect(format).toBe('loom-history/1');
  expect(entries).toMatchObject([
    { op: 1, client: 'c1', operation: 'put', key: 'ann', value: '43', status: 'ok' },
    { op: 2, client: 'c1', operation: 'get', key: 'ann', value: '43', status: 'ok' },
  ]);
  for (const { call, return: end } of entries) expect(end).toBeGreaterThan(call);
});

test('a different seed or setting changes the run’s hash', async () => {
  writeFileSync(file('b.loom'), 'wait 3s\n');
  const hashes: (string | undefined)[] = [];
  for (const more of [[], ['--seed', '2'], ['--set', 'network.latency=20'], []]) {
    out = '';
    expect(await runCli('run', file('b.loom'), ...more)).toBe(0);
    hashes.push(/hash ([0-9a-f]{16})/.exec(out)?.[1]);
  }
  expect(new Set(hashes).size).toBe(3);
  expect(hashes[3]).toBe(hashes[0]);
});

test.each([
  [
    'put ann\n',
    1,
    'Line 1, at 1.440: Missing value: put KEY VALUE [--raw|--txn]\nput ann\n       ^',
  ],
  ['wait 1s\nkil s1\n', 1, 'Line 2, at 2.440: `kil` is not a command. Did you mean `kill`?'],
  ['kill s1\nkill s1\n', 1, 'Line 2, at 2.820: S1 is already down'],
  ["wait until {store('s1').status == 'down'} within 2s\n", 1, 'Line 1, at 3.440: '],
  ['stores 9\n', 2, 'A cluster starts with 1 to 7 stores, not 9.'],
  ['stores\n', 2, 'Line 1: stores needs a whole number'],
  ['set no.such 4\n', 2, 'There is no setting no.such.'],
  ['{"format":"loom-recording/9"}', 2, 'Open it with a newer version.'],
  ['{"format":', 2, 'This is not a recording'],
])('the script %j exits with %d', async (text, code, message) => {
  writeFileSync(file('bad'), text);
  expect(await runCli('run', file('bad'))).toBe(code);
  expect(err).toContain(message);
});

test.each([
  [['run'], 2, 'file is missing'],
  [['run', '/no/such/file'], 2, 'Cannot read /no/such/file'],
  [['run', 'a', 'b'], 2, 'Unknown option b.'],
  [['run', 'a', '--seed', 'x'], 2, '--seed must be a whole number below 2^32, not x.'],
  [['run', 'a', '--set', 'x'], 2, 'Write name=value'],
  [['run', 'a', '--break', 'M03,M99'], 2, 'There is no rule `M99`'],
  [['storm', '--break', 'M03,M99'], 2, 'There is no rule `M99`'],
  [['run', 'a', '--history'], 2, /--history <value>' argument missing/],
  [['frobnicate'], 2, '`frobnicate`'],
])('%j exits with %d', async (args, code, message) => {
  expect(await runCli(...args)).toBe(code);
  expect(err).toMatch(message);
});

test.each([
  [['--help'], /serve +Serves the page[^]*storm +Runs/],
  [['--version'], /^\d+\.\d+\.\d+\n$/],
  [['scene', '--help'], /loom scene NAME\|FILE/],
  [['help', 'site'], /loom site FOLDER/],
  [['storm', '--seeds', '0'], /0 storms, 0 broken/],
])('%j prints %s', async (args, words) => {
  expect(await runCli(...args)).toBe(0);
  expect(out).toMatch(words);
});

test('help explains console commands', async () => {
  expect(await runCli('help', 'partition')).toBe(0);
  expect(out).toContain('Try: partition s1|s2,s3');
});

test('a run with only transactions gets no verdict on linearizability', async () => {
  const lines = ["wait until {leader('r1')}", 'begin', 'put ann 1', 'commit', 'wait 1s'];
  writeFileSync(file('t.loom'), lines.join('\n'));
  expect(await runCli('run', file('t.loom'))).toBe(0);
  expect(out).toContain('c1 committed its transaction');
  expect(out).toContain('nothing to check');
});

test('the CLI exits quietly when its output pipe closes early', async () => {
  writeFileSync(file('p.loom'), SCRIPT);
  const entry = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', 'run', file('p.loom')];
  const root = new URL('../..', import.meta.url);
  const child = spawn(process.execPath, entry, { cwd: root });
  let stdout = '';
  let stderr = '';
  child.stderr.on('data', (data) => (stderr += String(data)));
  child.stdout.once('data', (data) => {
    stdout = String(data);
    child.stdout.destroy();
  });
  await once(child, 'close');
  // Ignore the progress lines that a slow run prints to stderr.
  const complaints = stderr.replaceAll(/^Running line .*\n/gm, '');
  expect([stdout, complaints]).toEqual([expect.stringContaining('wait until'), '']);
});

test('a share link runs, and an expectation decides the exit code', async () => {
  writeFileSync(file('e.loom'), SCRIPT);
  expect(await runCli('run', file('e.loom'), '--quiet', '--save', file('e.json'))).toBe(0);
  const hash = /hash ([0-9a-f]{16})/.exec(out)?.[1] ?? '';
  const recording = JSON.parse(readFileSync(file('e.json'), 'utf8'));
  const made = writeLink({ recording, hash, build: __BUILD_ID__ });
  const link = `http://localhost/${made.ok ? made.fragment : ''}`;
  const runs = async (...args: string[]) => {
    out = '';
    err = '';
    return runCli('run', link, '--quiet', ...args);
  };
  expect(await runs('--expect', "key('ann').value == '43'")).toBe(0);
  expect(out).toContain(`hash ${hash}\nexpected key('ann').value == '43': true`);
  expect(await runs('--expect', "key('ann').value == '44'")).toBe(1);
  expect(out).toContain("key('ann').value is '43'");
  expect(await runs('--expect', 'leeder()')).toBe(2);
  expect(await runCli('run', link.slice(0, -3))).toBe(2);
  expect(err).toContain('The end of this link is missing.');

  // A script's `share` prints a link that runs, and does not get in the way of a later line's error.
  const back = 'in-order\nkill s3\nput ann 1\nrestart s3\nshare\n';
  writeFileSync(file('share.loom'), back);
  expect(await runCli('run', file('share.loom'))).toBe(0);
  expect(out).toMatch(/\d {2}S3 caught up from the log\. S3 lacked the entries from \d+ on\./);
  const printed = /share\n +(#m=\S+)\n/.exec(out)?.[1] ?? '';
  expect(await runCli('run', printed, '--quiet', '--expect', "key('ann').value == '1'")).toBe(0);
  writeFileSync(file('share.loom'), `${back}why snapshot s3\n`);
  expect(await runCli('run', file('share.loom'))).toBe(1);
  expect(err).toMatch(/Ask about one thing.* why STORE .* event N/);

  // A recording includes its hash, so an edit is detected even if every command still replays.
  writeFileSync(
    file('e.json'),
    JSON.stringify({ ...recording, edition: 1 }).replace('"43"', '"44"'),
  );
  expect(await runCli('run', file('e.json'), '--quiet')).toBe(0);
  expect(out).toMatch(/began with edition 1 .* client\/certain-outcome/);
  expect(out).toContain('This history may differ from the recorded one. Its hash does not match');
});

/** Writes a sparse file that exceeds the maximum string length, so reading it would throw. */
function writeOversized(name: string): void {
  writeFileSync(file(name), '');
  truncateSync(file(name), 600 * 2 ** 20);
}

test('an oversized file is refused', async () => {
  writeOversized('film.json');
  expect(await runCli('run', file('film.json'))).toBe(2);
  expect(err).toContain('larger than 256 MiB');
});

test('a folder of hand-ins becomes a table', async () => {
  const { lab: played } = await playScene(sceneOf(stopWrites));
  for (const line of stopWrites.challenge?.solution[0] ?? []) await played.run(line);
  const recording = played.conductor.recording();
  const moment = { recording, hash: played.hash(), build: __BUILD_ID__ };
  const handedIn = { challenge: 'stop-writes', by: 'Ben Kim', hints: 2, moment };
  mkdirSync(file('class/Mia Park_123_onlinetext'), { recursive: true });
  writeFileSync(file('class/Mia Park_123_onlinetext/text.html'), JSON.stringify(recording));
  writeFileSync(file('class/ben.json'), writeHandIn(handedIn));
  writeFileSync(file('class/carl.txt'), 'I forgot the link.');
  writeOversized('class/dora.json');
  expect(await runCli('grade', 'stop-writes', file('class'))).toBe(0);
  const rows = out.split('\r\n');
  expect(rows[1]).toMatch(/^Mia Park,Solved,\d of \d,,\d,,Ben Kim,/);
  expect(rows[2]).toMatch(/^Ben Kim,Solved,\d of \d,,\d,2,Mia Park,/);
  expect(rows[3]).toMatch(/^carl,Cannot be read,/);
  expect(rows[4]).toMatch(/^dora,Cannot be read,.*larger than 256 MiB/);
  expect(err).toContain('4 hand-ins: 2 solved');
});

test.each([
  [['grade', 'stop-writes'], 'Write: grade CHALLENGE FOLDER [--out FILE].'],
  [['grade', 'elect', '.'], 'elect is a lesson without a challenge'],
  [['grade', 'stop-writes', '/no/such/folder'], 'Cannot read /no/such/folder'],
  [['run', 'http://localhost/?a=1'], 'Put the whole link in quotes.'],
])('%j says what is wrong', async (args, message) => {
  expect(await runCli(...args)).toBe(2);
  expect(err).toContain(message);
});

test('scene prints each operation’s number and result, so that authors can spot a wrong number', async () => {
  const scene = `format: loom/1
id: mine
title: Mine
seed: 1
cluster: { stores: 3, clients: 2 }
script:
  - id: one
    do: [begin, put bob 1, commit]
    until: op(3).ended
    say: Committed.
  - id: two
    do: ["c2: get bob"]
    until: op(4).ended
    say: Read.
`;
  writeFileSync(file('mine.yaml'), scene);
  expect(await runCli('scene', file('mine.yaml'))).toBe(0);
  expect(out).toMatch(/operation 1: c1 began .*\n/);
  expect(out).toMatch(/operation 4: c2 read bob: not found/);
});

test('odds writes its table, its chart and a run with the opposite outcome', async () => {
  writeFileSync(file('odds.loom'), 'manual-time\nseed 7\nwait 2500ms\n');
  const oddsArgs = ['odds', file('odds.loom'), '--outcome', "leader('r1') == 's3'"];
  const files = ['csv', 'svg', 'save'].flatMap((kind) => [`--${kind}`, file(`odds.${kind}`)]);
  expect(await runCli(...oddsArgs, '--runs', '10', ...files)).toBe(0);
  expect(readFileSync(file('odds.csv'), 'utf8')).toMatch(/^at,runs,odds\n0,10,0.*\n2.5,10,1\n$/s);
  expect(readFileSync(file('odds.svg'), 'utf8')).toContain('<title>Odds of leader');
  expect(await runCli('run', file('odds.save'), '--expect', "leader('r1') != 's3'")).toBe(0);
  expect(await runCli(...oddsArgs, '--runs', '10001')).toBe(2);
  expect(err).toContain('1 to 10,000 times');
});

test('a mistake in a run is named: a misspelled field, a YAML file, a latency below the jitter', async () => {
  const script = file('mistakes.loom');
  writeFileSync(script, 'wait 1ms');
  expect(await runCli('run', script, '--expect', "key('ann').vlaue != '70'")).toBe(0);
  expect.soft(err).toContain('Did you mean `value`?');
  expect(await runCli('run', script, '--set', 'network.latency=5')).toBe(2);
  expect.soft(err).toMatch(/network\.jitter, which is \d+ ms/);
  writeFileSync(script, '# Mine\nformat: loom-experiment/1\nid: mine');
  expect.soft(await runCli('run', script)).toBe(2);
  expect(err).toContain('`loom experiment`');
});

test('a mistake in an experiment is named, and so are the measures that its table lacks', async () => {
  const experiment = {
    format: 'loom-experiment/1',
    id: 'unused',
    title: 'Unused',
    question: 'Does it matter?',
    cluster: { stores: 1 },
    vary: { $wait: [1, 2], $waited: [1, 2] },
    seeds: 1,
    script: [{ until: '{{$waited}}ms' }],
    measure: { time: 'now', sent: "count('network/sent')" },
  };
  writeFileSync(file('unused.yaml'), JSON.stringify(experiment));
  expect(await runCli('experiment', file('unused.yaml'), '--jobs', '1')).toBe(0);
  expect.soft(err.match(/No run uses \$\w+/g)).toEqual(['No run uses $wait']);
  expect(out).toContain('--csv FILE also writes: sent');
});
