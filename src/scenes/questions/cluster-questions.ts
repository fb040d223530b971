// Suggests lesson questions about leaders, roles, Regions and replicas.

import { t } from '../../language/translate.ts';
import { listed, nameIn, nodeName } from '../../projections/state/format.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../sim/command.ts';
import { SECOND, type NodeId } from '../../tikv/ids.ts';
import {
  countChoices,
  PRIORITY,
  isDisturbed,
  stepDuration,
  whenWords,
  type DraftQuestion,
  type QuestionChoice,
} from './candidate.ts';
import type { RegionFacts, StepFacts } from './step-facts.ts';
import { faultOf } from '../../sim/commands/all.ts';
import { bringsBack, soleTargetOf } from '../../sim/commands/fault.ts';

export function clusterQuestions(facts: StepFacts): DraftQuestion[] {
  const pairs = facts.before.regions.flatMap((was) =>
    facts.after.regions.filter(({ id }) => id === was.id).map((now) => ({ was, now })),
  );
  // Keep only the best question of each kind, since repeating it for another Region teaches nothing new.
  const perRegion = [whoLeads, anyLeader, rivalLeaders, roleOnReturn, voterCount].flatMap((kind) =>
    pairs
      .flatMap((pair) => kind(facts, pair) ?? [])
      .toSorted((a, b) => b.interest - a.interest)
      .slice(0, 1),
  );
  return [...perRegion, whoLeadsPd(facts), regionCount(facts)].filter((each) => each !== null);
}

interface RegionChange {
  readonly was: RegionFacts;
  readonly now: RegionFacts;
}

/** A question has at most five options, and one of them is “Nobody”. */
const NODES_MAX = 4;

/**
 * Offers every running node as the next leader, which the expression `leader` gives. If they are too many, all but the
 * `old` leader share an option, since chance decides among them anyway.
 */
function leaderChoices(
  facts: StepFacts,
  leader: string,
  old: NodeId | null,
  nodes: readonly (NodeId | null)[],
): Pick<DraftQuestion, 'choices' | 'answer'> {
  const running = [...new Set(runningAmong(facts, [old, ...nodes]))].toSorted();
  const choice = (id: string, among: readonly NodeId[]): QuestionChoice => {
    const names = among.map((each) => nameIn(facts.world, each));
    const winner = names[among.findIndex((each) => each === facts.evaluate(leader))];
    const text = listed(names, 'or');
    return { id, text, verdict: t('{node} is the leader.', { node: winner ?? text }) };
  };
  const nobody = { id: 'nobody', text: t('Nobody'), verdict: t('There is no leader.') };
  const alone = running.filter((id) => running.length <= NODES_MAX || id === old);
  const choices = alone.map((id) => choice(id, [id]));
  const others = running.filter((id) => !alone.includes(id));
  if (others.length === 0)
    return { choices: [...choices, nobody], answer: `${leader} ?? 'nobody'` };
  const ifOld = alone.map((id) => `${leader} == '${id}' ? '${id}' : `).join('');
  return {
    choices: [...choices, choice('another', others), nobody],
    answer: `${ifOld}${leader} ? 'another' : 'nobody'`,
  };
}

/** Keeps only the nodes that are up or paused, since no student would pick a node that is down. */
const runningAmong = ({ world }: StepFacts, nodes: readonly (NodeId | null)[]): NodeId[] =>
  nodes
    .filter((node) => node !== null)
    .filter((node) => ['up', 'paused'].includes(world.nodes[node]?.status ?? ''));

/** Checks whether the command names the next leader, in which case quoting it would give away the answer. */
const picksLeader = (command: Command): boolean =>
  command.type === 'campaign' ||
  ('request' in command &&
    ['transfer-leader', 'transfer-pd-leader'].includes(command.request.type));

/** Whether there was cause and time for an election, which makes the question worth asking even if none happened. */
const couldElect = (facts: StepFacts, leader: NodeId | null): boolean =>
  (isDisturbed(facts) || leader === null) &&
  stepDuration(facts) >= (leader === null ? 2 : 1) * SECOND;

const isElected = ({ was, now }: RegionChange): boolean =>
  now.leader !== null && now.leader !== was.leader;

const nextWord = (): string => t('next (context: who will lead next)');

const pdMembers = ({ world }: StepFacts): NodeId[] =>
  Object.values(world.nodes).flatMap(({ id, kind }) => (kind === 'pd' ? id : []));

function whoLeads(facts: StepFacts, { was, now }: RegionChange): DraftQuestion | null {
  const isNew = isElected({ was, now });
  const isShown =
    was.candidates.join() === now.leader ||
    facts.before.operated.includes(now.id) ||
    facts.commands.some(picksLeader);
  // Skip leader changes caused by PD's balancing, which students cannot predict.
  const hasCause = was.leader === null || facts.after.hasFault || isDisturbed(facts);
  if (isNew ? isShown || !hasCause : !couldElect(facts, now.leader)) return null;
  const when = whenWords(facts, isNew, nextWord());
  return {
    question:
      facts.after.regions.length === 1 && pdMembers(facts).length === 1
        ? t('Who will lead {when}?', { when })
        : t('Who will lead Region {region} {when}?', { region: now.id, when }),
    ...leaderChoices(facts, `leader('r${now.id}')`, was.leader, [now.leader, ...now.voters]),
    interest: now.leader === was.leader ? PRIORITY.afterFault : PRIORITY.election,
  };
}

/** Asks whether there will be a new leader, for cases where students can already see which store is trying to lead. */
function anyLeader(facts: StepFacts, { was, now }: RegionChange): DraftQuestion | null {
  const isNew = isElected({ was, now });
  const isTried = was.candidates.length > 0 || facts.commands.some(picksLeader);
  if (!isTried || (!isNew && stepDuration(facts) < SECOND)) return null;
  const region = now.id;
  const old = was.leader === null ? 'null' : `null, '${was.leader}'`;
  return {
    question: t('Will Region {region} have a new leader {when}?', {
      region,
      when: whenWords(facts, isNew),
    }),
    choices: [
      { id: 'yes', text: t('Yes'), verdict: t('There is a new leader.') },
      { id: 'no', text: t('No'), verdict: t('There is no new leader.') },
    ],
    answer: `[${old}].includes(leader('r${region}')) ? 'no' : 'yes'`,
    interest: PRIORITY.change,
  };
}

function rivalLeaders(facts: StepFacts, { was, now }: RegionChange): DraftQuestion | null {
  const isOldRunning = runningAmong(facts, [was.leader]).length > 0;
  if (!isElected({ was, now }) || !isOldRunning || !facts.after.hasFault) return null;
  const answer = `leaders('r${now.id}').length`;
  const right = Number(facts.evaluate(answer));
  return {
    question: t('How many stores will think that they lead Region {region} {when}?', {
      region: now.id,
      when: whenWords(facts, false),
    }),
    choices: countChoices(facts, { was: 1, now: right, least: 0 }, (count) =>
      t(
        '{count, plural, one {# store thinks that it leads} other {# stores think that they lead}}.',
        { count },
      ),
    ),
    answer,
    interest: right > 1 ? PRIORITY.surprise : PRIORITY.change,
  };
}

function roleOnReturn(facts: StepFacts, { now }: RegionChange): DraftQuestion[] {
  return facts.commands.flatMap((command) => {
    const fault = faultOf(command);
    const store = fault !== null && bringsBack(fault) ? soleTargetOf(fault) : null;
    if (store === null || !now.voters.includes(store)) return [];
    const peer = `peer('${store}', 'r${now.id}')`;
    // Skip the question until the returning store knows the current leader, because until then its role is stale.
    if (now.leader === null || facts.evaluate(`${peer}.leader`) !== now.leader) return [];
    const node = nodeName(store);
    return {
      question: t('What role will {node} have in Region {region} {when}?', {
        node,
        region: now.id,
        when: whenWords(facts, true),
      }),
      choices: [
        { id: 'leader', text: t('Leader'), verdict: t('{node} is the leader.', { node }) },
        { id: 'follower', text: t('Follower'), verdict: t('{node} is a follower.', { node }) },
        { id: 'candidate', text: t('Candidate'), verdict: t('{node} is a candidate.', { node }) },
      ],
      answer: `${peer}.role`,
      interest: PRIORITY.afterFault,
    };
  });
}

function voterCount(facts: StepFacts, { was, now }: RegionChange): DraftQuestion | null {
  if (was.voters.join() === now.voters.join()) return null;
  const most = storesOf(facts.world).length;
  const counts = { was: was.voters.length, now: now.voters.length, least: 1, most };
  const region = now.id;
  return {
    question: t('How many voting replicas will Region {region} have {when}?', {
      region,
      when: whenWords(facts, true),
    }),
    choices: countChoices(facts, counts, (count) =>
      t('Region {region} has {count, plural, one {# voting replica} other {# voting replicas}}.', {
        region,
        count,
      }),
    ),
    answer: `region('r${region}').voters.length`,
    interest: PRIORITY.change,
  };
}

function whoLeadsPd(facts: StepFacts): DraftQuestion | null {
  const { before, after, commands } = facts;
  const members = pdMembers(facts);
  if (members.length === 1 || before.pdLeader === after.pdLeader) return null;
  if (after.pdLeader === null ? !couldElect(facts, null) : commands.some(picksLeader)) return null;
  return {
    question: t('Which member will lead PD {when}?', {
      when: whenWords(facts, after.pdLeader !== null, nextWord()),
    }),
    ...leaderChoices(facts, 'pdLeader()', before.pdLeader, members),
    interest: PRIORITY.election,
  };
}

function regionCount(facts: StepFacts): DraftQuestion | null {
  const counts = { was: facts.before.regions.length, now: facts.after.regions.length, least: 1 };
  if (counts.now === counts.was) return null;
  return {
    question: t('How many Regions will there be {when}?', { when: whenWords(facts, true) }),
    choices: countChoices(facts, counts, (count) =>
      t('{count, plural, one {There is # Region} other {There are # Regions}}.', { count }),
    ),
    answer: 'regions().length',
    interest: PRIORITY.change,
  };
}
