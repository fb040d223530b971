// Tests the playground's web server and the tabs that mirror it, with real sockets and the page's real session.

import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import type { FeedSocket } from '../../browser/worker/playground-follower.ts';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import { OutsideProgram } from '../../testing/harness/drivers/outside-program.ts';
import { servePage } from './page-server.ts';
import type { PlaygroundControl } from './playground-control.ts';

vi.stubGlobal('navigator', {});

/** Starts a playground whose time advances only when the test says so. */
async function start(needsSecret = false) {
  const state = { program: await OutsideProgram.start(), paused: false };
  const playground: PlaygroundControl = {
    get lab() {
      return state.program.lab;
    },
    give: (command) => state.program.lab.give(command),
    run: (line) => state.program.lab.run(line),
    setPaused: (paused) => void (state.paused = paused),
    status: () => ({ pd: '127.0.0.1:1', programs: 1, paused: state.paused, tsShift: '0' }),
  };
  const folder = mkdtempSync(join(tmpdir(), 'loom-page-'));
  writeFileSync(join(folder, 'index.html'), 'Loom');
  const server = await servePage({ host: '127.0.0.1', port: 0, playground, folder, needsSecret });
  onTestFinished(async () => {
    await server.close();
    rmSync(folder, { recursive: true });
  });
  const { origin, search } = new URL(server.address);
  const feed = `${origin.replace('http', 'ws')}/feed`;
  const openTab = async (query = search) => {
    const connect = (address: string) =>
      new WebSocket(address, { origin }) as unknown as FeedSocket;
    const page = await fakePage({ memory: 'A test.', feed: feed + query }, undefined, connect);
    onTestFinished(page.close);
    const pumpUntil = (check: () => unknown) =>
      vi.waitFor(() => page.call.pump('max', false).then(check), { timeout: 20_000, interval: 10 });
    const catchUp = () =>
      pumpUntil(async () => expect(await page.call.hash()).toBe(playground.lab.hash()));
    return {
      ...page,
      frames: pumpUntil,
      catchUp,
      following: () => page.session.state().playground,
    };
  };
  return { state, playground, server, origin, feed, openTab };
}

test('tabs follow, give commands, pause, and make a private copy', async () => {
  const { state, playground, openTab } = await start();
  const { lab } = playground;
  const tab = await openTab();
  for (let i = 0; i < 520; i++) await state.program.send('s2', { type: 'raw-get', key: `${i}` });
  await lab.pass(500_000);
  expect(await tab.session.run('kill s1')).toMatchObject({ ok: true, line: 'kill s1' });
  expect(lab.world.nodes['s1']?.status).toBe('down');
  expect(await tab.call.hash()).toBe(lab.hash());
  expect(await tab.session.give({ type: 'kill', node: 's9' })).toMatchObject({ ok: false });
  expect(await tab.session.run('undo')).toMatchObject({ ok: true });
  expect(lab.world.nodes['s1']?.status).toBe('up');

  tab.session.stop();
  expect(state.paused).toBe(false);
  expect(await tab.session.run('stop')).toMatchObject({
    text: expect.stringMatching(/may time out/),
  });
  expect([state.paused, tab.following()?.paused]).toEqual([true, true]);
  await tab.session.run('run');
  expect(state.paused).toBe(false);

  const waiting = tab.session.run("wait until {leader('r1')}");
  await lab.pass(5_000_000);
  expect(await waiting).toMatchObject({ ok: true });
  const late = await openTab();
  await late.catchUp();
  await tab.catchUp();

  const hash = lab.hash();
  await tab.session.histories.actAt({ at: 1_000_000, records: null }, { line: 'kill s2' });
  await vi.waitFor(() => expect(tab.following()?.link).toBe('private'));
  await tab.session.run('kill s3');
  expect(lab.hash()).toBe(hash);
  await tab.session.playground.rejoin();
  await tab.catchUp();
  expect(tab.following()?.link).toBe('following');
});

test('a lagging tab skips to the next segment, and is notified when the playground ends', async () => {
  const { state, server, openTab } = await start();
  const tab = await openTab();
  await tab.catchUp();
  state.program = await OutsideProgram.start({}, 2);
  await tab.catchUp();
  expect(tab.following()?.rolledOver).toMatchObject({ count: 1 });
  await state.program.run('put a 1', 'wait 1s');
  await server.close();
  await tab.frames(() => expect(tab.following()?.link).toBe('ended'));
  expect(await tab.call.hash()).toBe(state.program.lab.hash());
});

test('a tab whose replay differs stops following', async () => {
  const { playground, openTab } = await start();
  vi.spyOn(playground.lab.conductor, 'hash').mockReturnValue('0');
  const tab = await openTab();
  await tab.frames(() => expect(tab.following()?.link).toBe('differs'));
});

test('without the secret a tab only watches', async () => {
  const { state, openTab } = await start(true);
  const guest = await openTab('?playground=wrong');
  await guest.catchUp();
  for (const line of ['kill s1', 'stop'])
    expect(await guest.session.run(line)).toMatchObject({
      reason: expect.stringMatching(/only watch/),
    });
  expect([state.paused, state.program.lab.world.nodes['s1']?.status]).toEqual([false, 'up']);
  expect(await (await openTab()).session.run('kill s1')).toMatchObject({ ok: true });
});

test('other origins and host names are refused, and a malformed message ends only its connection', async () => {
  const { origin, feed, openTab } = await start();
  const foreign = `loom.example:${new URL(origin).port}`;
  for (const options of [
    {},
    { origin: 'https://loom.example' },
    { origin: 'null' },
    { origin: 'http://127.0.0.1:1' },
    { origin: `http://${foreign}`, headers: { host: foreign } },
  ])
    await expect(once(new WebSocket(feed, options), 'open')).rejects.toThrow('403');
  const answer = (headers: Record<string, string>) =>
    new Promise<IncomingMessage>((got) =>
      get(origin, { headers }, (response) => got(response.resume())),
    );
  expect((await answer({ host: foreign })).statusCode).toBe(403);
  expect((await answer({})).headers.location).toBe('/?playground');
  const tab = await openTab();
  for (const [message, code] of [
    ['{"type":"order"}', 1008],
    ['x'.repeat(2 ** 21), 1009],
  ] as const) {
    const socket = new WebSocket(feed, { origin }).on('error', () => undefined);
    await once(socket, 'open');
    socket.send(message);
    expect(await new Promise((closed) => socket.on('close', closed))).toBe(code);
  }
  await tab.catchUp();
});
