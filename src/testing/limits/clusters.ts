// Tests the limits on clusters, commands and conditions, through scripts, the console and the library.

import type { Command } from '../../sim/command.ts';
import { clientOf, startInMemory, type StartOptions } from '../../package/library.ts';
import { recordingOfScript } from '../../scenes/script-recording.ts';
import { linesForRegions } from '../fixtures/many-regions.ts';
import { labOf, runAll } from '../harness/drivers/lab-of.ts';
import {
  clusterAfter,
  cutTo,
  keys,
  refusalOf,
  rejectionOf,
  runLines,
  times,
  type Trial,
  type Trials,
} from './trial.ts';

const consoleTrial =
  (lines: (size: number) => string | string[]): Trial =>
  async (size) =>
    runLines(await clusterAfter(), [lines(size)].flat());

const ALL_OK = 'wait until {ops().every(o => o.ok)}';

/** Creates a trial in which the request must be accepted by the console and must also succeed. */
const requestTrial = (line: (size: number) => string, ...before: string[]): Trial =>
  consoleTrial((size) => [...before, line(size), ALL_OK]);

const startupTrials = (
  word: string,
  options: (size: number) => StartOptions,
): Record<string, Trial> => ({
  script: async (size) => refusalOf(await recordingOfScript(`${word} ${size}\nwait 1s`)),
  library: (size) => rejectionOf(startInMemory(options(size))),
});

const client = async () => clientOf(await clusterAfter());

/** Kill every node, so that long spans of virtual time pass instantly. */
const ALL_DOWN = ['kill s1', 'kill pd', 'kill c1'];
const DAY_MS = 86_400_000;

const key = (bytes: number): string => 'k'.repeat(bytes);
const words = (count: number): string => keys(count).join(' ');
const zeros = (count: number): string => times(count, () => 0).join();

/**
 * Builds an expression that takes exactly `steps` steps to evaluate. Each AST node costs one, and `map` evaluates its
 * body once per item.
 */
function expressionWithSteps(steps: number): string {
  const each = Math.floor(steps / 100) - 3;
  const around = 104;
  return `[[${zeros(100)}].map(x => [${zeros(each - 1)}]), ${zeros(steps - around - 100 * each)}]`;
}

async function recordCharacters(size: number): Promise<string | null> {
  const lab = await labOf(1, { stores: 1 });
  const put = (length: number): Command => ({
    type: 'request',
    client: 'c1',
    request: { type: 'put', key: 'k', value: 'v'.repeat(length) },
  });
  let left = size - JSON.stringify(put(0)).length;
  while (left > 99_000) {
    const given = await lab.give(put(90_000));
    if (!given.ok) throw new Error(given.reason);
    left -= JSON.stringify(lab.conductor.commands.at(-1)).length;
  }
  return refusalOf(await lab.give(put(left)));
}

export const CLUSTERS: Trials = {
  'Stores at the start': startupTrials('stores', (stores) => ({ cluster: { stores } })),
  'Stores at a time, with those that joined': {
    join: consoleTrial((n) => times(n - 1, (i) => `join s${i + 2}`)),
  },
  'Highest store number': { join: consoleTrial((n) => `join s${n}`) },
  Clients: {
    ...startupTrials('clients', (clients) => ({ cluster: { clients } })),
    join: consoleTrial((n) => times(n - 1, (i) => `join c${i + 2}`)),
  },
  'Regions. At the limit, splits stop but writes continue': {
    split: consoleTrial((n) => [...linesForRegions(n - 1), 'split z']),
    'split-at-leader': consoleTrial((n) => linesForRegions(n)),
  },
  'Virtual time': {
    wait: consoleTrial((ms) => [
      ...ALL_DOWN,
      ...times(Math.floor((ms - 3000) / DAY_MS), () => `wait ${DAY_MS}ms`),
      `wait ${(ms - 3000) % DAY_MS}ms`,
    ]),
  },
  Seed: {
    ...startupTrials('seed', (seed) => ({ seed })),
    reseed: consoleTrial((n) => `reseed ${n}`),
  },
  'All recorded commands of a cluster, as JSON': { put: recordCharacters },
  'Histories of a cluster, including undone ones': {
    'back to': consoleTrial((n) => times(n - 1, () => 'back to 0s')),
  },
  'The name of a history. Longer ones are cut': {
    async console(n) {
      const lab = await labOf();
      await runAll(lab, ['back to 0s', `histories name 1 ${'Q'.repeat(n)}`]);
      return cutTo(/Q+/.exec(JSON.stringify(await lab.run('histories')))?.[0].length, n);
    },
  },
  'A key, as in TiKV. A raw batch put does not check it': {
    ...Object.fromEntries(
      [
        'put K 1',
        'get K',
        'delete K',
        'scan K',
        'cas K --absent 1',
        'batch-get K',
        'read K',
        'split K',
        'split-at-leader K',
        'split-at-leader K --space txn',
        'delete-range a K',
      ].map((line) => [line, requestTrial((n) => line.replace('K', key(n)))]),
    ),
    'in a transaction': consoleTrial((n) => [
      'begin',
      'wait 1s',
      `put ${key(n)} 1`,
      'wait 1s',
      'commit',
      ALL_OK,
    ]),
    'in Chinese': requestTrial((n) => `get ${'键'.repeat(1000)}${key(n - 3000)}`),
    library: async (n) => refusalOf(await (await client()).raw.put(key(n), '1')),
  },
  'Keys in one request': {
    read: requestTrial((n) => `read ${words(n)}`),
    'read at': requestTrial((n) => `read ${words(n)} at 1`, 'read a', 'wait 1s'),
    'read with an option': requestTrial((n) => `read ${words(n)} --path read-index`),
    lock: requestTrial((n) => `lock ${words(n)} --nowait`, 'begin pessimistic', 'wait 1s'),
    'split-at-leader': consoleTrial((n) => `split-at-leader ${words(n)}`),
    'batch-get': requestTrial((n) => `batch-get ${words(n)}`),
    'batch-delete': requestTrial((n) => `batch-delete ${words(n)}`),
    'batch-put': requestTrial((n) => `batch-put ${words(2 * n)}`),
    async library(n) {
      const begun = await (await client()).begin();
      return refusalOf(begun.ok ? await begun.value.batchGet(keys(n)) : begun);
    },
  },
  'Pairs in one scan of the console': {
    scan: requestTrial((n) => `scan a z limit ${n}`),
    'txn-scan': requestTrial((n) => `txn-scan a limit ${n}`, 'begin', 'wait 1s'),
  },
  'Pairs in one scan of the client library': {
    library: async (n) => refusalOf(await (await client()).raw.scan('a', 'z', n)),
  },
  'A console line': {
    console: consoleTrial((n) => 'put a '.padEnd(n, 'v')),
    script: async (n) => refusalOf(await recordingOfScript(`${'put a '.padEnd(n, 'v')}\r\n`)),
  },
  'One wait': {
    wait: consoleTrial((ms) => [...ALL_DOWN, `wait ${ms}ms`]),
    within: consoleTrial((ms) => `wait until {true} within ${ms}ms`),
    async library(within) {
      const answer = await (await clusterAfter()).until('true', { within });
      return answer.met ? null : answer.why;
    },
  },
  'A condition': {
    console: consoleTrial((n) => `wait until {'${key(n - 2)}'}`),
    library: async (n) => refusalOf((await clusterAfter()).evaluate(`'${key(n - 2)}'`)),
  },
  'A rule that you write': {
    console: consoleTrial((n) => `rule vote {${'term >'.padEnd(n - 1)}0}`),
  },
  'Steps to evaluate a condition once': {
    console: consoleTrial((n) => `wait until {${expressionWithSteps(n)}}`),
  },
};
