// Tests which Host headers the playground's HTTP servers accept.

import { expect, test } from 'vitest';
import { urlOf } from './host-check.ts';

test('a request may name an IP address, localhost or the server’s own host, and nothing else', () => {
  const allowed = ['127.0.0.1:2379', '[::1]:2379', 'localhost', 'lab.test:2379'];
  const served = [...allowed, 'other.test', 'localhost.test', undefined].filter((host) =>
    urlOf({ url: '/status', headers: { host } }, 'Lab.test'),
  );
  expect(served).toEqual(allowed);
});
