// The README's animation: a visitor presses the first screen's button. The page's own headlines tell the story.

/** @param {import('../../package/demo.ts').Demo} demo */
export async function film(demo) {
  await demo.open('?seed=7&present=0');
  // These timeouts are far apart, so that no take ends in a split vote.
  await demo.run('set-timer s1 1200ms s2 1900ms');
  await demo.rest(1.5);

  // A film has no pointer, so the focus ring shows what is about to be pressed.
  const button = demo.loom.getByRole('button', { name: /^Kill the leader/ });
  await button.focus();
  await demo.rest(0.5);
  await button.press('Enter');

  await demo.loom.getByRole('heading', { name: 'Nothing is lost.' }).waitFor();
  await demo.rest(3);
}
