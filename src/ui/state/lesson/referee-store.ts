// The referee of the open challenge, on the page: it hears the same records as the views, so it judges what is seen. A
// challenge that is handed in is judged by it again.

import { create } from 'zustand';
import type { Attempt } from '../../../scenes/attempt.ts';
import type { Referee } from '../../../scenes/referee.ts';
import type { Command } from '../../../sim/command.ts';
import type { Offered } from '../../../lab/console/forbidden.ts';
import { limitAdvice } from '../../../projections/topics/wording/advice.ts';
import type { World } from '../../../projections/state/world.ts';

interface Refereed {
  /** Null: no challenge is open, or its script is still running. */
  readonly attempt: Attempt | null;
  /** The number of the record after which the picture shows the win. */
  readonly winningRecord: number | null;
}

export const useAttempt = create<Refereed>()(() => ({ attempt: null, winningRecord: null }));

/** The referee of one scene's thread. It keeps its attempt while another screen is shown. */
export interface Watch {
  readonly attempt: () => Attempt | null;
  /** The referee of the present, or one that has seen only so many records. */
  readonly at: (records: number | null) => Referee | null;
  readonly whyForbidden: (world: World, offered: Offered) => string | null;
  readonly hasActions: () => boolean;
  readonly stop: () => void;
}

let shown: Watch | null = null;

/** The page shows this referee's attempt from now on. */
export function showReferee(watch: Watch | null): void {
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

/** The millisecond at which time alone would win the open challenge; null if it would not. */
export const challengeDueAt = (): number | null => shown?.at(null)?.dueAt() ?? null;

/** Why the visitor cannot do this in the open challenge, now or after so many records; null if it is allowed. */
export function challengeRefusal(
  commands: readonly Command[],
  records: number | null = null,
): string | null {
  const referee = shown?.at(records);
  return referee?.hasBegun === true ? referee.refusal(...commands) : null;
}

/** Why the open challenge never allows what is offered; null if it does, or if none is open. */
export const challengeBan = (world: World, offered: Offered): string | null =>
  shown?.whyForbidden(world, offered) ?? null;

export const mayOfferLines = (world: World, lines: readonly string[]): boolean =>
  lines.every((line) => challengeBan(world, { line }) === null);
