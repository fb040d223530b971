// Implements `window.lab` (protocol/browser-lab.ts) over the page's session and its conductor.
// Untranslated file: only programs call `window.lab`, and a cluster’s name is stored.

import { Client } from '../../lab/client/client.ts';
import type { BrowserLab } from '../protocol/browser-lab.ts';
import type { PageSession } from './page-session.ts';
import type { ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import type { Done, Speed } from '../protocol/session-types.ts';

/** The lab over a page's session and its conductor. */
export function newPageLab(
  session: PageSession,
  { call }: Caller<ConductorCalls>,
  version: BrowserLab['version'],
): BrowserLab {
  const { until, now, step, state, events, hash } = call;
  // The session's own `clusters` is a proxy that would accept any name.
  const { list, create, open, rename, remove, undoRemove, forgetDeleted } = call;
  const { startOver, undoStartOver, history, removeHistory, dump } = call;
  return {
    version,
    until,
    now,
    step,
    state,
    events,
    hash,
    export: call.export,
    run: session.run,
    client: new Client(call.ask),
    async idle() {
      const answer = await call.idle();
      if (!answer.idle) return answer;
      return session.drawn
        ? answer
        : { idle: false, why: 'The page has not drawn the newest events yet.' };
    },
    import: (recording) => call.import(recording, 'end'),
    status: session.state,
    dismiss: session.dismiss,
    clusters: {
      list,
      create,
      open,
      rename,
      remove,
      undoRemove,
      forgetDeleted,
      startOver,
      undoStartOver,
      history,
      removeHistory,
      dump,
      async freshStart(): Promise<Done> {
        const { phase, cluster } = session.state();
        if (phase.name !== 'failed' && phase.name !== 'newer')
          return { ok: false, kind: 'nothing-damaged', reason: 'Nothing is damaged.' };
        const { name, stores, clients, seed, settings } = cluster ?? FIRST;
        return create({ name: `${name}, afresh`, stores, clients, seed, settings });
      },
    },
    histories: session.histories,
    async play(speed) {
      if (speed !== undefined) session.setSpeed(microsOf(speed));
      session.play();
    },
    stop: session.stand,
    follow: (recording) => call.import(recording, 'beginning'),
    cancel: call.cancel,
    hosts: call.nodes,
    terminateNode: call.terminate,
  };
}

const FIRST = { name: 'Cluster', stores: 3, clients: 1, seed: 1, settings: {} };

const microsOf = (speed: number | 'max'): Speed =>
  speed === 'max' ? speed : Math.max(1, Math.round(speed * 1000));
