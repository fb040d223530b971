// Asks “Why?” about everything in random runs, and has an oracle check each explanation. LOOM_WHY_RUNS sets the number of
// runs, and LOOM_WHY_SEED the first seed. If LOOM_WHY_SCRIPTS names a folder, a script for each false explanation is
// saved there. Half of the runs have faults. Higher seeds add features, which testing/harness/drivers/why-runs.ts lists.

import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reasonSentence } from './answer/summary.ts';
import { why, type WhyAnswer } from './why.ts';
import {
  flawsOf,
  flawsOfClaim,
  isForecast,
  PD_DUE_WITHIN,
} from '../../../testing/harness/oracles/why-oracle.ts';
import { GroundTruth } from '../../../testing/harness/oracles/why-oracle-truth.ts';
import {
  FIRST_BUSY_SEED,
  FIRST_PLAIN_SEED,
  FIRST_STALE_SEED,
  subjectsOf,
  whyRun,
  FIRST_ROLE_SEED,
} from '../../../testing/harness/drivers/why-runs.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { atNow } from '../../topics/journal/search.ts';

const RUNS = Number(process.env['LOOM_WHY_RUNS'] ?? sampled(4, 20));
const FIRST_SEED = Number(process.env['LOOM_WHY_SEED'] ?? 1);
/** Seeds that cover rare cases, such as a read that bypasses the queue, retries after a lock, or a lock error still in flight. */
const RARE_SEEDS = process.env['LOOM_WHY_RUNS']
  ? []
  : [
      99,
      133,
      1036,
      1256,
      2098,
      2251,
      2303,
      2321,
      7059,
      7069,
      22_025,
      30_015,
      30_183,
      30_199,
      20_077,
      20_093,
      20_123,
      20_154,
      21_205,
      21_213,
      21_270,
      21_283,
      100_019,
      100_075,
      100_077,
      100_087,
      100_111,
      100_115,
      100_201,
      200_113,
      200_155,
      310_103,
      310_104,
      310_145,
      310_147,
      310_149,
      420_058,
      530_061,
      530_107,
      530_214,
      530_229,
      ...Array.from({ length: 4 }, (_, i) => FIRST_STALE_SEED + i),
      ...Array.from({ length: sampled(4, 20) }, (_, i) => FIRST_ROLE_SEED + 2 * i + 1),
      ...Array.from({ length: sampled(4, 12) }, (_, i) => FIRST_BUSY_SEED + i),
      ...Array.from({ length: sampled(2, 12) }, (_, i) => FIRST_PLAIN_SEED + 1 + i),
    ];
const SCRIPTS = process.env['LOOM_WHY_SCRIPTS'];

/** Every transaction of these runs has a name, so one that is called by its timestamp is really a plain write. */
const numberedTransactions = ({ brief, reasons, chain }: WhyAnswer): string[] =>
  [reasonSentence(brief.reason), ...[...reasons, ...chain].map(({ sentence }) => sentence)].filter(
    (sentence) => /transaction \d/i.test(sentence),
  );

test('no explanation is false, and few say that Loom cannot tell', async () => {
  const counts = { answers: 0, claims: 0, false: 0, cannotTell: 0 };
  const wrong: string[] = [];
  for (const seed of [...Array.from({ length: RUNS }, (_, i) => FIRST_SEED + i), ...RARE_SEEDS]) {
    const truth = new GroundTruth();
    const forecasts: (() => string[])[] = [];
    let askedAt = 0;
    for await (const { lab, records, script, isOver } of whyRun(seed)) {
      const { now } = lab.conductor;
      // Apply `now` once up front, so that all questions about this moment share their cached traces.
      const { now: _, ...query } = atNow(queryOf(lab.world, lab.journal, now));
      truth.follow(records);
      for (const [line, subject] of subjectsOf(lab, isOver ? 0 : askedAt)) {
        const answer = why(query, subject);
        const flaws = [...flawsOf(subject, answer, truth, now), ...numberedTransactions(answer)];
        counts.answers += 1;
        counts.claims += answer.claims.length;
        if (answer.claims.some(({ type }) => type === 'cannot-tell')) counts.cannotTell += 1;
        for (const claim of answer.claims.filter(isForecast))
          forecasts.push(() =>
            flawsOfClaim(claim, truth, now).map(
              (flaw) => `Seed ${seed} at ${now}, ${line}: ${flaw}`,
            ),
          );
        if (flaws.length === 0) continue;
        counts.false += 1;
        const sentence = reasonSentence(answer.brief.reason);
        wrong.push([`Seed ${seed} at ${now}, ${line}: ${sentence}`, ...flaws].join('\n  '));
        if (SCRIPTS) writeFileSync(`${SCRIPTS}/${seed}-${now}.loom`, `${script.join('\n')}\n`);
      }
      askedAt = now;
      if (!isOver) continue;
      await lab.pass(PD_DUE_WITHIN + 1_000_000);
      truth.follow(records);
    }
    const refuted = forecasts.flatMap((check) => check());
    counts.false += refuted.length;
    wrong.push(...refuted);
  }
  if (process.env['LOOM_WHY_RUNS']) console.log(counts);
  expect(wrong.join('\n')).toBe('');
  expect(counts.cannotTell).toBeLessThanOrEqual(counts.answers * 0.02);
}, 3_600_000);
