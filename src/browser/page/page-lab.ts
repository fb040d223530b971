// `window.lab`: the page's end of the lab (lab/client/page-api.ts), and beside it what only a page has: its clock's play and stop,
// recordings that are watched, and the threads of its nodes, for teaching and for tests.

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
    /** Where the page stands: its phase, cluster, storage, clock and notices. */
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
    /** Time stands still, once what is under way has been drawn; then calls that are awaited are exact. */
    stop: session.stand,
    /**
     * Opens a new cluster at the beginning of a recording; as time is moved on, its commands are given where they stand.
     * Time stops at its end. A command from outside ends this: from there on, history is another.
     */
    follow: (recording: unknown) => call.import(recording, 'beginning'),
    /** Ends every condition that waits. */
    cancel: call.cancel,
    /** The nodes, and which of them run in a worker of their own. */
    hosts: call.nodes,
    /**
     * Ends a node's worker as a crash of the browser would. Nobody is told; the cluster finds out. False where the node has
     * no worker of its own.
     */
    terminateNode: call.terminate,
  } satisfies PageLab & Record<string, unknown>;
}

const FIRST = { name: 'Cluster', stores: 3, clients: 1, seed: 1, settings: {} };

const microsOf = (speed: number | 'max'): Speed =>
  speed === 'max' ? speed : Math.max(1, Math.round(speed * 1000));
