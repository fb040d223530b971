// Runs transaction steps on a cluster with two accounts, and returns the narration once each step has settled.

import type { ClusterLab } from '../../../lab/lab.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/activity-narration.ts';
import type { Mode, StepKind, StepMark } from '../../../sim/mark.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { NarrationOracle } from '../oracles/narration-oracle.ts';
import { labOf, runAll } from './lab-of.ts';
import { isSettled } from '../../../projections/topics/clients/client-status.ts';

/** The longest that a step may take to settle, in virtual time, before its narration is returned anyway. */
const SETTLE_MICROS = 800_000;

export interface Stepper {
  readonly lab: ClusterLab;
  /** Runs semicolon-separated console lines, and waits for each to take effect. */
  readonly say: (lines: string) => Promise<string>;
  /** Runs one step of transaction A (on c1) or B (on c2). */
  readonly step: (
    group: 'A' | 'B',
    mode: Mode,
    does: StepKind,
    ...requests: ClientRequest[]
  ) => Promise<string>;
  readonly why: (subject?: string) => Promise<string>;
}

/**
 * Starts a cluster in which ann and bob have 100 each, in separate Regions. Each step throws if the oracle finds its
 * headline wrong.
 */
export async function stepper(): Promise<Stepper> {
  const oracle = new NarrationOracle();
  const lab = await labOf(7, {}, (records) => oracle.take(records));
  await runAll(lab, [
    'begin',
    'put ann 100',
    'put bob 100',
    'commit',
    'wait 4s',
    'split bob --txn',
    'wait 2s',
  ]);
  const settle = async (): Promise<string> => {
    for (const end = lab.conductor.now + SETTLE_MICROS; ; await lab.pass(10_000)) {
      const narration = narrate(lab.world, lab.conductor.now);
      const problems = oracle.check(narration, lab.conductor.now);
      if (narration.what.length > LONGEST_HEADLINE)
        problems.push(`“${narration.what}” is too long`);
      if (problems.length > 0) throw new Error(problems.join('\n'));
      if (isSettled(lab.world) || lab.conductor.now >= end)
        return `${narration.what} / ${narration.then}`;
    }
  };
  return {
    lab,
    async say(lines) {
      let text = '';
      for (const line of lines.split('; ')) {
        await runAll(lab, [line]);
        text = await settle();
      }
      return text;
    },
    async step(group, mode, does, ...requests) {
      const client = group === 'A' ? 'c1' : 'c2';
      const step: StepMark = { does, mode, group };
      for (const [i, request] of requests.entries())
        await lab.give(
          { type: 'request', client, request },
          { mark: i === 0 ? { step } : { continues: true, step: { ...step, follows: true } } },
        );
      return settle();
    },
    async why(subject = '') {
      const answer = await lab.run(`why ${subject}`);
      return answer.ok && answer.kind === 'text' ? answer.text : '';
    },
  };
}
