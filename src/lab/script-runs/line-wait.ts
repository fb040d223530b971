// Describes a script's waits as plain data, so that a lesson can ask for them from another thread. The lesson keeps the
// state between waits, and whoever owns the cluster advances time.

import { unsettledWords } from '../../projections/explanations/narrator/unsettled.ts';
import { isSettled } from '../../projections/topics/clients/client-status.ts';
import type { Micros } from '../../tikv/ids.ts';
import { readLine } from '../console/console.ts';
import type { LabCore } from '../core/lab-core.ts';
import type { SettleEnd } from '../core/settle.ts';
import type { LineAction } from '../verbs/verb.ts';
import { ClusterEffect } from './cluster-effect.ts';
import { clientWait, effectWait, lineStart, openOps, type LineStart } from './in-order.ts';

export type LineWait = {
  readonly within: Micros;
  /** The open operations that nobody waits for. */
  readonly background: readonly number[];
} & (
  | { readonly for: 'cluster' }
  | { readonly for: 'settle' }
  | { readonly for: 'client'; readonly line: string }
  | { readonly for: 'effect'; readonly start: LineStart }
);

export interface LineWaitAnswer {
  readonly end: SettleEnd;
  /** What is still under way, if the wait timed out. */
  readonly why: string | null;
  readonly open: readonly number[];
  /** Follows a wait for the client, unless the line has no effect to wait for. */
  readonly start: LineStart | null;
  /** Follows a wait for the client, if the line itself only lets time pass. */
  readonly pause?: Pause;
}

export type Pause = Extract<LineAction, { type: 'wait' | 'until' | 'settle' }>;

export interface PolledWait {
  readonly within: Micros;
  readonly isDone: () => boolean;
  readonly answer: (end: SettleEnd) => LineWaitAnswer;
}

export function beginLineWait(lab: LabCore, wait: LineWait): PolledWait {
  return {
    within: wait.within,
    isDone: conditionOf(lab, wait),
    answer: (end) => ({
      end,
      why: end === 'timed-out' ? unsettledWords(lab.world) : null,
      open: openOps(lab.world),
      start: wait.for === 'client' ? lineStart(lab, wait.line) : null,
      ...(wait.for === 'client' && pauseOf(lab, wait.line)),
    }),
  };
}

function pauseOf(lab: LabCore, line: string): Pick<LineWaitAnswer, 'pause'> {
  const read = readLine(line, lab.names());
  if (!read.ok) return {};
  const { action } = read;
  const isPause = action.type === 'wait' || action.type === 'until' || action.type === 'settle';
  return isPause ? { pause: action } : {};
}

function conditionOf(lab: LabCore, wait: LineWait): () => boolean {
  const background = new Set(wait.background);
  switch (wait.for) {
    case 'cluster': {
      const start = new ClusterEffect(lab.world, [], 0);
      return () => start.isOver();
    }
    case 'settle':
      return () => isSettled(lab.world);
    case 'client': {
      const read = readLine(wait.line, lab.names());
      return clientWait(lab.world, read, (op) => !background.has(op));
    }
    case 'effect':
      return effectWait(lab, wait.start, background);
  }
}
