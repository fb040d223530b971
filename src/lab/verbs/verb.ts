// Defines `Verb`, which describes one console command (its usage, help text and parser), and `LineAction`, the result
// of parsing a console line.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { PlannedRequest } from '../commands/zone-fault.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import type {
  ExplainedTrace,
  TraceSubject,
} from '../../projections/explanations/why/explained-trace.ts';
import type { WhyAnswer } from '../../projections/explanations/why/why.ts';
import type { Bottleneck } from '../../projections/state/bottleneck.ts';
import type { TrafficMeasure } from '../../projections/topics/traffic/measure.ts';
import type { World } from '../../projections/state/world.ts';
import type { Query } from '../../projections/topics/journal/search.ts';
import type { Comparison, TransferToCompare } from '../compare/compare.ts';
import type { ArgumentName } from '../syntax/argument-words.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import type { RecordingEdit } from '../../sim/rebase.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { FigureName } from '../../projections/pictures/views/names.ts';
import type * as reports from './reports.ts';

/**
 * A request to show a figure. If `region` is null, the console describes the first Region, and the page draws the
 * Region that is in focus.
 */
interface FigureQuery {
  readonly type: 'figure';
  readonly name: FigureName;
  readonly region: RegionId | null;
}

interface InsideQuery {
  readonly type: 'inside';
  readonly store: NodeId;
  /** The Region to show, or null for the store's first Region. */
  readonly region: RegionId | null;
}

/** The structured result of a query, for callers that can display more than plain text. */
export type QueryResult =
  | { readonly type: 'versions'; readonly key: Bytes }
  /** A snapshot of all keys at one timestamp. */
  | { readonly type: 'snapshot'; readonly timestamp: number }
  | { readonly type: 'comparison'; readonly comparison: Comparison }
  | { readonly type: 'why'; readonly answer: WhyAnswer }
  | ({ readonly type: 'trace'; readonly subject: TraceSubject } & ExplainedTrace)
  | { readonly type: 'traffic'; readonly measure: TrafficMeasure; readonly bottleneck: Bottleneck }
  | FigureQuery
  | (InsideQuery & { readonly region: RegionId })
  /** Help on `word`, or on all verbs if it is null. */
  | { readonly type: 'help'; readonly word: string | null };

/** A request to run or stop the simulation, or to set its speed in virtual microseconds per real second. */
export type Pace =
  | { readonly type: 'run' }
  | { readonly type: 'stop' }
  | { readonly type: 'speed'; readonly speed: Micros | 'max' };

/** A request to list or manage a cluster's histories, which are its alternative timelines. */
export type HistoryRequest =
  | { readonly type: 'list' }
  | { readonly type: 'back'; readonly at: Micros }
  | { readonly type: 'open' | 'delete'; readonly number: number }
  | { readonly type: 'name'; readonly number: number; readonly name: string };

/** The change that `what-if` makes to a recorded run before replaying it. */
export type WhatIfChange = CommandChange | RuleChange;

/** Switches `rule` off on every node, starting at the time `at`. */
export interface RuleChange {
  readonly type: 'rule-off';
  readonly rule: string;
  readonly at: Micros;
}

/** A change to one recorded command. `index` is zero-based, although the console numbers commands from 1. */
export type CommandChange =
  | Extract<RecordingEdit, { type: 'remove' | 'move' }>
  /** Moves a `kill c1 at STEP` command to a different step of the commit protocol. */
  | { readonly type: 'step'; readonly index: number; readonly step: CommitStep };

/** The result of parsing a console line. */
export type LineAction =
  /**
   * Sends a command to the cluster. `note` is extra console output, and is not recorded. If it is a function, it
   * receives the cluster's state from before the command.
   */
  | {
      readonly type: 'command';
      readonly command: Command;
      readonly note?: string | ((world: World) => string | Promise<string>);
    }
  | { readonly type: 'try'; readonly request: PlannedRequest }
  | { readonly type: 'wait'; readonly for: Micros }
  /** Runs the cluster until `expression` is true. `from` is the expression's offset in the console line. */
  | {
      readonly type: 'until';
      readonly expression: string;
      readonly from: number;
      readonly within: Micros | null;
    }
  | { readonly type: 'settle'; readonly within: Micros | null }
  | { readonly type: 'step'; readonly stopsBefore?: true }
  /** Issues the commands that reverse the most recent fault. */
  | { readonly type: 'undo' }
  | { readonly type: 'histories'; readonly request: HistoryRequest }
  | { readonly type: 'help'; readonly word: string | null }
  /** A read-only query, which is not recorded. `tell` returns the answer as text, and `look` is its structured form. */
  | {
      readonly type: 'look';
      readonly tell: (query: Query) => string | Promise<string>;
      readonly look?: QueryResult;
    }
  | { readonly type: 'why'; readonly subject: WhySubject | null }
  | { readonly type: 'trace'; readonly subject: TraceSubject }
  | { readonly type: 'traffic'; readonly seconds: number }
  | FigureQuery
  | InsideQuery
  /** Replays the run with one change. If `change` is null, it lists the run's commands instead. */
  | { readonly type: 'what-if'; readonly change: WhatIfChange | null }
  /** Compares ways to commit a bank transfer. Each runs in a separate cluster, so this cluster is not affected. */
  | { readonly type: 'compare'; readonly transfer: TransferToCompare }
  /** Runs, stops or changes the speed of the simulation. The page does this, because it drives virtual time. */
  | { readonly type: 'pace'; readonly pace: Pace }
  /** A link to the recording up to a past moment, or up to now if `at` is null. */
  | { readonly type: 'link'; readonly at: Micros | null }
  | { readonly type: 'nothing' };

export type CommandAction = Extract<LineAction, { type: 'command' }>;

export interface Verb {
  /** The verb's syntax, starting with its name. */
  readonly usage: string;
  readonly aliases?: readonly string[];
  /** Returns the command's help text. */
  readonly what: () => string;
  /** An example that works on a three-store cluster. `help` substitutes a real message ID and the current leader. */
  readonly example: string;
  /** Console lines that must run first for the example to work. */
  readonly before?: readonly string[];
  /** Set if this verb never issues a command, so that every challenge allows it. */
  readonly isFree?: true;
  /** For a verb that can both query and modify the cluster: an example query, and the keywords that make it modify. */
  readonly mixed?: { readonly example: string; readonly changes: readonly string[] };
  /** @throws LineProblem if the arguments are invalid. */
  readonly read: (args: Args, client: NodeId) => LineAction;
}

export const toAction = (command: Command): CommandAction => ({ type: 'command', command });

export type QueryReports = typeof reports;

/** Creates a read-only action, which answers by calling `tell` with the cluster's state. */
export const toQuery = (
  tell: (world: World, reports: QueryReports, query: Query) => string | Promise<string>,
  look?: QueryResult,
): LineAction => ({
  type: 'look',
  tell: async (query) => tell(query.world, await import('./reports.ts'), query),
  ...(look && { look }),
});

const ANY_NODE = ['store', 'pd', 'client'] as const;

export const anyNode = (args: Args): NodeId => args.node(ANY_NODE);

/** Reads a key, and rejects an empty one, as TiKV does. */
export function key(args: Args, what: ArgumentName = 'key'): Bytes {
  const token = args.key(what);
  if (token.bytes === '') throw new LineProblem(t('A key must have at least one byte.'), token);
  return token.bytes;
}
