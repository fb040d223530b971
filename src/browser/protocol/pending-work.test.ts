// Tests the tracking of pending work, which end-to-end tests use to wait until the page is idle.
import { expect, onTestFinished, test } from 'vitest';
import { importPart } from './downloads.ts';
import { asWork, pendingWork } from './pending-work.ts';
import { connect, nextTask, serve } from './rpc.ts';

test('failed work is no longer pending', async () => {
  const work = asWork('doomed', Promise.reject(new Error('No.')));
  expect(pendingWork()).toContain('doomed');
  await expect(work).rejects.toThrow('No.');
  expect(pendingWork()).not.toContain('doomed');
});

test('an import is pending work', async () => {
  const load = () => importPart(async () => pendingWork().includes('import'));
  expect(await load()).toBe(true);
});

test.each(['fail', 'abandon'] as const)(
  'a call is pending until its response arrives or %s is called',
  async (end) => {
    const { port1, port2 } = new MessageChannel();
    onTestFinished(() => port1.close());
    const calls = { quick: () => 1, endless: () => new Promise<void>(() => {}) };
    const pending = () => pendingWork().filter((name) => name in calls);
    serve<typeof calls>(port1, calls);
    const caller = connect<typeof calls>(port2);
    caller.call.endless().catch(() => {});
    const answer = caller.call.quick();
    expect(pending()).toEqual(['endless', 'quick']);
    await answer;
    expect(pending()).toEqual(['endless']);
    caller[end](new Error('The thread has ended.'));
    caller.call.endless().catch(() => {});
    await nextTask();
    expect(pending()).toEqual([]);
  },
);
