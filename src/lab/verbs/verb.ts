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

/** Without a Region, a figure is about the first one, or on the page about the one in focus. */
interface FigureLook {
  readonly type: 'figure';
  readonly name: FigureName;
  readonly region: RegionId | null;
}

interface InsideLook {
  readonly type: 'inside';
  readonly store: NodeId;
  /** Without a Region, it is the store's first one. */
  readonly region: RegionId | null;
}

/** What was looked at, for callers that can show it better than as text. */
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
  /** Null: all words. */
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

/** What a line asks for. */
export type Action =
  /** `note` goes into the answer, not into the recording. A function gets the world before the command. */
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
  /** The commands that take the newest fault back. */
  | { readonly type: 'undo' }
  | { readonly type: 'histories'; readonly request: HistoryRequest }
  | { readonly type: 'help'; readonly word: string | null }
  /** Something is looked up: that is not recorded, and changes nothing. */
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
  /** Null asks for the list of commands. */
  | { readonly type: 'what-if'; readonly change: Change | null }
  /** The transfer runs in separate clusters and does not affect this one. */
  | { readonly type: 'compare'; readonly transfer: TransferToCompare }
  /** For the page, which runs time itself. */
  | { readonly type: 'pace'; readonly pace: Pace }
  /** A link to the recording up to a past moment, or up to now if `at` is null. */
  | { readonly type: 'link'; readonly at: Micros | null }
  | { readonly type: 'nothing' };

export type CommandAction = Extract<Action, { type: 'command' }>;

export interface Verb {
  /** Its own word comes first. */
  readonly usage: string;
  readonly aliases?: readonly string[];
  /** What it does, in one sentence. */
  readonly what: () => string;
  /** A line that runs on a cluster of three stores; help puts names of this moment into it. */
  readonly example: string;
  /** Lines that have to come before the example. */
  readonly before?: readonly string[];
  /** @throws LineProblem where the arguments make no sense. */
  readonly read: (args: Args, client: NodeId) => Action;
}

/** An action that is a command. */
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

/** TiKV does not allow an empty key either. */
export function key(args: Args, what: Argument = 'key'): Bytes {
  const token = args.key(what);
  if (token.bytes === '') throw new LineProblem(t('A key must have at least one byte.'), token);
  return token.bytes;
}
