// What somebody did, kept as facts. Its sentence depends on who it was, which only the page knows.

import type { Command } from '../../sim/command.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import type { WithPds } from './format.ts';
import type { Flight } from './messages.ts';

/** What a node was doing when a command stopped it. */
export type Standing =
  | { readonly type: 'leader'; readonly term: number }
  | { readonly type: 'pd-leader' | 'paused' | 'candidate' };

/** All that a command's line says about the moment before the command. */
export interface Circumstances extends WithPds {
  /** The member that answered for PD. */
  readonly pd: NodeId;
  readonly standing: Standing | null;
  /** The message that the command names, if it was still known. */
  readonly flight: Pick<Flight, 'from' | 'to' | 'message'> | null;
  /** The command gives its links the latency that was normal for them. */
  readonly restoresLinks?: true;
}

export interface GivenCommand extends Circumstances {
  readonly command: Command;
  /** Loom gave it to prepare an action, whoever asked for that action. */
  readonly isSetup?: true;
}

export type Act =
  | { readonly type: 'command'; readonly given: GivenCommand }
  /** PD planned an operator, perhaps because somebody asked for it. */
  | { readonly type: 'operator'; readonly plan: OperatorPlan };
