// `window.lab`: the page's implementation of lab/client/page-api.ts. It adds what only a page has, for teaching and
// tests: play and stop, watching a recording, and the nodes' threads.

import { Client } from '../../lab/client/client.ts';
import type { PageLab } from '../../lab/client/page-api.ts';
import type { PageSession } from './page-session.ts';
import type { ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import type { Clusters, Done, Speed } from '../protocol/session-types.ts';

export type BrowserLab = ReturnType<typeof newPageLab>;

/** The lab over a page's session and its conductor. */
export function newPageLab(
  session: PageSession,
  { call }: Caller<ConductorCalls>,
  version: PageLab['version'],
) {
  const { until, now, step, state, events, hash } = call;
  // The session's own `clusters` is a proxy that would accept any name.
  const { list, create, open, rename, remove, undoRemove, forgetDeleted } = call;
  const { startOver, undoStartOver, history, removeHistory, dump } = call;
  return {
    ...{ version, until, now, step, state, events, hash, export: call.export },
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
    /** The page's phase, cluster, storage, clock and notices. */
    status: session.state,
    /** Takes a notice away. */
    dismiss: session.dismiss,
    /** The clusters of this browser: see `Clusters`. */
    clusters: {
      ...{ list, create, open, rename, remove, undoRemove, forgetDeleted },
      ...{ startOver, undoStartOver, history, removeHistory, dump },
      /** If the cluster cannot be opened, goes on with an empty one of the same shape. The stored one stays. */
      async freshStart(): Promise<Done> {
        const { phase, cluster } = session.state();
        if (phase.name !== 'failed' && phase.name !== 'newer')
          return { ok: false, reason: 'Nothing is damaged.' };
        const { name, stores, clients, seed, settings } = cluster ?? FIRST;
        return create({ name: `${name}, afresh`, stores, clients, seed, settings });
      },
    } satisfies Clusters & Record<string, unknown>,
    /** Time runs on, at this speed from now on where one is given: virtual milliseconds in a second, or as fast as it goes. */
    async play(speed?: number | 'max') {
      if (speed !== undefined) session.setSpeed(microsOf(speed));
      session.play();
    },
    /** Stops time once the current frame is drawn. After that, awaited calls are exact. */
    stop: session.stand,
    /**
     * Opens a new cluster at the start of a recording, and gives its commands as time reaches them. Time stops at its
     * end. Any other command ends the playback, and the history diverges from there.
     */
    follow: (recording: unknown) => call.import(recording, 'beginning'),
    /** Ends every condition that waits. */
    cancel: call.cancel,
    /** The nodes, and which of them run in a worker of their own. */
    hosts: call.nodes,
    /** Ends a node's worker without notice, as a browser crash would. False if the node has no worker of its own. */
    terminateNode: call.terminate,
  } satisfies PageLab & Record<string, unknown>;
}

const FIRST = { name: 'Cluster', stores: 3, clients: 1, seed: 1, settings: {} };

const microsOf = (speed: number | 'max'): Speed =>
  speed === 'max' ? speed : Math.max(1, Math.round(speed * 1000));
