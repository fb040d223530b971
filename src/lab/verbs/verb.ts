// The type of a console verb: its usage, its description, and how its arguments become an action.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { Wish } from '../../projections/explanations/actions/offer.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import type { Traced, TraceSubject } from '../../projections/explanations/why/traced.ts';
import type { WhyAnswer } from '../../projections/explanations/why/why.ts';
import type { Bottleneck } from '../../projections/state/bottleneck.ts';
import type { TrafficMeasure } from '../../projections/topics/traffic/measure.ts';
import type { World } from '../../projections/state/world.ts';
import type { Asked } from '../../projections/topics/journal/search.ts';
import type { Comparison, TransferToCompare } from '../compare/compare.ts';
import type { Argument } from '../syntax/argument-words.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import type { Edit } from '../../sim/rebase.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { FigureName } from '../../projections/pictures/views/names.ts';

/** If `region` is null, the text describes the first Region, and the page draws the Region that is in focus. */
interface FigureLook {
  readonly type: 'figure';
  readonly name: FigureName;
  readonly region: RegionId | null;
}

interface InsideLook {
  readonly type: 'inside';
  readonly store: NodeId;
  /** Null selects the store's first Region. */
  readonly region: RegionId | null;
}

/** The structured result of a query, for callers that can display more than plain text. */
export type Look =
  | { readonly type: 'versions'; readonly key: Bytes }
  /** All keys at one timestamp. */
  | { readonly type: 'snapshot'; readonly timestamp: number }
  | { readonly type: 'comparison'; readonly comparison: Comparison }
  | { readonly type: 'why'; readonly answer: WhyAnswer }
  | ({ readonly type: 'trace'; readonly subject: TraceSubject } & Traced)
  | { readonly type: 'traffic'; readonly measure: TrafficMeasure; readonly bottleneck: Bottleneck }
  | FigureLook
  | (InsideLook & { readonly region: RegionId })
  /** If `word` is null, the help covers all verbs. */
  | { readonly type: 'help'; readonly word: string | null };

/** Run, stop, or run at another speed, in virtual microseconds per wall second. */
export type Pace =
  | { readonly type: 'run' }
  | { readonly type: 'stop' }
  | { readonly type: 'speed'; readonly speed: Micros | 'max' };

/** What a console line asks of a cluster's histories. */
export type HistoryRequest =
  | { readonly type: 'list' }
  | { readonly type: 'back'; readonly at: Micros }
  | { readonly type: 'open' | 'delete'; readonly number: number }
  | { readonly type: 'name'; readonly number: number; readonly name: string };

/** What `what-if` changes. */
export type Change = CommandChange | RuleChange;

/** Every node runs without this rule from this time on. */
export interface RuleChange {
  readonly type: 'rule-off';
  readonly rule: string;
  readonly at: Micros;
}

/** `index` counts from 0, although people count commands from 1. */
export type CommandChange =
  | Extract<Edit, { type: 'remove' | 'move' }>
  /** For `kill c1 at STEP`, whose moment is a step of a commit and not a time. */
  | { readonly type: 'step'; readonly index: number; readonly step: CommitStep };

/** The result of parsing a console line. */
export type Action =
  /**
   * `note` is added to the answer, but is not recorded. If it is a function, it receives the world as it was before the
   * command.
   */
  | {
      readonly type: 'command';
      readonly command: Command;
      readonly note?: string | ((world: World) => string | Promise<string>);
    }
  | { readonly type: 'try'; readonly wish: Wish }
  | { readonly type: 'wait'; readonly for: Micros }
  /** `from` is where the expression begins in the line. */
  | {
      readonly type: 'until';
      readonly expression: string;
      readonly from: number;
      readonly within: Micros | null;
    }
  | { readonly type: 'step'; readonly stopsBefore?: true }
  /** Issues the commands that reverse the most recent fault. */
  | { readonly type: 'undo' }
  | { readonly type: 'histories'; readonly request: HistoryRequest }
  | { readonly type: 'help'; readonly word: string | null }
  /** A query, which changes nothing and is not recorded. `tell` produces its answer. */
  | {
      readonly type: 'look';
      readonly tell: (asked: Asked) => string | Promise<string>;
      readonly look?: Look;
    }
  | { readonly type: 'why'; readonly subject: WhySubject | null }
  | { readonly type: 'trace'; readonly subject: TraceSubject }
  | { readonly type: 'traffic'; readonly seconds: number }
  | FigureLook
  | InsideLook
  /** If `change` is null, the answer lists the run's commands. */
  | { readonly type: 'what-if'; readonly change: Change | null }
  /** The transfer runs in separate clusters and does not affect this one. */
  | { readonly type: 'compare'; readonly transfer: TransferToCompare }
  /** The page carries out this action, because it controls how fast virtual time passes. */
  | { readonly type: 'pace'; readonly pace: Pace }
  /** A link to the recording up to a past moment, or up to now if `at` is null. */
  | { readonly type: 'link'; readonly at: Micros | null }
  | { readonly type: 'nothing' };

export type CommandAction = Extract<Action, { type: 'command' }>;

export interface Verb {
  /** The verb's syntax, starting with its name. */
  readonly usage: string;
  readonly aliases?: readonly string[];
  /** What it does, in one sentence. */
  readonly what: () => string;
  /** A line that works on a cluster of three stores. `help` substitutes a real message and the current leader. */
  readonly example: string;
  /** Lines that have to come before the example. */
  readonly before?: readonly string[];
  /** @throws LineProblem if the arguments are invalid. */
  readonly read: (args: Args, client: NodeId) => Action;
}

/** Wraps a command in an action. */
export const does = (command: Command): CommandAction => ({ type: 'command', command });

/** An action that only looks something up in the world. */
export const looks = <T>(
  tell: (world: World, of: T, asked: Asked) => string | Promise<string>,
  of: T,
  look?: Look,
): Action => ({
  type: 'look',
  tell: (asked) => tell(asked.world, of, asked),
  ...(look && { look }),
});

const ANY_NODE = ['store', 'pd', 'client'] as const;

export const anyNode = (args: Args): NodeId => args.node(ANY_NODE);

/** Reads a key, and rejects an empty one, as TiKV does. */
export function key(args: Args, what: Argument = 'key'): Bytes {
  const token = args.key(what);
  if (token.bytes === '') throw new LineProblem(t('A key must have at least one byte.'), token);
  return token.bytes;
}
