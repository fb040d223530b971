// Drives the system's Firefox and WebKitGTK, which Playwright cannot, using Marionette for Firefox and WebDriver for
// WebKit.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect } from 'playwright/test';

export interface Driver {
  goto(url: string): Promise<unknown>;
  /** Evaluates an expression in the page, and awaits it if it is a promise. */
  evaluate(expression: string): Promise<unknown>;
}

/** `home` is an empty folder. Each new process group is added to `groups`, so that the caller can kill it. */
export type Launch = (home: string, groups: number[]) => Promise<Driver>;

const COMMAND_MS = 60_000;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Starts a program in a process group of its own, and waits until it listens on `port`. */
async function start(
  [command = '', ...args]: string[],
  home: string,
  port: number,
  groups: number[],
): Promise<Socket> {
  const env = {
    PATH: process.env['PATH'],
    HOME: home,
    TMPDIR: home,
    LANG: 'C.UTF-8',
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  };
  const child = spawn(command, args, { env, detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  if (child.pid !== undefined) groups.push(child.pid);
  let socket!: Socket;
  await expect(async () => {
    socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
  }).toPass({ timeout: COMMAND_MS, intervals: [250] });
  // Ignore socket errors. A broken connection shows up as a command that gets no response.
  return socket.on('error', () => undefined);
}

export const firefox: Launch = async (home, groups) => {
  const port = await freePort();
  const profile = join(home, 'profile');
  mkdirSync(profile);
  // Disable DNS, so that Firefox cannot reach update or telemetry servers.
  const preferences = {
    'marionette.port': port,
    'network.dns.disabled': true,
    'network.proxy.type': 0,
  };
  const lines = Object.entries(preferences).map(
    ([name, value]) => `user_pref("${name}", ${value});`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join('\n'));
  const command = [
    'firefox-esr',
    '--headless',
    '--marionette',
    '--no-remote',
    '--profile',
    profile,
  ];
  const send = marionette(await start(command, home, port, groups));
  await send('WebDriver:NewSession', {});
  return {
    goto: (url) => send('WebDriver:Navigate', { url }),
    evaluate: (expression) =>
      send('WebDriver:ExecuteScript', { script: `return ${expression}`, args: [] }),
  };
};

/** Marionette's messages are `length:json`. A command is `[0, id, name, parameters]`, its answer `[1, id, error, result]`. */
function marionette(socket: Socket): (name: string, parameters: object) => Promise<unknown> {
  let received = Buffer.alloc(0);
  let commands = 0;
  socket.on('data', (data: Buffer) => {
    received = Buffer.concat([received, data]);
    for (let colon = received.indexOf(':'); colon > 0; colon = received.indexOf(':')) {
      const end = colon + 1 + Number(received.toString('utf8', 0, colon));
      if (received.length < end) return;
      const message: unknown = JSON.parse(received.toString('utf8', colon + 1, end));
      received = received.subarray(end);
      if (Array.isArray(message)) socket.emit(`answer ${message[1]}`, message[2], message[3]);
    }
  });
  return async (name, parameters) => {
    const id = (commands += 1);
    const text = JSON.stringify([0, id, name, parameters]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const signal = AbortSignal.timeout(COMMAND_MS);
    const [error, result] = await once(socket, `answer ${id}`, { signal });
    if (error !== null) throw new Error(`${name}: ${JSON.stringify(error)}`);
    return result?.value;
  };
}

export const webkit: Launch = async (home, groups) => {
  const port = await freePort();
  const driver = ['WebKitWebDriver', `--port=${port}`, '--host=127.0.0.1'];
  (
    await start(['xvfb-run', '-a', 'dbus-run-session', '--', ...driver], home, port, groups)
  ).destroy();
  const post = async (path: string, body: object): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}/session${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(COMMAND_MS),
    });
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  };
  // With no capabilities, the driver starts its bundled MiniBrowser, which has the back/forward cache enabled.
  const { sessionId } = (await post('', { capabilities: {} })) as { sessionId: string };
  return {
    goto: (url) => post(`/${sessionId}/url`, { url }),
    evaluate: (expression) =>
      post(`/${sessionId}/execute/sync`, { script: `return ${expression}`, args: [] }),
  };
};
