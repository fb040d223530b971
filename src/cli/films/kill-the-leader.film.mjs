// A short film in which a user presses the first screen's button to kill the leader. The page's own headlines narrate it.

/** @param {import('../../package/demo.ts').Demo} demo */
export async function film(demo) {
  await demo.open('?seed=3&present=0', { exact: true, edition: 4, captions: false });
  await demo.rest(1.5);
  await demo.click('Kill the leader');
  await demo.rest(1.5);
  await demo.see("leader('r1') != null && quiet()");
  await demo.rest(2);
}
