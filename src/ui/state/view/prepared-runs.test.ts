// Tests the order in which runs are prepared, and when they are stopped or repeated.

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { preparedRuns } from './prepared-runs.ts';

function setUp() {
  const log: string[] = [];
  let end: (error?: Error) => void = () => undefined;
  const { prepare } = preparedRuns((name: string, { signal, needed }) => {
    log.push(`start ${name}`);
    let isOver = false;
    signal.addEventListener('abort', () => isOver || log.push(`stop ${name}`));
    void needed.then(() => log.push(`need ${name}`));
    return new Promise<void>((resolve, reject) => {
      end = (error) => (error ? reject(error) : resolve());
    }).finally(() => (isOver = true));
  });
  const finish = async (error?: Error): Promise<void> => {
    end(error);
    await setImmediate();
  };
  return { log, prepare, finish };
}

test('runs are prepared one at a time, and a finished one is not repeated', async () => {
  const { log, prepare, finish } = setUp();
  prepare(null, ['a', 'b']);
  expect(log).toEqual(['start a']);
  await finish();
  prepare('a', ['b']);
  prepare('b');
  await finish();
  expect(log).toEqual(['start a', 'start b', 'need b']);
});

test('a needed run stops one that is merely ahead, and a failed one is retried when asked for again', async () => {
  const { log, prepare, finish } = setUp();
  prepare(null, ['a']);
  prepare('b');
  await finish(new Error('lost'));
  prepare(null, ['b']);
  expect(log).toEqual(['start a', 'stop a', 'start b', 'need b', 'start b']);
});
