// Tests exporting the recording from the page's session when storage is full.
import { expect, test, vi } from 'vitest';
import { STARTING, type ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import { PageSession } from './page-session.ts';

test('the recording is exported only once if the storage is already full', async () => {
  const call = { export: vi.fn<() => Promise<string>>().mockResolvedValue('the recording') };
  const session = new PageSession({ call } as unknown as Caller<ConductorCalls>);
  const state = { ...STARTING, notices: [{ id: 1, kind: 'nothing-stored' }] };
  session.listenTo({
    postMessage: () => undefined,
    addEventListener: (type, listener) =>
      listener(new MessageEvent(type, { data: { news: 'state', state } })),
  });

  expect(await session.exportRecording()).toBe('the recording');
  expect(call.export).toHaveBeenCalledOnce();
});
