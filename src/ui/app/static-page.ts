// Implements `?still`: a fake session that replays records supplied by a test through `window.loomStill`. It either stays
// frozen at one instant, or plays from there to measure the cost of a frame. It uses the real page session, with no
// worker behind it.
// Untranslated file: only tests open this page.

import { PageSession } from '../../browser/page/page-session.ts';
import {
  crashFallbacks,
  STARTING,
  type ConductorCalls,
  type ConductorEvent,
} from '../../browser/protocol/protocol.ts';
import { connect, type Port } from '../../browser/protocol/rpc.ts';
import type { Session, SessionState } from '../../browser/protocol/session-types.ts';
import { recordsUntil } from '../../projections/fold/world-history.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';

/** The input for a frozen page. */
export interface StaticPage {
  readonly records: readonly JournalRecord[];
  readonly at: Micros;
  readonly state?: Partial<SessionState>;
  /** If true, time advances from `at`, and later records are delivered when they are due. */
  readonly runs?: boolean;
}

const CLUSTER = { id: 'still', name: 'First steps', created: 0, seed: 7, stores: 3, clients: 1 };

const PAUSED_STATE: SessionState = {
  ...STARTING,
  phase: { name: 'running' },
  cluster: { ...CLUSTER, settings: {}, canUndo: false },
  playing: false,
  speed: 40_000,
  autoPace: true,
  behind: 1,
};

export function staticSession({ records, at, state, runs = false }: StaticPage): Session {
  const shown = { ...PAUSED_STATE, ...state };
  const rows =
    shown.cluster === null ? [] : [{ ...shown.cluster, bytes: 4200, open: 'no', histories: [] }];
  const answers: Readonly<Record<string, unknown>> = {
    ...crashFallbacks('This is a still picture: nothing moves here.'),
    list: { clusters: rows, usage: null, quota: null },
    dump: '{}',
    export: '{}',
  };
  const listeners: ((event: MessageEvent) => void)[] = [];
  const send = (data: unknown) => {
    for (const listener of listeners) listener({ data } as MessageEvent);
  };
  let sent = 0;
  let reached = at;
  const sendUntil = (instant: Micros) => {
    const batch = records.slice(sent, runs ? recordsUntil(records, instant) : records.length);
    sent += batch.length;
    reached = instant;
    send({ news: 'records', batch, reached } satisfies ConductorEvent);
  };
  const port: Port = {
    addEventListener: (_, listener) => void listeners.push(listener),
    postMessage(message) {
      // These are birpc's messages. Answering at once keeps a frame's whole cost in that frame.
      const { m: call, i, a: args } = message as { m: string; i: string; a: [{ by: Micros }] };
      if (call === 'pump') sendUntil(reached + args[0].by);
      send({ t: 's', i, r: answers[call] });
    },
  };
  const session = new PageSession(connect<ConductorCalls>(port));
  session.listenTo(port);
  session.setSpeed(shown.speed);
  session.setAutoPace(shown.autoPace);
  if (!runs) session.stop();
  send({ news: 'state', state: shown } satisfies ConductorEvent);
  sendUntil(at);
  return Object.assign(session, { state: () => shown });
}

declare global {
  interface Window {
    loomStill?: (still: StaticPage) => void;
  }
}

/** Resolves with the session once a test has supplied its records. */
export function waitForStaticPage(): Promise<Session> {
  return new Promise((resolve) => {
    window.loomStill = (still) => resolve(staticSession(still));
  });
}
