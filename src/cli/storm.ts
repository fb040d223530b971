// `loom storm`: random faults under load, seed after seed; a failing seed is the bug report. Prints what each mixed storm
// drew, what broke, and figures at the end. The exit code is 1 if something broke.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeRecording } from '../lab/recording/recording-format.ts';
import { ExitError } from './exit-error.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { CORRECTIONS } from '../tikv/editions.ts';
import { say, wholeNumber } from './program.ts';
import { runStorm, type StormPlan } from '../storm/storm-kinds.ts';
import { BANKS, PROFILES, STORES_IN_TURN } from '../storm/storm-profiles.ts';
import { rulesAtWork } from '../storm/storm-rules.ts';
import { KNOWN_CAUSES, StormCounts, type StormResult } from '../storm/storm-run.ts';
import { drawMix, mixText, type Mix } from '../storm/swarm-mix.ts';
import { runSwarm } from '../storm/swarm-storm.ts';

export const STORM_USAGE = `loom storm [--seeds N] [--from S] [--seconds V] [--stores N] [--clients N] [--profile NAME] [--break RULE] [--save FOLDER] [--save-all]

  --seeds N      how many storms, one for each seed (20)
  --from S       the first seed (1)
  --seconds V    virtual seconds of faults for each (drawn; 60 with a profile)
  --stores N     1 to 7 (drawn; 3, 5 and 7 in turn with a profile)
  --clients N    1 to 4 (drawn; 3 with a profile)
  --profile P    swarm, the default: each storm draws its own mix of features, faults and settings
                 ${PROFILES.join(', ')}
                 each (those in turn), ${BANKS.join(', ')}, generic, splits
  --break RULE   breaks a rule on purpose, such as M03 or raft/vote-log; all: each rule in turn, until a judge objects;
                 corrections: the same for the corrections that editions added
  --save FOLDER  where to write the recordings of failed storms (.)
  --save-all     also writes the recordings of storms that pass`;

/** 1 where nobody notices that a rule is broken. */
async function breakEach(...which: Parameters<typeof rulesAtWork>): Promise<number> {
  let missed = 0;
  for await (const { line, found } of rulesAtWork(...which)) {
    say(line);
    if (!found) missed += 1;
  }
  return missed === 0 ? 0 : 1;
}

const KINDS = [...PROFILES, ...BANKS, 'generic', 'splits', 'each', 'swarm'] as const;
const PROFILES_IN_TURN = PROFILES.filter((profile) => profile !== 'calm');

const inTurn = <T>(items: readonly T[], seed: number): T => items[seed % items.length] as T;

function ruleOf(name: string): string {
  const rule = ruleIdOf(name);
  if (rule === null)
    throw new ExitError(2, `Unknown rule \`${name}\`. Use a name such as M03 or raft/vote-log.`);
  return rule;
}

/** `given` is what the command line sets, in place of what a mix draws or a profile assumes. */
function play(
  seed: number,
  profile: StormPlan['profile'] | 'swarm',
  given: Partial<Pick<Mix, 'seconds' | 'stores' | 'clients'>>,
  broken: readonly string[],
): Promise<StormResult> {
  if (profile !== 'swarm') {
    const usual = { seconds: 60, clients: 3, stores: inTurn(STORES_IN_TURN, seed) };
    return runStorm({ seed, profile, broken, ...usual, ...given });
  }
  const mix = { ...drawMix(seed), ...given };
  say(`seed ${seed}: ${mixText(mix)}`);
  return runSwarm(seed, mix, broken);
}

export async function runStorms(args: string[]): Promise<number> {
  const { values: options } = parseArgs({
    args,
    options: {
      seeds: { type: 'string', default: '20' },
      from: { type: 'string', default: '1' },
      seconds: { type: 'string' },
      stores: { type: 'string' },
      clients: { type: 'string' },
      profile: { type: 'string', default: 'swarm' },
      break: { type: 'string', multiple: true, default: [] },
      save: { type: 'string', default: '.' },
      'save-all': { type: 'boolean', default: false },
    },
  });
  const [seeds, from] = [wholeNumber('seeds', options.seeds), wholeNumber('from', options.from)];
  const given: { seconds?: number; stores?: number; clients?: number } = {};
  for (const name of ['seconds', 'stores', 'clients'] as const) {
    const text = options[name];
    if (text !== undefined) given[name] = wholeNumber(name, text, name === 'seconds' ? 0 : 1);
  }
  const wanted = KINDS.find((profile) => profile === options.profile);
  if (wanted === undefined)
    throw new ExitError(
      2,
      `Unknown profile \`${options.profile}\`. Use one of: ${KINDS.join(', ')}.`,
    );
  if (options.break.includes('all')) return breakEach(from, seeds, given.seconds ?? 60);
  if (options.break.includes('corrections')) return breakEach(from, seeds, 0, CORRECTIONS);
  const broken = options.break.map(ruleOf);
  const totals = new StormCounts();
  const began = performance.now();
  let failed = 0;
  for (let seed = from; seed < from + seeds; seed++) {
    const profile = wanted === 'each' ? inTurn(PROFILES_IN_TURN, seed) : wanted;
    const { breaches, recording, hash, counts } = await play(seed, profile, given, broken);
    for (const name of Object.keys(totals) as (keyof StormCounts)[]) totals[name] += counts[name];
    for (const cause of KNOWN_CAUSES) if (counts[cause] > 0) say(`  known cause: ${cause}`);
    const name = `${profile}-${recording.cluster.stores}-${seed}`;
    const file = join(options.save, `storm-${name}.json`);
    if (breaches.length > 0 || options['save-all']) {
      mkdirSync(options.save, { recursive: true });
      writeFileSync(file, `${writeRecording(recording, hash)}\n`);
    }
    if (breaches.length === 0) continue;
    failed += 1;
    say(`${name}: ${breaches.length} broken promises; recording in ${file}`);
    for (const breach of breaches.slice(0, 5)) say(`  ${breach}`);
  }
  const wall = ((performance.now() - began) / 1000).toFixed(1);
  const { time, ...counts } = totals;
  say(`${seeds} storms, ${failed} broken; ${Math.round(time / 1e6)} virtual s in ${wall} s`);
  for (const [name, count] of Object.entries(counts)) say(`${`${count}`.padStart(12)} ${name}`);
  return failed === 0 ? 0 : 1;
}
