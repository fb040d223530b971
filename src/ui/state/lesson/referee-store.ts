// Exposes the open challenge's referee, which tracks its goals, to the UI. The referee reads the same records as the
// views, so it judges exactly what is shown. It also rechecks submitted runs.

import { create } from 'zustand';
import type { ChallengeAttempt } from '../../../scenes/attempt.ts';
import type { Referee } from '../../../scenes/referee.ts';
import type { Command } from '../../../sim/command.ts';
import type { OfferEffects } from '../../../lab/console/forbidden.ts';
import { limitAdvice } from '../../../projections/topics/wording/advice.ts';
import type { World } from '../../../projections/state/world.ts';

interface AttemptState {
  /** Null if no challenge is open, or if its script is still running. */
  readonly attempt: ChallengeAttempt | null;
  /** The number of the journal record at which the challenge is won. */
  readonly winningRecord: number | null;
}

export const useAttempt = create<AttemptState>()(() => ({ attempt: null, winningRecord: null }));

/** The referee for one scene's worker. It keeps its attempt while another screen is shown. */
export interface RefereeWatcher {
  readonly attempt: () => ChallengeAttempt | null;
  /** Call these before the cluster is replaced to play the script, and after the script's last step. */
  readonly beginScript: () => void;
  readonly endScript: () => void;
  /** Returns the current referee, or one that has seen only the first `records` records. */
  readonly at: (records: number | null) => Referee | null;
  readonly whyForbidden: (world: World, offered: OfferEffects) => string | null;
  readonly hasActions: () => boolean;
  readonly stop: () => void;
}

let shown: RefereeWatcher | null = null;

/** Makes the page show this referee's attempt. */
export function showReferee(watch: RefereeWatcher | null): void {
  shown = watch;
  publishAttempt();
}

export function publishAttempt(): void {
  const attempt = shown?.attempt() ?? null;
  if (attempt === useAttempt.getState().attempt) return;
  const referee = attempt && shown?.at(null);
  limitAdvice(referee?.allowance ?? null);
  useAttempt.setState({ attempt, winningRecord: referee?.winningRecord ?? null });
}

/** The time in milliseconds at which waiting alone would win the open challenge, or null if it would not. */
export const challengeDueAt = (): number | null => shown?.at(null)?.dueAt() ?? null;

/** Why the open challenge forbids these commands, now or after the given number of records. Null if they are allowed. */
export function challengeRefusal(
  commands: readonly Command[],
  records: number | null = null,
): string | null {
  const referee = shown?.at(records);
  return referee?.hasBegun === true ? referee.refusal(...commands) : null;
}

/** The reason that the open challenge never allows this action. Null if it is allowed or no challenge is open. */
export const challengeBan = (world: World, offered: OfferEffects): string | null =>
  shown?.whyForbidden(world, offered) ?? null;

export const mayOfferLines = (world: World, lines: readonly string[]): boolean =>
  lines.every((line) => challengeBan(world, { line }) === null);
