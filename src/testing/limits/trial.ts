// Shared helpers for the trials that test the limits listed in the manual. `rows.ts` pairs each row with its trials.

import { startInMemory, type Lab } from '../../package/library.ts';

/** Attempts an action of this size. Returns null on success, or else the message that the user sees. */
export type Trial = (size: number) => Promise<string | null> | string | null;

/** Maps each limit in the manual to the trials that test it, or to the reason it cannot be tested quickly. */
export type Trials = Readonly<Record<string, Readonly<Record<string, Trial>> | string>>;

type Outcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly reason: string }
  | { readonly ok: false; readonly error: { readonly message: string } };

export function refusalOf(outcome: Outcome): string | null {
  if (outcome.ok) return null;
  return 'reason' in outcome ? outcome.reason : outcome.error.message;
}

export const rejectionOf = (work: Promise<unknown>): Promise<string | null> =>
  work.then(
    () => null,
    (error: Error) => error.message,
  );

/** Returns the trial result for a limit that truncates instead of rejecting: null if everything was kept. */
export const cutTo = (kept: number | undefined, size: number): string | null =>
  kept === size ? null : `Loom kept ${kept}.`;

export const times = <T>(length: number, make: (i: number) => T): T[] =>
  Array.from({ length }, (_, i) => make(i));

export const keys = (count: number): string[] => times(count, (i) => `k${i}`);

/** Runs the console lines, and returns the reason for the first rejection, or null if there is none. */
export async function runLines(lab: Lab, lines: readonly string[]): Promise<string | null> {
  for (const line of lines) {
    const answer = await lab.run(line);
    if (!answer.ok) return answer.reason;
  }
  return null;
}

/** Starts a one-store cluster, waits for its leader, and runs these lines. Throws if one is rejected. */
export async function clusterAfter(...lines: string[]): Promise<Lab> {
  const lab = await startInMemory({ cluster: { stores: 1 } });
  const refusal = await runLines(lab, ['wait 3s', ...lines]);
  if (refusal !== null) throw new Error(refusal);
  return lab;
}
