// A scene: a lesson or challenge that a cluster plays, as data. Version loom/1, first part: what is done, what is waited for, what
// must be true, and one sentence for each step. Randomness is steered, not searched: timeouts, latencies and holds are
// commands, recorded like any other. There is no code in a scene, so it may come from a stranger.
//
//   format: loom/1
//   id: elect
//   title: Three stores elect a leader
//   seed: 7
//   cluster: { stores: 3 }
//   steer: [{ electionTimeout: { s1: 1200ms, s2: 1600ms, s3: 2s } }]
//   script:
//     - id: leads
//       do: [put ann 43]                       # console lines
//       until: leader('r1') == 's1'            # time moves until this holds, or for a duration such as 500ms
//       within: 5s                             # else the scene fails here; 30s where nothing is said
//       bind: { $term: "region('r1').term" }   # values to remember
//       expect: [leaders('r1').length == 1]    # must be true now
//       highlight: [store:s1, timer:s2]        # what the picture points at
//       say: S1 leads term {{$term}}.
//
// A step may ask before it shows, and a scene may end in a challenge. Both stand in the same file, so one file is a lesson,
// an exercise, a demo and a test:
//
//     - id: next
//       ask:                                   # asked before the step is played
//         question: Who will be the next leader?
//         options:
//           - { id: s2, text: S2, note: It has every write }
//           - id: s3
//             text: S3
//             note: It asks for votes first
//             world:                           # the same moment, and this answer is right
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

import type { Micros } from '../tikv/ids.ts';
import type { Text } from '../language/authored.ts';
import type { FigureName, Picture } from '../projections/pictures/views/names.ts';

export const SCENE_FORMAT = 'loom/1';

/** The `answer` of a question in a student's copy of a scene. The step is played, and no option is called right. */
export const WITHHELD = 'null';

// Untranslated: this becomes the text of a stored scene, which must be the same from every teacher's browser.
export const WITHHELD_SAY = 'The picture shows what the cluster did. Your teacher has the answer.';

/** Virtual time that one wait of a scene may take: an hour. */
export const LONGEST_WAIT: Micros = 3_600_000_000;

/** Fixes, before the first step, what would otherwise be random. */
export type Steer =
  /** How long each store waits for a leader, until its timer is set again: `{ s1: '1200ms' }`. */
  | { readonly electionTimeout: Readonly<Record<string, string>> }
  /** One way through a link, exactly, without jitter. */
  | { readonly latency: { readonly from: string; readonly to: string; readonly ms: number } }
  /** Holds every message of a kind (raft-rs's name, or `all`) as soon as it is sent. */
  | { readonly hold: { readonly kind: string; readonly from?: string; readonly to?: string } }
  /** Messages that go this way are lost. */
  | { readonly drop: { readonly from: string; readonly to: string } };

/** A scene as its author writes it. */
export interface SceneSource {
  readonly format: typeof SCENE_FORMAT;
  readonly id: string;
  readonly title: Text;
  /** How long the scene takes if you read everything. */
  readonly minutes?: number;
  readonly seed: number;
  readonly cluster: {
    readonly stores: number;
    readonly clients?: number;
    /** PD's members: 1, 3 or 5. */
    readonly pds?: number;
    /** Settings under TiKV's names. */
    readonly config?: Readonly<Record<string, number | boolean>>;
    /** Rules broken on purpose. */
    readonly mutations?: readonly string[];
    /** Keys of a bank: a judge watches that no transaction changes their total. */
    readonly accounts?: readonly string[];
  };
  /** The first step begins at the very first instant; else once the first Region has its replicas. */
  readonly start?: 'empty';
  readonly steer?: readonly Steer[];
  /** Without one, the page shows the only Region, or the whole cluster once it has several. */
  readonly picture?: Picture;
  /** The optional parts of the figure to draw. */
  readonly show?: readonly string[];
  readonly script: readonly StepSource[];
  /** What the visitor does, from the end of the script on. */
  readonly challenge?: ChallengeSource;
}

/** In this order: ask, action, do, until, bind, expect, then the picture points at `highlight` and `say` is said. */
export interface StepSource {
  readonly id: string;
  readonly ask?: AskSource;
  readonly action?: StepAction;
  readonly do?: readonly string[];
  readonly until?: string;
  readonly within?: string;
  readonly bind?: Readonly<Record<string, string>>;
  readonly expect?: readonly string[];
  readonly highlight?: readonly string[];
  /** One short sentence above `say`. */
  readonly title?: Text;
  /** Words written as `[the entry](entry:7)` wear the mark of that thing in the picture. */
  readonly say: Text;
  /** These two replace the scene's for this step. */
  readonly picture?: Picture;
  readonly show?: readonly string[];
  readonly try?: TrySource;
}

/** The step waits until the student does this. Its lines are the same whoever starts them, so the journal is too. */
export interface StepAction {
  /** The words on its button, such as “Kill S1”. */
  readonly label: Text;
  /** The thing in the picture that a click does it on, written like a highlight. */
  readonly on?: string;
}

/** Something to hold once the step has been played. Next returns to the scene's own history. */
export interface TrySource {
  /** It names the handle and asks a question. */
  readonly say: Text;
  /** Each move plays the scene again, with `do` in place of this step and those after it. Without it, moves add up. */
  readonly from?: string;
  readonly handles: readonly HandleSource[];
  /** Each is worked out again before every line that has its name. */
  readonly bind?: Readonly<Record<string, string>>;
  /** These console lines may wait, and `{{$name}}` in them is a handle's value. */
  readonly do?: readonly string[];
  readonly goal?: TryGoal;
}

export interface TryGoal {
  /** The task is achieved by a move at whose end this holds. */
  readonly when: string;
  /** It takes the place of the task, and says what the student has found. */
  readonly say: Text;
}

export type HandleValue = number | string;

export interface HandleSource {
  /** Its value is bound to this name, such as `$late`. */
  readonly name: string;
  /** Its place in the figure, such as `timer:s1`. Without one, it is a slider below the figure. */
  readonly on?: string;
  readonly values: readonly HandleValue[];
  /** The value that the scene's own history has. */
  readonly start?: HandleValue;
  /** The words on it. A list has one text for each value. */
  readonly label: Text | readonly Text[];
  /** These lines come before the try's own, if this handle was moved. */
  readonly do?: readonly string[];
}

/** A question that the step answers. */
export interface AskSource {
  readonly question: Text;
  readonly options: readonly OptionSource[];
  /** The id of the right option, or an expression that gives it once the step is played. */
  readonly answer: string;
  /** The principle behind the answer, in one sentence. */
  readonly rule?: Text;
  /** The engine's rule that the principle rests on. An id alone is short for a link to that rule. */
  readonly decidedBy?: string | RuleLink;
  /** Written in the picture at the right answer: next leader. */
  readonly tag?: Text;
}

/** Names a rule of the engine, and says which of its decisions a principle is about. */
export interface RuleLink {
  readonly rule: string;
  /** The outcome that is meant, if the rule says both yes and no during the step. */
  readonly holds?: boolean;
  /** The id of an earlier step, if the decision was made before the question. */
  readonly step?: string;
}

export interface OptionSource {
  /** A node's name rings that node in the picture. */
  readonly id: string;
  readonly text: Text;
  /** Why a learner might choose this option. */
  readonly note?: Text;
  /** Said to those who chose it, in place of the step's own `say`. */
  readonly why?: Text;
  readonly world?: WorldSource;
}

/** The run again from the question on, changed so that this answer is right. Its steps take the place of the step's own. */
export interface WorldSource {
  /** After "See what happens if": S3 wins. */
  readonly name: Text;
  readonly script: readonly Omit<StepSource, 'ask' | 'action' | 'try'>[];
}

export interface ChallengeSource {
  /** Lose a confirmed write. */
  readonly task: Text;
  /** You lost a confirmed write. */
  readonly solved: Text;
  /** Why it worked, shown after a win. From a list, the first reason whose condition holds at that moment. */
  readonly because?: Text | readonly ReasonSource[];
  readonly moment?: WinningMoment;
  readonly goals: readonly GoalSource[];
  /** What must not happen: the attempt ends there. */
  readonly never?: readonly Omit<GoalSource, 'end'>[];
  /** The first words of console lines that may be used. */
  readonly allow: readonly string[];
  /** One of these rules may be broken, such as M01. */
  readonly rules?: readonly RuleSource[];
  readonly budget?: { readonly actions?: number; readonly time?: string };
  readonly hints?: readonly Text[];
  /** Console lines that solve it, each list by itself. */
  readonly solution: readonly (readonly string[])[];
  /** Console lines that must not. Doing nothing must not, either. */
  readonly wrong?: readonly (readonly string[])[];
}

/** What the picture shows after a win, if not the challenge's own picture at the instant of the win. */
export interface WinningMoment {
  /** The picture stops just before this condition first held. */
  readonly before?: string;
  readonly figure?: FigureName;
}

export interface GoalSource {
  readonly text: Text;
  readonly when: string;
  /** It is met only while it holds, and has to hold in the end, when all others are met and nothing is under way. */
  readonly end?: true;
}

export interface ReasonSource {
  readonly text: Text;
  /** Without a condition it fits every win. */
  readonly when?: string;
}

export interface RuleSource {
  readonly rule: string;
  /** Never vote for an older log. */
  readonly text: Text;
}

/** Fields that may be left out are there, or null. */
type Whole<T, Nullable extends keyof T = never> = Required<Omit<T, Nullable>> & {
  readonly [Field in Nullable]-?: Exclude<T[Field], undefined> | null;
};

/** A scene that was read and can be played: everything is there. `sceneText` shows one of its texts. */
export interface Scene extends Omit<
  Whole<SceneSource, 'minutes' | 'picture' | 'start'>,
  'cluster' | 'script' | 'challenge' | 'show'
> {
  /** A scene without it has no such field, so that the text of a stored scene stays the same. */
  readonly show?: readonly string[];
  readonly cluster: Required<SceneSource['cluster']>;
  readonly script: readonly Step[];
  readonly challenge: Challenge | null;
}

export interface Step
  extends
    Omit<Whole<StepSource, 'until' | 'title'>, 'ask' | 'action' | 'picture' | 'show' | 'try'>,
    Pick<StepSource, 'action' | 'picture' | 'show'> {
  readonly ask: Ask | null;
  readonly try?: Try;
}

export interface Try extends Omit<TrySource, 'handles' | 'do'> {
  readonly handles: readonly Handle[];
  readonly do: readonly string[];
}

export interface Handle extends Omit<HandleSource, 'do'> {
  readonly do: readonly string[];
}

export interface Ask
  extends
    Omit<Whole<AskSource, 'rule' | 'tag'>, 'options' | 'decidedBy'>,
    Pick<AskSource, 'decidedBy'> {
  readonly options: readonly Option[];
}

export interface Option extends Omit<Whole<OptionSource, 'note' | 'why'>, 'world'> {
  readonly world: OtherWorld | null;
}

export interface OtherWorld {
  readonly name: Text;
  readonly script: readonly Step[];
}

export interface Challenge
  extends
    Omit<Required<ChallengeSource>, 'budget' | 'because' | 'moment'>,
    Pick<ChallengeSource, 'moment'> {
  readonly because: readonly ReasonSource[];
  readonly budget: { readonly actions: number | null; readonly time: string | null };
}

/** Checks nothing by itself: gives a scene in the sources its type. */
export const defineScene = (scene: SceneSource): SceneSource => scene;
