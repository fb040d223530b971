// Lets this thread finish its promises and hear what has come in. Unlike a timer, it is not slowed in a hidden tab.

export function breath(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((done) => {
    port1.addEventListener('message', () => {
      port1.close();
      done();
    });
    port1.start();
    port2.postMessage(null);
  });
}
