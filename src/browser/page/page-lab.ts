// Implements `window.lab`, the API through which scripts and tests drive the page's cluster (protocol/browser-lab.ts).
// Untranslated file: only programs call `window.lab`, and cluster names are stored data.

import { Program, textOrNull } from '../../lab/client/program.ts';
import { yieldThread } from '../protocol/yield-thread.ts';
import { asWork } from '../protocol/pending-work.ts';
import type { BrowserLab } from '../protocol/browser-lab.ts';
import type { PageSession } from './page-session.ts';
import { isStuck, type ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import type { Done, Speed } from '../protocol/session-types.ts';

export function newPageLab(
  session: PageSession,
  { call }: Caller<ConductorCalls>,
  version: BrowserLab['version'],
): BrowserLab {
  const program = new Program({
    start(id, request) {
      session.noteDriven();
      return call['program.start'](id, request);
    },
    move: call['program.move'],
    quiet: () => asWork('program', yieldThread()),
    warn: (warning) => console.warn(warning),
    isLazy: session.isScripted,
    isStuck: () => isStuck(session.state()),
    sendsPartsSingly: true,
  });
  // Queue reads behind the script's earlier calls, unless those calls are blocked waiting for storage space.
  const read = <T>(send: () => Promise<T>): Promise<T> =>
    session.unlessStorageRefuses(() => program.read(send), send);
  /** Routes each call through the program's queue. A `hold` call may change the cluster, and a `read` call does not. */
  const wrapCalls = <Calls extends object>(mode: 'read' | 'hold', calls: Calls): Calls =>
    Object.fromEntries(
      Object.entries(calls).map(([name, send]) => [
        name,
        (...args: unknown[]) => {
          if (mode === 'read') return read(async () => send(...args));
          session.noteDriven();
          return program.hold(async () => send(...args));
        },
      ]),
    ) as Calls;
  const { now, state, events, hash } = call;
  // List the methods explicitly, because `session.clusters` is a proxy that accepts any method name.
  const { list, create, open, rename, remove, undoRemove, forgetDeleted } = call;
  const { startOver, undoStartOver, history, removeHistory, dump } = call;
  return {
    version,
    until: program.until,
    step: program.step,
    async run(line) {
      const answer = await program.run(line);
      return answer.kind === 'pace' ? program.hold(() => session.setPace(answer)) : answer;
    },
    client: program.client,
    ...wrapCalls('read', { now, state, events, hash }),
    async idle() {
      const answer = await read(call.idle);
      if (!answer.idle) return answer;
      return session.drawn
        ? answer
        : { idle: false, why: 'The page has not drawn the newest events yet.' };
    },
    status: session.state,
    dismiss: session.dismiss,
    clusters: wrapCalls('hold', {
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
        const { name, stores, clients, seed, settings } = cluster ?? DEFAULT_CLUSTER;
        return create({ name: `${name}, afresh`, stores, clients, seed, settings });
      },
    }),
    histories: wrapCalls<BrowserLab['histories']>('hold', {
      ...session.histories,
      // A value such as a function cannot be sent to the worker, so a non-string `line` becomes null, which is rejected.
      actAt: (cut, act) =>
        session.histories.actAt(
          cut,
          'line' in act ? { line: textOrNull(act.line) as string } : act,
        ),
    }),
    ...wrapCalls('hold', {
      export: session.exportRecording,
      import: (recording: unknown) => call.import(recording, 'end'),
      follow: (recording: unknown) => call.import(recording, 'beginning'),
      async play(speed?: number | 'max') {
        if (speed !== undefined) session.setSpeed(microsOf(speed));
        session.play();
      },
      stop: session.stand,
      cancel: call.cancel,
      hosts: call.nodes,
      terminateNode: call.terminate,
    }),
  };
}

const DEFAULT_CLUSTER = { name: 'Cluster', stores: 3, clients: 1, seed: 1, settings: {} };

const microsOf = (speed: number | 'max'): Speed =>
  speed === 'max' ? speed : Math.max(1, Math.round(speed * 1000));
