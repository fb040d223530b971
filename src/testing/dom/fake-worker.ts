// Replaces start-worker.ts in the DOM tests' bundle. It runs the real simulation, but on the test's own thread.

import { serveConductor } from '../../browser/worker/conductor-service.ts';
import type { ConductorGreeting } from '../../browser/worker/conductor-thread.ts';

type FakeWorker = Pick<
  MessagePort & Worker,
  'postMessage' | 'addEventListener' | 'removeEventListener' | 'terminate'
>;

export function startConductorWorker(): FakeWorker {
  const { port1, port2 } = new MessageChannel();
  port1.postMessage({ alive: 'no lock' } satisfies ConductorGreeting);
  serveConductor(port1, {
    loom: __VERSION__,
    build: __BUILD_ID__,
    engine: __ENGINE_ID__,
    spawn: null,
  });
  // Wrap the port to look like a worker, because the page takes a bare port to mean that workers are unsupported.
  return {
    postMessage: (message: unknown) => port2.postMessage(message),
    addEventListener: port2.addEventListener.bind(port2),
    removeEventListener: port2.removeEventListener.bind(port2),
    terminate: () => port2.close(),
  };
}
