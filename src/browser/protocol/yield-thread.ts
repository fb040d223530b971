// Yields to the event loop, so that this thread can settle promises and receive messages. Unlike a timer, this is not
// throttled in a hidden tab.

/** Holds the channels with a message in flight, which could otherwise be garbage-collected. */
const pending = new Set<MessageChannel>();

export function yieldThread(): Promise<void> {
  const channel = new MessageChannel();
  const { port1, port2 } = channel;
  pending.add(channel);
  return new Promise((done) => {
    port1.addEventListener('message', () => {
      pending.delete(channel);
      port1.close();
      done();
    });
    port1.start();
    port2.postMessage(null);
  });
}
