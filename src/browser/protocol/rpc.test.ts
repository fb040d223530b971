// Tests remote procedure calls over a message port: responses, errors, and a server that dies or is replaced.
import { afterEach, expect, test } from 'vitest';
import { connect, serve } from './rpc.ts';
import { DamagedData } from './open-database.ts';

interface Calls {
  add(a: number, b: number): number;
  later(text: string): string;
  fail(kind: 'damage' | 'other'): void;
  never(): void;
  uncloneable(): unknown;
}

const ports: MessagePort[] = [];
afterEach(() => {
  for (const port of ports.splice(0)) port.close();
});

function setUp() {
  const { port1, port2 } = new MessageChannel();
  ports.push(port1, port2);
  serve<Calls>(port1, {
    add: (a, b) => a + b,
    later: async (text) => `${text} later`,
    fail(kind) {
      throw kind === 'damage'
        ? new DamagedData('loom/x', 'It is torn.', true)
        : new DOMException('no room', 'QuotaExceededError');
    },
    never: () => new Promise<void>(() => undefined),
    uncloneable: () => Symbol('local'),
  });
  return connect<Calls>(port2);
}

test('each call gets its own response, in any order', async () => {
  const { call } = setUp();
  expect(await Promise.all([call.later('a'), call.add(1, 2), call.later('b')])).toEqual([
    'a later',
    3,
    'b later',
  ]);
});

test('an error is rethrown at the caller with its name and fields', async () => {
  const { call } = setUp();
  await expect(call.fail('other')).rejects.toMatchObject({
    name: 'QuotaExceededError',
    message: 'no room',
  });
  const damage = await call.fail('damage').catch((error: unknown) => error);
  expect(damage).toBeInstanceOf(DamagedData);
  expect(damage).toMatchObject({ where: 'loom/x', what: 'It is torn.', later: true });
  await expect(call.uncloneable()).rejects.toMatchObject({ name: 'DataCloneError' });
});

test('when the server is gone, pending and later calls fail', async () => {
  const caller = setUp();
  const waiting = caller.call.never();
  caller.fail(new Error('gone'));
  await expect(waiting).rejects.toThrow('gone');
  await expect(caller.call.add(1, 1)).rejects.toThrow('gone');
});

test('when the server is replaced, pending calls get their responses, and later calls wait for the new server', async () => {
  const caller = setUp();
  const unknown = caller.call.never();
  const failing = caller.call.later('a');
  caller.disconnect({ never: undefined }, new Error('gone'));
  await expect(unknown).resolves.toBeUndefined();
  await expect(failing).rejects.toThrow('gone');
  const waiting = caller.call.add(1, 2);
  const { port1, port2 } = new MessageChannel();
  ports.push(port1, port2);
  serve<Pick<Calls, 'add'>>(port1, { add: (a, b) => 10 * a + b });
  caller.connect(port2);
  expect(await waiting).toBe(12);
  expect(await caller.call.add(3, 4)).toBe(34);
});

test('calls queue behind a call that is being prepared, and only that call fails if its preparation fails', async () => {
  const { port1, port2 } = new MessageChannel();
  ports.push(port1, port2);
  const ran: string[] = [];
  const table = {
    slow: (): number => ran.push('slow'),
    broken: (): number => ran.push('broken'),
    quick: (): number => ran.push('quick'),
  };
  let finishLoading = (): void => undefined;
  serve<typeof table>(port1, table, undefined, (name) => {
    if (name === 'slow') return new Promise((resolve) => (finishLoading = resolve));
    if (name === 'broken') return Promise.reject(new Error('not loaded'));
    finishLoading();
    return null;
  });
  const { call } = connect<typeof table>(port2);
  const answers = await Promise.allSettled([call.slow(), call.broken(), call.quick()]);
  expect(answers.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect(ran).toEqual(['slow', 'quick']);
});
