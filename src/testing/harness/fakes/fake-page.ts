// Runs the page's session and the worker's simulation on one Node thread, joined by a message channel as in a browser.

import { newPageLab } from '../../../browser/page/page-lab.ts';
import { PageSession } from '../../../browser/page/page-session.ts';
import type { ConductorCalls, OpenRequest } from '../../../browser/protocol/protocol.ts';
import { connect, type Port } from '../../../browser/protocol/rpc.ts';
import { serveConductor, type ServiceOptions } from '../../../browser/worker/conductor-service.ts';
import type { FakeTab } from './fake-tabs.ts';

export type FakePage = Awaited<ReturnType<typeof fakePage>>;

/**
 * Reopens the most recent cluster, or creates one if there is none. Time advances only on request. With a `tab`,
 * checkpoints are taken frequently.
 */
export async function fakePage(
  request: Partial<OpenRequest> = {},
  tab?: FakeTab,
  openSocket?: ServiceOptions['connect'],
) {
  const { port1, port2 } = new MessageChannel();
  const inTab: Port = {
    postMessage: (message) => port1.postMessage(message),
    addEventListener: (type, listener) =>
      port1.addEventListener(type, (event) =>
        tab ? tab.hear(() => listener(event)) : listener(event),
      ),
    start: () => port1.start(),
  };
  const version = { loom: '0', build: '0', engine: '0' };
  serveConductor(inTab, {
    ...version,
    spawn: null,
    ...(openSocket && { connect: openSocket }),
    ...(tab && { locks: tab.locks, checkpointEvery: 300 }),
  });
  const caller = connect<ConductorCalls>(port2);
  const session = new PageSession(caller);
  session.listenTo(port2);
  const first = { stores: 3, clients: 1, seed: 1, settings: {} };
  const defaults = { memory: null, link: null, host: null, cluster: null, stopped: null, first };
  await caller.call.begin({ ...defaults, ...request });
  const lab = newPageLab(session, caller, { ...version, recording: '' });
  return { session, lab, call: caller.call, close: (): void => port2.close() };
}
