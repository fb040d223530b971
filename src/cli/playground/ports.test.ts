// Tests which closed connections are treated as a program exiting.

import { connect } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { PlaygroundServices } from './call.ts';
import { Ports } from './ports.ts';

test('a connection that took no timestamp, such as a health probe, closes unnoticed', async () => {
  const say = vi.fn();
  const onHangUp = vi.fn();
  const options = { host: '127.0.0.1', port: 0, say, onHangUp };
  const ports = new Ports(options, {} as PlaygroundServices);
  onTestFinished(() => ports.close());
  await ports.follow(new Map([['pd1', 'up']]));
  const probe = connect(ports.numberOf('pd1')!, options.host).resume();
  probe.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  const connected = (count: number) =>
    vi.waitFor(() => expect(ports.programs).toBe(count), { timeout: 40_000, interval: 5 });
  await connected(1);
  probe.destroy();
  await connected(0);
  expect(onHangUp).not.toHaveBeenCalled();
});
