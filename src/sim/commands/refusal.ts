// The reasons for which the simulation refuses a command, as structured data. Refused commands are not recorded, so these
// never enter the journal. projections/topics/commands/refusal-words.ts turns them into sentences.

import type { Mistake } from '../../base/expression-mistake.ts';
import type { NodeId, NodeKind } from '../../tikv/ids.ts';
import type { RecordId } from '../record-id.ts';
import type { TuneRange, Tuning } from '../../tikv/tuning.ts';

/** The tasks for which a command needs a running node. */
export type NodeTask =
  | 'commit'
  | 'request'
  | 'pass-on'
  | 'start-load'
  | 'stop-load'
  | 'continue-commit'
  | 'campaign'
  | 'admin'
  | 'set-timer'
  | 'answer'
  | 'take-over'
  | 'change-settings';

/** The refusal kinds that carry no data. */
type SimpleKind =
  | 'pd-disk-lost'
  | 'bad-disk-delay'
  | 'bad-clock-offset'
  | 'bad-clock-drift'
  | 'too-few-sides'
  | 'bad-latency'
  | 'latency-too-high'
  | 'latency-too-low'
  | 'bad-share'
  | 'bad-message-delay'
  | 'not-a-raft-message'
  | 'no-such-hold'
  | 'nothing-held'
  | 'no-timer'
  | 'bad-timer'
  | 'same-account'
  | 'bad-read-committed'
  | 'load-too-short';

/** The refusal kinds that carry only a node. */
type NodeRefusalKind =
  | 'no-such-store'
  | 'no-such-member'
  | 'already-running'
  | 'already-paused'
  | 'already-destroyed'
  | 'not-paused'
  | 'not-down'
  | 'no-commit-steps'
  | 'member-disk-lost'
  | 'cannot-join'
  | 'labeled-by-pd'
  | 'no-disk'
  | 'no-user-data'
  | 'on-two-sides'
  | 'link-to-itself'
  | 'store-still-runs';

export type CommandRefusal =
  | { readonly kind: SimpleKind }
  | { readonly kind: NodeRefusalKind; readonly node: NodeId }
  | { readonly kind: 'no-such-node'; readonly node: NodeId; readonly nodes: readonly NodeId[] }
  | {
      readonly kind: 'wrong-node-kind';
      readonly node: NodeId;
      readonly needs: NodeKind;
      readonly task: NodeTask;
    }
  | {
      readonly kind: 'node-paused' | 'node-down' | 'node-destroyed';
      readonly node: NodeId;
      readonly task: NodeTask;
    }
  | { readonly kind: 'no-pd-leader'; readonly task: NodeTask }
  | {
      readonly kind: 'no-power';
      readonly node: NodeId;
      readonly isDestroyed: boolean;
      readonly fault: 'kill' | 'pause';
    }
  | {
      readonly kind: 'store-disk-lost' | 'store-number-taken';
      readonly node: NodeId;
      readonly next: NodeId;
    }
  | { readonly kind: 'client-out-of-turn'; readonly next: NodeId }
  | {
      readonly kind:
        | 'too-many-clients'
        | 'too-many-stores'
        | 'too-many-distances'
        | 'bad-load-rate';
      readonly most: number;
    }
  | { readonly kind: 'store-number-too-high'; readonly number: number; readonly most: number }
  | { readonly kind: 'label-twice'; readonly label: string }
  | { readonly kind: 'not-in-flight' | 'not-held'; readonly message: RecordId }
  | {
      readonly kind: 'wrong-receiver';
      readonly request: string;
      readonly to: NodeId;
      readonly isForPd: boolean;
    }
  | {
      readonly kind:
        | 'no-such-rule'
        | 'already-broken'
        | 'already-in-force'
        | 'not-writable'
        | 'not-written';
      readonly rule: string;
    }
  | { readonly kind: 'bad-tuning'; readonly tuning: Tuning; readonly range: TuneRange }
  | { readonly kind: 'already-upgraded'; readonly edition: number }
  /** The expression parser and the settings validator supply their own error descriptions, in English. */
  | { readonly kind: 'bad-expression'; readonly mistake: Mistake }
  | { readonly kind: 'bad-setting'; readonly problem: string }
  /** The node's host (the worker that runs it) died while processing the command. */
  | { readonly kind: 'host-died'; readonly node: NodeId; readonly error: string };
