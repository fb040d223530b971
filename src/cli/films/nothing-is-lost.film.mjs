// A film in which the leader loses power and no write is lost. Copy this file to make your own film.

/** @param {import('../../package/demo.ts').Demo} demo */
export async function film(demo) {
  await demo.open('?seed=7', { exact: true, edition: 4 });

  await demo.chapter('Three computers, one database');
  await demo.say('Every write is copied to all three stores.');
  await demo.run('put joe 55');
  await demo.see("key('joe').value == '55' && quiet()");
  await demo.say('joe = 55 has just arrived everywhere.');

  await demo.chapter('The leader loses its power');
  // These timeouts are far apart to avoid a split vote, which is a separate topic.
  await demo.run('set-timer s1 1200ms s2 1900ms s3 1900ms');
  await demo.run("kill {leader('r1')}");
  await demo.say('Nobody takes writes now. The store whose timer ends first asks for votes.');
  await demo.see("leader('r1') != null");
  await demo.point("store:{leader('r1')}");
  await demo.say('They have elected a new leader. It has every write.');

  await demo.chapter('Nothing is lost');
  await demo.run('get joe');
  await demo.say('The client c1 looks for the new leader, to read joe.');
  await demo.see("client('c1').last.value == '55'");
  await demo.say('c1 gets 55. The write has outlived its leader.');
}
