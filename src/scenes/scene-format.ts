// The file format for scenes. A scene describes a lesson or challenge as data. Each step says what to do, what to
// wait for, what must then be true, and what to tell the student. Authors need not search for a lucky seed: they fix
// timeouts, latencies and held messages with commands, which are recorded like any others. A scene contains no code, so
// it is safe to open one from a stranger.
//
//   format: loom/2
//   id: elect
//   title: Three stores elect a leader
//   edition: 7
//   seed: 7
//   cluster: { stores: 3 }
//   steer: [{ electionTimeout: { s1: 1200ms, s2: 1600ms, s3: 2s } }]
//   script:
//     - id: leads
//       do: [put ann 43]                       # console lines
//       until: leader('r1') == 's1'            # time moves until this holds, or for a duration such as 500ms
//       within: 5s                             # the scene fails if it takes longer; the default is 30s
//       bind: { $term: "region('r1').term" }   # values to remember
//       expect: [leaders('r1').length == 1]    # must be true now
//       highlight: [store:s1, timer:s2]        # what the picture points at
//       say: S1 leads term {{$term}}.
//
// A step may ask a question before it is played, and a scene may end in a challenge. Both go in the same file, so one
// file can serve as a lesson, an exercise, a demo and a test:
//
//     - id: next
//       ask:                                   # asked before the step is played
//         question: Who will be the next leader?
//         options:
//           - { id: s2, text: S2, note: It has every write }
//           - id: s3
//             text: S3
//             note: It asks for votes first
//             world:                           # an alternative run in which this answer is right
//               name: S3 wins
//               script:
//                 - id: wins
//                   do: [mutate M01 on]
//                   until: leader('r1') != null
//                   say: S3 wins, and joe is gone.
//         answer: leader('r1')                 # the id of the right option, once the step is played
//         rule: A store never votes for a log that is older than its own.
//         decidedBy: raft/vote-log             # the engine's rule that this principle rests on
//       until: leader('r1') != null
//       say: S3 did ask first. But S2 did not vote for it, because S3 does not have joe.
//   challenge: { task: …, goals: […], allow: […], solution: […] }

import { LESSON_FORMATS } from '../lab/dialects/meanings.ts';
import type { Mode } from '../sim/mark.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import type { Micros } from '../tikv/ids.ts';
import type { LocalizedText } from '../language/authored.ts';
import type { FigureName, Picture } from '../projections/pictures/views/names.ts';
import type { KeySpace } from '../tikv/raftstore/key-space.ts';

export type SceneFormat = keyof typeof LESSON_FORMATS;

export const SCENE_FORMATS = Object.keys(LESSON_FORMATS) as readonly SceneFormat[];

/** The format of new scenes. */
export const SCENE_FORMAT: SceneFormat = 'loom/2';

/** The format of the built-in scenes, and of whatever else needs raw sample keys that convert. */
export const FIRST_SCENE_FORMAT: SceneFormat = 'loom/1';

/** Replaces a question's `answer` in a student's copy. The step is still played, but no option is marked as right. */
export const WITHHELD = 'null';

// Untranslated: this is stored in the scene, which must be identical regardless of the teacher's language.
export const WITHHELD_SAY = 'The picture shows what the cluster did. Your teacher has the answer.';

// Untranslated: this is stored in the scene, as `WITHHELD_SAY` is. It is for a step whose answer is shown but not explained.
export const UNEXPLAINED_SAY = 'The picture shows what the cluster did.';

/** The longest that a single wait in a scene may take: one hour of virtual time. */
export const LONGEST_WAIT: Micros = 3_600_000_000;

/** The most keys that the bank's picture shows as accounts. */
export const ACCOUNTS_SHOWN = 4;

/** A setup instruction that runs before the first step. It controls timers or messages to make a scene predictable. */
export type Steer =
  /** Sets each store's election timeout, as in `{ s1: '1200ms' }`. It applies until the store's timer is set again. */
  | { readonly electionTimeout: Readonly<Record<string, string>> }
  /** Gives one direction of a link an exact latency, without jitter. */
  | { readonly latency: { readonly from: string; readonly to: string; readonly ms: number } }
  /** Holds every message of a kind (raft-rs's name, or `all`) as soon as it is sent. */
  | { readonly hold: { readonly kind: string; readonly from?: string; readonly to?: string } }
  /** Drops all messages in one direction of a link. */
  | { readonly drop: { readonly from: string; readonly to: string } };

/** A scene as its author writes it. */
export interface SceneSource {
  readonly format: SceneFormat;
  readonly id: string;
  readonly title: LocalizedText;
  /** How long the scene takes for a student who reads everything. */
  readonly minutes?: number;
  /** The edition (engine version) that the scene was written for. Use `editionOf` to apply the default. */
  readonly edition?: number;
  /** The kind of key that every plain line means. By default, a line acts on a key as the kind that it is. */
  readonly api?: KeySpace;
  /** Whether lines do not wait, so that only `until` and `wait` move time. Use `linesWait` to apply the default. */
  readonly manualTime?: boolean;
  readonly seed: number;
  readonly cluster: {
    readonly stores: number;
    readonly clients?: number;
    /** The number of PD members: 1, 3 or 5. */
    readonly pds?: number;
    /** Configuration overrides, keyed by the setting's name, such as `raftstore.prevote`. */
    readonly config?: Readonly<Record<string, number | boolean>>;
    /** The deliberate bugs that the cluster starts with, such as `M06`. */
    readonly mutations?: readonly string[];
    /** The keys that hold bank balances. Loom checks that no transaction changes their total. */
    readonly accounts?: readonly string[];
  };
  /** With `empty`, the first step begins at time zero. By default, it begins once the first Region has its replicas. */
  readonly start?: 'empty';
  readonly steer?: readonly Steer[];
  /** Hidden console lines that populate the cluster before the first step. They may wait. */
  readonly setup?: readonly string[];
  /** The view to show. Defaults to the cluster. */
  readonly picture?: Picture;
  /** The optional parts of the figure to draw. */
  readonly show?: readonly string[];
  readonly script: readonly StepSource[];
  /** A task for the student, which begins when the script ends. */
  readonly challenge?: ChallengeSource;
}

/** A step runs `ask`, `action`, `setup`, `do`, `until`, `bind` and `expect` in that order, then shows `highlight` and `say`. */
export interface StepSource {
  readonly id: string;
  /** The title of a chapter that begins with this step. */
  readonly chapter?: LocalizedText;
  readonly ask?: AskSource;
  readonly action?: StepAction;
  /** Hidden console lines that prepare the step. They may wait. */
  readonly setup?: readonly string[];
  /** Console lines. In `loom/2`, they may wait, and a script's `expect`, `point`, `hide` and `show` may come between them. */
  readonly do?: readonly string[];
  readonly until?: string;
  readonly within?: string;
  readonly bind?: Readonly<Record<string, string>>;
  readonly expect?: readonly string[];
  readonly highlight?: readonly string[];
  /** The step's heading: one short sentence, shown above the text in `say`. */
  readonly title?: LocalizedText;
  /**
   * The step's text. A link such as `[the entry](entry:7)` is styled to match that item in the picture. In `loom/2`, a
   * step without one shows Loom's own headline.
   */
  readonly say?: LocalizedText;
  /** Whether `title` and `say` are shown as written, without placeholders or links. */
  readonly verbatim?: boolean;
  /** `picture` and `show` override the scene's values for this step. */
  readonly picture?: Picture;
  readonly show?: readonly string[];
  /** The keys that the picture `bank` shows in this step, in place of the cluster's accounts. */
  readonly keys?: readonly string[];
  readonly try?: TrySource;
  /** A transaction schedule to show as the step's picture. It does not run on the scene's cluster. */
  readonly schedule?: StepSchedule;
}

/**
 * The ways to show a schedule. In `turns` the student picks which transaction goes next, and in `crash` which client
 * crashes and when. `orders` and `crashes` show all possible choices at once.
 */
export const SCHEDULE_SHOWS = ['run', 'turns', 'orders', 'crash', 'crashes'] as const;

export interface StepSchedule {
  /** The name of an example, or a schedule in its notation. */
  readonly text: string;
  readonly mode: Mode;
  readonly show: (typeof SCHEDULE_SHOWS)[number];
  /** Additional isolation modes to compare. The `orders` view shows one row for each. */
  readonly compare?: readonly Mode[];
}

/**
 * An action that the student must take before the step is played. It only triggers the step's `do` lines, so the journal
 * is the same as when the scene plays automatically.
 */
export interface StepAction {
  /** The button's label, such as “Kill S1”. */
  readonly label: LocalizedText;
  /** An item in the picture that the student can click instead of the button, such as `store:s1`. */
  readonly on?: string;
}

/**
 * An exercise after a step, in which the student experiments with controls called handles. The Next button discards the
 * experiment and continues the lesson.
 */
export interface TrySource {
  /** The task for the student. It should name the handle and ask a question. */
  readonly say: LocalizedText;
  /**
   * The id of the step to rewind to. Whenever the student moves a handle, the scene is replayed up to that step, and
   * `do` runs in place of the remaining steps. Without `from`, each move continues where the previous one ended.
   */
  readonly from?: string;
  readonly handles: readonly HandleSource[];
  /** Variables for use in `do`, each defined by an expression. It is evaluated again before each line that uses it. */
  readonly bind?: Readonly<Record<string, string>>;
  /**
   * The console commands to run whenever the student moves a handle. They may use `wait`, and `{{$name}}` is replaced
   * with a handle's value.
   */
  readonly do?: readonly string[];
  readonly goal?: TryGoal;
}

export interface TryGoal {
  /** The condition for success. It is checked after the student has moved a handle and the commands have run. */
  readonly when: string;
  /** Replaces the task's text once the goal is met, and explains what the student has discovered. */
  readonly say: LocalizedText;
}

export type HandleValue = number | string;

export interface HandleSource {
  /** The handle's value is bound to this name, such as `$late`. */
  readonly name: string;
  /** Where the handle appears in the figure, such as `timer:s1`. By default, it is a slider below the figure. */
  readonly on?: string;
  readonly values: readonly HandleValue[];
  /** The handle's initial value, which corresponds to what happened in the scene itself. */
  readonly start?: HandleValue;
  /** The handle's label, or a list with one label for each value. */
  readonly label: LocalizedText | readonly LocalizedText[];
  /** Console commands to run if this handle was moved. They run before the commands in `TrySource.do`. */
  readonly do?: readonly string[];
}

/** A multiple-choice question that the student answers before the step is played. */
export interface AskSource {
  readonly question: LocalizedText;
  readonly options: readonly OptionSource[];
  /** The id of the correct option, or an expression that evaluates to it after the step is played. */
  readonly answer: string;
  /** The principle behind the answer, in one sentence. */
  readonly rule?: LocalizedText;
  /** The rule in the engine that decides the answer. A string is shorthand for `{ rule: id }`. */
  readonly decidedBy?: string | RuleLink;
  /** A short label that the picture shows next to the right answer, such as “next leader”. */
  readonly tag?: LocalizedText;
}

/** Links a question to a rule of the engine, and selects the evaluation of that rule that explains the answer. */
export interface RuleLink {
  readonly rule: string;
  /** Selects the evaluation with this result, for a rule that is true at some times during the step and false at others. */
  readonly holds?: boolean;
  /** The id of the step in which the rule was evaluated, if that happened before the question. */
  readonly step?: string;
}

export interface OptionSource {
  /** Identifies the option. If it is a node's name, the picture draws a ring around that node. */
  readonly id: string;
  readonly text: LocalizedText;
  /** Why a student might choose this option. */
  readonly note?: LocalizedText;
  /** Students who chose this option see this text instead of the step's `say`. */
  readonly why?: LocalizedText;
  readonly world?: AlternativeRunSource;
}

/** An alternative run in which this option is the right answer. Its script replaces the step that asks the question. */
export interface AlternativeRunSource {
  /** The run's name, such as “S3 wins”. It must complete the phrase “See what happens if”. */
  readonly name: LocalizedText;
  readonly script: readonly Omit<StepSource, 'ask' | 'action' | 'try'>[];
}

export interface ChallengeSource {
  /** The student's task, such as “Lose a confirmed write.” */
  readonly task: LocalizedText;
  /** The headline after a win, such as “You lost a confirmed write.” */
  readonly solved: LocalizedText;
  /** Explains why the student's solution worked. If this is a list, the page shows the first reason whose condition holds. */
  readonly because?: LocalizedText | readonly ReasonSource[];
  readonly moment?: WinningMoment;
  readonly goals: readonly GoalSource[];
  /** The attempt fails as soon as one of these conditions holds. */
  readonly never?: readonly Omit<GoalSource, 'end' | 'then'>[];
  /** The console commands that the student may use, each named by its first word. */
  readonly allow: readonly string[];
  /** The rules or mutations, such as M01, from which the student may pick one to break. */
  readonly rules?: readonly RuleSource[];
  readonly budget?: { readonly actions?: number; readonly time?: string };
  readonly hints?: readonly LocalizedText[];
  /** Sample solutions. Each is a list of console lines that solves the challenge. */
  readonly solution: readonly (readonly string[])[];
  /** Lists of console lines that must not solve the challenge. Doing nothing must not solve it either. */
  readonly wrong?: readonly (readonly string[])[];
}

/** Overrides what is shown after a win. The default is the challenge's picture at the instant of the win. */
export interface WinningMoment {
  /** A condition. If it is given, the picture shows the cluster just before the condition first became true. */
  readonly before?: string;
  readonly figure?: FigureName;
}

export interface GoalSource {
  readonly text: LocalizedText;
  readonly when: string;
  /**
   * Normally, a goal stays met once its condition has held. With `end`, the condition must still hold when all other
   * goals are met and the cluster has settled.
   */
  readonly end?: true;
  /** With `then`, the goal counts only if its condition becomes true while the previous goal is met. */
  readonly then?: true;
}

export interface ReasonSource {
  readonly text: LocalizedText;
  /** The condition under which this explanation is shown. If it is omitted, the explanation applies to every win. */
  readonly when?: string;
}

export interface RuleSource {
  readonly rule: string;
  /** The rule in plain words, such as “Never vote for an older log.” */
  readonly text: LocalizedText;
}

/** Makes all fields of `T` required, except those in `Optional`. The fields in `Nullable` may be null. */
type Complete<T, Nullable extends keyof T, Optional extends keyof T = never> = Required<
  Omit<T, Nullable | Optional>
> &
  Pick<T, Optional> & { readonly [Field in Nullable]-?: Exclude<T[Field], undefined> | null };

/**
 * A validated scene with its defaults filled in. `show` gets no default, because that would change stored scenes. Use
 * `sceneText` to display one of the scene's texts.
 */
export interface Scene extends Complete<
  Omit<SceneSource, 'cluster' | 'script' | 'challenge'>,
  'minutes' | 'picture' | 'start',
  'show' | 'setup' | 'edition' | 'api' | 'manualTime'
> {
  readonly cluster: Required<SceneSource['cluster']>;
  readonly script: readonly SceneStep[];
  readonly challenge: Challenge | null;
}

export interface SceneStep extends Complete<
  Omit<StepSource, 'ask' | 'try'>,
  'until' | 'title' | 'say',
  'action' | 'picture' | 'show' | 'keys' | 'setup' | 'schedule' | 'chapter' | 'verbatim'
> {
  readonly ask: SceneQuestion | null;
  readonly try?: StepTry;
}

export interface StepTry extends Omit<TrySource, 'handles' | 'do'> {
  readonly handles: readonly TryHandle[];
  readonly do: readonly string[];
}

export interface TryHandle extends Omit<HandleSource, 'do'> {
  readonly do: readonly string[];
}

export interface SceneQuestion extends Complete<
  Omit<AskSource, 'options'>,
  'rule' | 'tag',
  'decidedBy'
> {
  readonly options: readonly SceneOption[];
}

export interface SceneOption extends Omit<Complete<OptionSource, 'note' | 'why'>, 'world'> {
  readonly world: AlternativeRun | null;
}

export interface AlternativeRun {
  readonly name: LocalizedText;
  readonly script: readonly SceneStep[];
}

export interface Challenge extends Complete<
  Omit<ChallengeSource, 'budget' | 'because'>,
  never,
  'moment'
> {
  readonly because: readonly ReasonSource[];
  readonly budget: { readonly actions: number | null; readonly time: string | null };
}

/** Declares a built-in scene without validating it. It uses the newest engine, as tests replay it on every change. */
export const defineScene = (scene: Omit<SceneSource, 'format' | 'edition'>): SceneSource => ({
  format: FIRST_SCENE_FORMAT,
  ...scene,
  edition: NEWEST_EDITION,
});

/** The engine version for scenes that do not specify one. Never change one, or stored scenes would play differently. */
export const DEFAULT_SCENE_EDITIONS: Readonly<Record<SceneFormat, number>> = {
  'loom/1': 5,
  'loom/2': 7,
};

/** Returns the engine version that the scene is pinned to, so that engine fixes cannot invalidate its texts and answers. */
export const editionOf = ({ format, edition }: Scene): number =>
  edition ?? DEFAULT_SCENE_EDITIONS[format];

/** Whether each of the scene's lines takes effect before the next, except in a step with `until`. */
export const linesWait = ({ format, manualTime }: Scene): boolean =>
  LESSON_FORMATS[format].waits && manualTime !== true;

/** Whether the scene's steps may be written as a script's are: with waits and story lines, and without `say`. */
export const tellsStories = ({ format }: Pick<Scene, 'format'>): boolean =>
  format !== FIRST_SCENE_FORMAT;
