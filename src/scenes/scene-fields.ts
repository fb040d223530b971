// A short description of each field of a scene, for the editor and the manual. A missing field is a compile error.

import type {
  AskSource,
  ChallengeSource,
  GoalSource,
  OptionSource,
  ReasonSource,
  RuleSource,
  SceneSource,
  StepSource,
  WorldSource,
} from './scene-format.ts';
import { HIGHLIGHTS } from './scene-refs.ts';

type Says<T> = Readonly<Record<keyof T, string>>;

const scene: Says<SceneSource> = {
  format: '`loom/1`',
  id: 'a short name of lowercase letters, digits and hyphens',
  title: 'the question that a visitor can answer afterwards',
  minutes: 'how long it takes if you read everything',
  seed: 'any whole number. The same seed gives the same history',
  cluster: 'how many stores and clients, and their settings',
  start:
    '`empty` begins before the first Region has its replicas. Leave it out to begin with a healthy cluster',
  steer: 'what chance would decide: election timeouts, latencies, held and lost messages',
  picture:
    '`cards` shows large cards with the newest writes, `bank` the cluster’s accounts, `sides` the two sides of a partition, `merge` the Weave with the phases of a merge, `map` all keys in order, `versions` their versions, `range-or-hash` the keys beside a cluster that hashes them, `client-map` a client’s cached Regions, `splits` the size of each Region, `reads` what a read waits for, `locks` a transaction’s locks. Leave it out for Ring and Weave',
  script: 'the steps, one idea each',
  challenge: 'what the visitor has to reach, from the end of the script on',
};

const cluster: Says<SceneSource['cluster']> = {
  stores: 'from 1 to 7',
  clients: 'from 1 to 4. One if you leave it out',
  pds: 'how many members PD has: 1, 3 or 5. One if you leave it out',
  config: 'settings under TiKV’s names, such as `{ raftstore.prevote: false }`',
  mutations: 'rules that are broken from the start, such as `[M01]`',
  accounts: 'keys that hold money. Loom checks that no transaction changes their total',
};

const step: Says<StepSource> = {
  id: 'a name for this step',
  ask: 'a question, asked before the step is played',
  do: 'console lines, such as `put ann 43`. Only `until` moves time',
  until: 'time runs until this condition holds, or for a duration such as `500ms`',
  within: 'the scene fails if `until` takes longer. `30s` if you leave it out',
  bind: 'values to remember, such as `{ $term: "region(\'r1\').term" }`',
  expect: 'conditions that must hold now. They keep your sentence true',
  highlight: `what the picture points at: ${HIGHLIGHTS.map((ref) => `\`${ref}\``).join(', ')}`,
  title: 'a short sentence above `say`. After a question: its answer',
  say: 'one or two short sentences. `{{$term}}` is replaced by what you bound',
};

const ask: Says<AskSource> = {
  question: 'what the class decides before it sees the answer',
  options: 'two to five answers',
  answer: 'an expression that gives the `id` of the right option once the step is played',
  rule: 'the rule that decides, in one sentence',
  tag: 'a word at the right store, such as `next leader`',
};

const option: Says<OptionSource> = {
  id: 'a name. `s2` also makes the store S2 in the picture clickable',
  text: 'the answer, in a few words',
  note: 'why it looks right',
  why: 'replaces `say` for those who chose it',
  world: 'the same run, changed so that this answer is right',
};

const world: Says<WorldSource> = {
  name: 'follows the words “See what happens if”: `S3 wins`',
  script: 'steps in place of the step’s own',
};

const challenge: Says<ChallengeSource> = {
  task: 'what to reach, as a request: `Make two stores lead at once.`',
  solved: 'the headline when it is reached: `Two stores led at once.`',
  because: 'why it worked, shown after a win: one text, or a list of reasons',
  goals: 'what has to become true, in any order',
  never: 'what must not happen. The attempt ends there',
  allow: 'the first words of the console lines that may be used, such as `[kill, cut, put]`',
  rules: 'rules of which one may be broken',
  budget: 'the most actions, and the most time, such as `{ actions: 4, time: 60s }`',
  hints: 'shown one after the other on request',
  solution: 'one or more lists of console lines that solve it. `lab check` tries them',
  wrong: 'lists of console lines that must not solve it',
};

const goal: Says<GoalSource> = {
  text: 'the goal in words',
  when: 'its condition. It counts as soon as it was true once',
  end: '`true`: it is ticked only while it holds, and must still hold in the end',
};

const reason: Says<ReasonSource> = {
  text: 'why the run won',
  when: 'its condition. The first reason that holds at the win is shown; without a condition it always does',
};

const rule: Says<RuleSource> = {
  rule: 'the rule, such as `M01`. `rules` in the console lists all of them',
  text: 'the rule in words: `Never vote for an older log`',
};

/** Grouped by the part of the file, in the order in which an author meets them. */
export const SCENE_FIELDS = {
  scene,
  cluster,
  step,
  ask,
  option,
  world,
  challenge,
  goal,
  reason,
  rule,
} as const;
