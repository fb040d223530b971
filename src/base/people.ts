// The first names that Loom uses as sample keys. Names are easy to tell from ordinary words in sentences and logs.

/** Sorted in key order. Recordings of `load names` replay with this list, so it must never change. */
export const PEOPLE: readonly string[] = `
  abe ada ali amy ana ann ari ava bao bea ben bob cal cam cho cleo dan dee dex dora
  eli ema eric eva eve fay finn flo gia gil gus hal han hugo ian ida ira ivy jan jay
  jim joe jon jun kai kay ken kim lea leo lin liz lou mae max meg mei mia nat ned
  nia noa olga omar otto pam pat paz pia quin raj ray rex rob ron roy sal sam sid sue
  tao ted tess tim tom uma uri val vera vic wei wes xia xin yan yara yuki zac zia zoe`
  .trim()
  .split(/\s+/);

/** Returns the split keys that divide the names into `parts` groups of about equal size. */
export const evenSplitKeys = (parts: number): string[] =>
  Array.from(
    { length: parts - 1 },
    (_, i) => PEOPLE[Math.round(((i + 1) * PEOPLE.length) / parts)]!,
  );

/** The keys that a challenge's buttons write, in order. */
export const SUGGESTED_KEYS: readonly string[] = ['ann', 'bob', 'joe', 'max', 'pam', 'tom'];
