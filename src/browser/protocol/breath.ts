// Lets this thread finish its promises and hear what has come in. Unlike a timer, it is not slowed in a hidden tab.

/** The channels whose message is on its way. Only their own listeners refer to them otherwise, so they could be collected. */
const pending = new Set<MessageChannel>();

export function breath(): Promise<void> {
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
