// Handles a user program's calls (program.ts) on the cluster's side. Starts each call without advancing time, and buffers
// the results until the next reply to the program.

import type { LabCore } from '../core/lab-core.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import type { Refused } from '../verbs/refusals.ts';
import type { StartedCall } from '../core/waits.ts';
import { beginRequest } from './send-request.ts';
import type { SendRequest } from './client.ts';

/** The calls that may wait for time to pass. Non-string arguments become null, since they might not transfer between threads. */
export type ProgramCall =
  | { readonly type: 'run'; readonly line: string | null }
  | {
      readonly type: 'until';
      readonly condition: string | null;
      readonly within: number | string | undefined;
    }
  | { readonly type: 'step' }
  | { readonly type: 'ask'; readonly asked: Parameters<SendRequest> };

/** A finished call and its result. `type` says what the call was waiting for, if anything. */
export interface EndedCall {
  readonly id: number;
  readonly type: StartedCall<unknown>['type'];
  readonly answer: unknown;
}

/** The calls that have finished, or `Refused` if the cluster no longer exists. */
export type ProgramProgress = { readonly ok: true; readonly ended: readonly EndedCall[] } | Refused;

/** Starts a console line. It may be asynchronous, because the page loads the console code lazily. */
type BeginLine = (line: string | null) => StartedCall<RunAnswer> | Promise<StartedCall<RunAnswer>>;

export class ProgramCalls {
  readonly #ended: EndedCall[] = [];

  get hasResults(): boolean {
    return this.#ended.length > 0;
  }

  takeResults(): ProgramProgress {
    return { ok: true, ended: this.#ended.splice(0) };
  }

  async start(
    lab: LabCore,
    id: number,
    call: ProgramCall,
    beginLine: BeginLine,
  ): Promise<ProgramProgress> {
    const begun = await begin(lab, call, beginLine);
    const end = (answer: unknown): void => void this.#ended.push({ id, type: begun.type, answer });
    if (begun.type === 'answered') end(begun.answer);
    else if (begun.type === 'again') end(null);
    else lab.waits.add(begun, end);
    // Check pending waits right away, because the next command could undo a condition that this one has just satisfied.
    if (call.type === 'run' || lab.waits.ownsTime) lab.waits.sweep();
    return this.takeResults();
  }

  async move(lab: LabCore): Promise<ProgramProgress> {
    if (!this.hasResults) await lab.waits.move();
    return this.takeResults();
  }
}

async function begin(
  lab: LabCore,
  call: ProgramCall,
  beginLine: BeginLine,
): Promise<StartedCall<unknown>> {
  switch (call.type) {
    case 'run':
      return beginLine(call.line);
    case 'until':
      return lab.beginUntil(call.condition, call.within);
    case 'step':
      return lab.beginStep((answer) => answer);
    case 'ask':
      return beginRequest(lab, ...call.asked);
  }
}
