// Answers questions about PD: where it routes a Region's clients, why it is or is not moving the Region, and what role
// a PD member has.

import { paragraph, t } from '../../../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../../../tikv/ids.ts';
import { stallTimeoutOf } from '../../../../tikv/pd/stuck-step.ts';
import { statements } from '../../../topics/clients/failure-words.ts';
import { pdLeader, pdNode } from '../../../topics/cluster/pd-group.ts';
import { leaderOf } from '../../../topics/cluster/selectors.ts';
import { journalWords } from '../../../topics/journal/journal-sentences.ts';
import { having, last, newest, present, type Query } from '../../../topics/journal/search.ts';
import { planWords, progressWords, rejectionWords } from '../../../topics/pd/operator-words.ts';
import { groupWords, memberSentence } from '../../../topics/pd/pd-group-words.ts';
import { capital, clock, nameIn, nodeName } from '../../../state/format.ts';
import { operatorOn, type OperatorState } from '../../../state/pd.ts';
import { isRecovering } from '../../../state/recovery.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { answer, verdictAnswer, type AnswerRoot } from '../answer/cause.ts';
import { operatorWaits, regionWaits } from '../causes/disk-waits.ts';
import { whyLeader } from '../causes/elections.ts';
import { explainTopic, type Explanation } from '../blame/explanation.ts';
import { whySilent } from '../causes/obstacles.ts';
import {
  finding,
  explainInaction,
  recentlyAbandoned,
  blockedFinding,
  type PdFinding,
} from './inaction.ts';
import { pdLeadership, pdOutages } from '../causes/pd-leadership.ts';
import { isReported } from './view.ts';
import { recoveryOf } from '../causes/recovery-waits.ts';
import { stageCause } from '../causes/recovery.ts';
import { whyUnreported } from '../causes/routes.ts';
import { mentions } from '../blame/rule-causes.ts';
import { operatorCause } from '../causes/scheduling.ts';
import { whyDown } from '../replicas/why-down.ts';

export function whyMember(query: Query, member: NodeId): Explanation {
  const { world } = query;
  const leader = pdLeader(world);
  const group: AnswerRoot = {
    ...answer(null, paragraph(groupWords(world)), () => pdLeadership(query)),
    claims: [{ type: 'pd-leads', member: leader }],
  };
  const down = whyDown(query, member);
  if (down !== null) return { ...down, roots: [...down.roots, group] };
  return explainTopic(query, {
    answer: group,
    concerns: (violation) => mentions(violation, ['node', 'nodes', 'leader'], member),
    ...(leader === null
      ? { question: t('Why does PD have no leader?'), effect: t('no other member has taken over') }
      : { question: t('Why does {member} lead PD?', { member: nameIn(world, leader) }) }),
    roots: [answer(null, memberSentence(world, member)), group],
  });
}

export function whyRoute(query: Query, region: RegionId): Explanation {
  const { world } = query;
  const route = knownRoute(query, region);
  const running = pdLeader(world) === null ? null : operatorOn(world.pd, region);
  const first = haltFinding(query, region) ?? (running && operatorFinding(query, running));
  const { findings, claims } = first
    ? { findings: [first], claims: [] }
    : explainInaction(query, region);
  const past = [
    silentLeader(query, region),
    ignoredHeartbeat(query, region),
    running ? null : abandonedOperator(query, region),
  ].filter((root) => root !== null);
  const main = findings.find(({ state }) => state !== 'even');
  return explainTopic(query, {
    question: running
      ? t('Why is PD changing Region {region}?', { region })
      : t('Why is PD not moving Region {region}?', { region }),
    answer: main?.root ?? route,
    causes: main?.causes ?? [],
    effect: main?.effect,
    plain: main ? capital(main.effect) : noMoveWords(findings),
    roots: [route, ...past, ...findings.map(({ root }) => root)],
    region,
    claims,
  });
}

/** Returns a sentence that says why PD does not need to move the Region's replicas or its leader. */
function noMoveWords(findings: readonly PdFinding[]): string | undefined {
  const [replicas, leader] = findings.map(({ effect }) => effect);
  if (replicas === undefined || leader === undefined) return undefined;
  return t(
    'Nothing needs to move: each replica is where the placement rules want it, {replicas}, and {leader}',
    { replicas, leader },
  );
}

// ---- PD's route and recent actions ---------------------------------------------------------------------------

function knownRoute(query: Query, region: RegionId): AnswerRoot {
  const { world } = query;
  const known = world.pd.regions[region];
  if (known === undefined) return answer(null, t('PD knows no Region {region}.', { region }));
  const forgotten = t('PD has restarted, and knows no leader of Region {region} yet.', { region });
  if (!isReported(world, region)) return answer(null, forgotten);
  const { version, confVer } = known.region.epoch;
  const store = storeNode(known.leader.storeId);
  const { term, learnedAt: since } = known;
  const isLed = pdLeader(world) !== null;
  const sentence = t(
    'PD {isLed, select, true {sends} other {last sent}} clients of Region {region} to {store}, which reported at {time} that it was the leader, with version {version}, conf_ver {confVer}, term {term}.',
    { isLed, region, store: nodeName(store), time: clock(since), version, confVer, term },
  );
  const learned = newest(query, 'pd/region-learned', ({ event }) => event.region.id === region);
  return { ...answer(learned, sentence), claims: [{ type: 'pd-routes', region, store, since }] };
}

/**
 * Reports that PD is still routing clients to a leader whose store is down or disconnected. PD keeps that route until a
 * new leader sends a heartbeat.
 */
function silentLeader({ world }: Query, region: RegionId): AnswerRoot | null {
  const leader = world.pd.regions[region]?.leader.storeId;
  if (leader === undefined || pdLeader(world) === null || !isReported(world, region)) return null;
  const store = nodeName(storeNode(leader));
  const state = world.pd.stores[leader]?.state;
  // A deleted store is `Offline` whether or not it is running, so check the node itself.
  const isGone = state === 'Offline' && world.nodes[storeNode(leader)]?.status !== 'up';
  if (!isGone && state !== 'Disconnected' && state !== 'Down') return null;
  const sentence = t(
    '{store} is {state, select, Disconnected {disconnected} Down {down} other {not running}}, but PD knows no other leader yet, so clients still try {store} first.',
    { store, state },
  );
  return answer(null, sentence);
}

/** Reports a heartbeat that PD ignored, if it is recent and came after PD learned the current route. */
function ignoredHeartbeat(query: Query, region: RegionId): AnswerRoot | null {
  const { pd, settings, at } = query.world;
  const refused = newest(query, 'pd/heartbeat-refused', having({ regionId: region }));
  const since = Math.max(pd.regions[region]?.learnedAt ?? 0, at - stallTimeoutOf(settings));
  if (refused === null || refused.at < since) return null;
  const { leader, verdict } = refused.event;
  const store = nodeName(storeNode(leader.storeId));
  const time = clock(refused.at);
  const statement = t('PD ignored a heartbeat from {store} at {time}', { store, time });
  return verdictAnswer(query, refused, statement, verdict);
}

function abandonedOperator(query: Query, region: RegionId): AnswerRoot | null {
  const operator = recentlyAbandoned(query, region);
  if (operator === null || operator.why === null) return null;
  const statement = t('At {time}, PD gave up its plan to {operation}, because {reason}', {
    time: clock(operator.endedAt ?? 0),
    operation: planWords(region, operator.plan.steps),
    reason: journalWords(operator.why),
  });
  return answer(
    newest(query, 'pd/operator-ended', having({ regionId: region })),
    asSentence(statements(statement, rejectionWords(operator))),
    () => operatorWaits(query, operator),
  );
}

// ---- conditions that precede PD's checkers and schedulers ----------------------------------------------------

function haltFinding(query: Query, region: RegionId): PdFinding | null {
  const { world } = query;
  const now = present(query);
  if (pdLeader(world) === null)
    return blockedFinding(t('nothing moves until PD is back'), pdOutages(query, now));
  if (isRecovering(world.recovery)) {
    const recoveryWaits = recoveryOf(query, region, now);
    const stage = last(query, 'pd/recovery-stage', world.at);
    const causes =
      recoveryWaits.length > 0 || stage === null ? recoveryWaits : [stageCause(query, stage)];
    return blockedFinding(t('PD moves nothing until the unsafe recovery is over'), causes);
  }
  if (!isReported(world, region)) {
    const final = query.records.numbered(world.records - 1);
    if (world.regions[region] === undefined || final === null) return null;
    const effect = t('no leader has reported Region {region} to PD yet', { region });
    return blockedFinding(effect, whyUnreported(query, region, final));
  }
  const noLeader = t('Region {region} has no leader to take PD’s orders', { region });
  if (leaderOf(world, region) === null)
    return blockedFinding(noLeader, whyLeader(query, region, world.at));
  // A Region change can still be in progress after PD has abandoned the operator that ordered it.
  const waits = operatorOn(world.pd, region) ? [] : regionWaits(query, region, now);
  return waits.length > 0
    ? blockedFinding(t('an earlier change of the Region cannot end'), waits)
    : null;
}

function operatorFinding(query: Query, operator: OperatorState): PdFinding {
  const { world } = query;
  const { plan, step, stepsAt, createdAt } = operator;
  const leader = leaderOf(world, plan.regionId)?.store;
  const created = newest(
    query,
    'pd/operator-created',
    ({ event }) => event.operator.id === plan.id,
  );
  const next = plan.steps[step];
  const others = [pdNode(world), ...(next && 'toStore' in next ? [storeNode(next.toStore)] : [])];
  const span = { from: stepsAt.at(-1) ?? createdAt, to: world.at };
  const operation = planWords(plan.regionId, plan.steps);
  const effect = t('PD is working on its plan to {operation}', { operation });
  const progress = t('It is at step {progress}', { progress: progressWords(operator) });
  const history = [
    ...others.flatMap((other) =>
      leader === undefined ? [] : whySilent(query, leader, other, span),
    ),
    ...operatorWaits(query, operator),
  ];
  const causes = created === null ? [] : [operatorCause(query, created)];
  return finding('due', [effect, progress, rejectionWords(operator)], { causes, history });
}
