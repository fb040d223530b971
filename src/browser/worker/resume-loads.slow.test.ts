// Tests that a reload keeps Requests as the user left them.

import { afterEach, expect, test, vi } from 'vitest';
import { requestsOf } from '../../projections/topics/requests/requests.ts';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['wait 1s', ['c2', 'c3', 'c4']],
  ['c3: load stop', ['c2', 'c4']],
  ['requests off', undefined],
])('after %s and two reloads, the clients of Requests are %j', async (line, clients) => {
  const newTab = fakeBrowser({ webLocks: true });
  let tab = newTab();
  let page = await fakePage({}, tab);
  for (const each of ['requests transfers 2/s', line])
    expect(await page.call.run(each)).toMatchObject({ ok: true });
  for (let reload = 0; reload < 2; reload++) {
    page.close();
    tab.close();
    tab = newTab();
    page = await fakePage({}, tab);
  }
  expect(requestsOf(await page.call.state())?.clients).toEqual(clients);
  page.close();
});
