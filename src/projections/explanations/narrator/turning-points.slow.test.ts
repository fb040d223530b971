// Tests that a new user can reach each of the narrator's key moments with the six action buttons and the suggested step.
// An oracle checks every headline on the way. `LOOM_SEEDS` sets the number of sessions.

import { describe, expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { actionAround } from '../../../sim/mark.ts';
import {
  listener,
  narrationText,
  type TimedNarration,
} from '../../../testing/harness/drivers/listener.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { nextStep } from '../actions/next-step.ts';
import { storyOf } from '../story/story.ts';
import { narrate } from './narrate.ts';
import type { Claim } from './narration.ts';

const SEEDS = Number(process.env['LOOM_SEEDS'] ?? sampled(2, 8));
const NEXT = 'next';
/** A click that takes the suggested step, unless PD has already moved replicas to the new store. */
const IF_EMPTY = 'next if empty';
/** How much virtual time passes at narration speed while a user reads one sentence. */
const READING_TIME = 20_000;

/**
 * Simulates a session. Each click is either the suggested step or semicolon-separated console lines, and is followed by a
 * pause.
 */
async function runSession(seed: number, clicks: readonly string[]) {
  const { lab, hear, problems, oracle } = await listener(seed);
  const headlines: TimedNarration[] = [];
  const narration = () => narrate(lab.world, lab.conductor.now);
  const offered = (): string => {
    const step = must(nextStep(lab.world, narration()), `a step after “${narration().what}”`);
    return 'request' in step ? printTry(step.request) : printCommand(step.command);
  };
  for (const click of clicks) {
    if (click === IF_EMPTY && narration().kind !== 'joined') continue;
    const from = lab.conductor.commands.length;
    headlines.push(...(await hear(click.startsWith(NEXT) ? [offered()] : click.split('; '))));
    const { commands } = lab.conductor;
    if (click === NEXT) expect(actionAround(commands, from)).toEqual({ from, to: commands.length });
    headlines.push(...(await hear(['wait 4s'])));
  }
  expect(problems.slice(0, 3)).toEqual([]);
  const rows = (claims: readonly Claim[]): string =>
    storyOf(lab.world, { claims: claims })
      .map(({ text }) => text)
      .join(' ');
  return {
    readable: headlines
      .filter(({ at }, i) => (headlines[i + 1]?.at ?? Infinity) - at >= READING_TIME)
      .map(narrationText)
      .join(' '),
    ending: narrationText(headlines.at(-1)),
    story: rows([]),
    beside: rows(narration().claims),
    check: (claims: readonly Claim[]) =>
      oracle.check({ ...narration(), claims }, lab.conductor.now),
  };
}

describe.each(
  Array.from({ length: SEEDS }, (_, place) => place + 1).flatMap((seed) => [
    { seed, first: [] },
    { seed, first: ['try split'] },
  ]),
)('with seed $seed, after $first', ({ seed, first }) => {
  test('a failover leads to a catch-up from the log, a tie and a snapshot', async () => {
    const { readable, ending, story, beside } = await runSession(seed, [
      ...first,
      'try kill',
      NEXT,
      NEXT,
      NEXT,
    ]);
    expect(readable).toMatch(
      /no leader for .*caught up from the log.*split the vote.*no leader for .*split vote.*needs a snapshot/,
    );
    expect(ending).toMatch(/^S\d caught up from .* snapshot/);
    expect(story).toMatch(/snapshot.*took over .*after .*split the vote.*from the log/);
    expect(beside).not.toContain('snapshot');
  });

  test('a write leads to a discarded entry and a retry', async () => {
    const { readable, ending, story } = await runSession(seed, [...first, 'try write', NEXT, NEXT]);
    expect(readable).toMatch(
      /waits for a majority.*c1 tries again.*c1 wrote eve = 680\. \/ S\d still has the first try/,
    );
    expect(ending).toMatch(/^S\d discarded its write of \w+\..*c1 tried again/);
    expect(story).toContain('discarded');
  });

  test('a transfer leads to a reader that checks the primary lock', async () => {
    const { readable, ending, story, beside } = await runSession(seed, [
      ...first,
      'try move',
      NEXT,
      NEXT,
    ]);
    expect(beside).not.toMatch(/the lock on|c2 read/);
    expect(readable).toMatch(/c1 died.*meets \w’s lock/);
    expect(ending).toMatch(
      first.length === 0
        ? /undid.*never committed\. c2 read/
        : /finished.*was committed at .* too\. c2 read/,
    );
    expect(story).toMatch(/the lock on \w+\..*c1 died.*A locked ann and/);
  });

  test('a new store leads through each step of a replica move', async () => {
    const { readable, ending, story } = await runSession(seed, [...first, 'try store', IF_EMPTY]);
    expect(readable).toMatch(
      /S4 gets a snapshot.*S4 gets a vote.*new voters take over.*is removed/,
    );
    expect(ending).toContain('a snapshot first');
    expect(story).toMatch(/PD moved Region \d+ from S\d to S4/);
  });
});

/** A raw write needs neither PD nor a check, so a leader that is cut off still adds it to its log. */
const CUT = 'put k 0 --raw; wait 300ms; partition s2,c1|s1,s3,pd; put k 1';

test.each([
  [
    [`${CUT}; wait 1100ms; heal`],
    /S2 discarded its write of k.*c1 tries again.*c1 wrote k = 1\. \/ S2 discarded/,
  ],
  [[CUT, 'heal'], /Outcome unknown.*S2 discarded.*had stopped waiting/],
  [[CUT, 'kill s2; heal', 'restart s2'], /S2 discarded its write of k/],
  [[`${CUT}; wait 200ms; heal`], /^(?!.*discarded).*c1 wrote k = 1/],
  [['try cut', 'load hot 20/s for 2s', 'heal'], /S2 discarded its write/],
  [
    ['try cut; wait 1500ms; heal'],
    /S2 discarded its write.*c1 tries again.*c1 wrote zoe = 310\. \/ S2 discarded/,
  ],
  [['kill s2; campaign s1; campaign s3'], /S1 and S3 split the vote.*with a split vote/],
  [['pause s2', 'resume s2'], /no leader for 1\.1\ss.*S2 caught up/],
  [['isolate s2', 'heal'], /no leader for 1\.1\ss.*S2 caught up/],
  [['try abandon; wait 1s; try reader', NEXT], /read past.*undid/],
  [
    ['try split', 'kill c1 at before-answer; move 1 ann joe async', NEXT],
    /finished.*other keys: all had/,
  ],
  [['read ann --stale 1s', NEXT], /Stale reads are off.*c1 read ann = 100/],
  [['kill s1; kill s3; get ann; wait 40s'], /Two of three are down\. \/ c1 could not read ann/],
  [
    ['kill c1', 'restart c1', 'latency s1 s2 50ms', 'mutate M20 on', 'load hot 10/s'],
    /^c1 is down(?!.*(You|a second))/,
  ],
])('%j is narrated as %s', async (clicks, expected) => {
  expect((await runSession(2, clicks)).readable).toMatch(expected);
});

test('the oracle rejects turning points that did not happen', async () => {
  const { check } = await runSession(2, ['try kill', NEXT]);
  const entry = { store: 's2', region: 1, index: 8, term: 6 };
  const lies: Claim[] = [
    { type: 'tie', region: 1, term: 7, stores: ['s1', 's3'] },
    { type: 'gap', region: 1, from: 0, to: 4e6 },
    { type: 'stranded', ...entry },
    { type: 'discarded', ...entry },
    { type: 'retried', client: 'c1', region: 1, term: 6 },
    { type: 'caught-up', store: 's2', since: 4e6, at: 20e6, entries: 0, snapshots: 1 },
    { type: 'asked', op: 1, holder: 1, status: null },
  ];
  expect(check(lies)).toHaveLength(lies.length);
});

test.each(['tie', 'cut', 'reader', 'snapshot', 'abandon'])(
  'try %s changes nothing without a majority',
  async (request) => {
    const { lab, hear } = await listener(2);
    await hear(['kill s1', 'kill s2']);
    const { length } = lab.conductor.commands;
    expect(await lab.run(`try ${request}`)).toMatchObject({ ok: false, kind: 'cannot-try' });
    expect(lab.conductor.commands).toHaveLength(length);
  },
);

test('no second reader is offered while the first one removes the lock', async () => {
  const { lab, hear } = await listener(2);
  const last = must((await hear(['try abandon', 'wait 6s', 'try reader'])).at(-1), 'an ending');
  expect(last.kind).toBe('lock-settled');
  expect(nextStep(lab.world, last)).toBeNull();
});
