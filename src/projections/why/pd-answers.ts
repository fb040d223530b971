// The answers about PD: where it sends a Region's clients and why it does or does not move the Region, and what a member of PD is.

import { paragraph, t } from '../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { patienceOf } from '../../tikv/pd/stuck-step.ts';
import { statements } from '../clients/failure-words.ts';
import { isPdGroup, pdLeader, pdNode } from '../cluster/pd-group.ts';
import { leaderOf } from '../cluster/questions.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { newest, present, type Asked } from '../journal/search.ts';
import { planWords, progressWords, rejectionWords } from '../pd/operator-words.ts';
import { groupWords, memberSentence } from '../pd/pd-group-words.ts';
import { capital, clock, nameIn, nodeName } from '../state/format.ts';
import { operatorOn, type OperatorState } from '../state/pd.ts';
import { isRecovering } from '../state/recovery.ts';
import { asSentence } from '../wording/line.ts';
import { answer, decided, type Root } from './cause.ts';
import { operatorWaits, regionWaits } from './disk-waits.ts';
import { leadership } from './elections.ts';
import type { Explanation } from './explanation.ts';
import { silence } from './obstacles.ts';
import { finding, type Finding } from './pd-findings.ts';
import { inaction, lateSetback } from './pd-inaction.ts';
import { pdLeadership, pdOutages } from './pd-leadership.ts';
import { isReported, probeOf } from './pd-view.ts';
import { recoveryOf } from './recovery-waits.ts';
import { stageCause } from './recovery.ts';
import { unreported } from './routes.ts';
import { mentions } from './rule-causes.ts';
import { operator as operatorCause } from './scheduling.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';
import { whyDown } from './why-down.ts';

export function whyMember(asked: Asked, member: NodeId): Explanation {
  const { world } = asked;
  const leader = pdLeader(world);
  const group: Root = {
    ...answer(null, paragraph(groupWords(world)), () => pdLeadership(asked)),
    claims: [{ type: 'pd-leads', member: leader }],
  };
  const down = whyDown(asked, member);
  if (down !== null) return { ...down, roots: [...down.roots, group] };
  const topic: Topic = {
    answer: group,
    concerns: (violation) => mentions(violation, ['node', 'nodes', 'leader'], member),
    ...(leader === null
      ? { question: t('Why does PD have no leader?'), effect: t('no other member has taken over') }
      : { question: t('Why does {member} lead PD?', { member: nameIn(world, leader) }) }),
  };
  const own = answer(null, memberSentence(world, member));
  return explain(asked, { ...topic, roots: [own, group] });
}

export function whyRoute(asked: Asked, region: RegionId): Explanation {
  const { world } = asked;
  const route = knownRoute(asked, region);
  const running = pdLeader(world) === null ? null : operatorOn(world.pd, region);
  const first =
    halted(asked, region) ?? (running ? moving(asked, running) : changing(asked, region));
  const probe = first === null ? probeOf(asked, region) : null;
  const { findings, claims } = probe
    ? inaction(probe)
    : { findings: first ? [first] : [], claims: [] };
  const past = [
    silentLeader(asked, region),
    ignoredHeartbeat(asked, region),
    running ? null : abandonedOperator(asked, region),
  ];

  const chief = findings.find(({ state }) => state !== 'even');
  const question = running
    ? t('Why is PD changing Region {region}?', { region })
    : t('Why is PD not moving Region {region}?', { region });
  const words =
    chief?.state === 'moving'
      ? { orElse: t('PD is working on it') }
      : { effect: chief?.effect, plain: chief ? capital(chief.effect) : calm(findings) };
  const topic = {
    question,
    region,
    answer: chief?.root ?? route,
    causes: chief?.causes ?? [],
    ...words,
  };
  return explain(asked, {
    ...topic,
    roots: [route, ...past.filter((root) => root !== null), ...findings.map(({ root }) => root)],
    claims,
  });
}

/** The evidence that nothing needs to move. */
function calm([replicas, leader]: readonly Finding[]): string | undefined {
  if (replicas === undefined || leader === undefined) return undefined;
  return t(
    'Nothing needs to move: each replica is where the placement rules want it, {replicas}, and {leader}',
    {
      replicas: replicas.effect,
      leader: leader.effect,
    },
  );
}

// ---- what PD knows, and what it did lately -------------------------------------------------------------------

function knownRoute(asked: Asked, region: RegionId): Root {
  const { world } = asked;
  const known = world.pd.regions[region];
  if (known === undefined) return answer(null, t('PD knows no Region {region}.', { region }));
  if (!isReported(world, region))
    return answer(
      null,
      t('PD has restarted, and knows no leader of Region {region} yet.', { region }),
    );
  const { version, confVer } = known.region.epoch;
  const store = storeNode(known.leader.storeId);
  const { term, learnedAt } = known;
  const root = answer(
    newest(asked, 'pd/region-learned', ({ event }) => event.region.id === region),
    pdLeader(world) === null
      ? t(
          'PD last sent clients of Region {region} to {store}, which reported at {time} that it was the leader.',
          { region, store: nodeName(store), time: clock(learnedAt) },
        )
      : t(
          'PD sends clients of Region {region} to {store}, which reported at {time} that it is the leader, with version {version}, conf_ver {confVer}, term {term}.',
          { region, store: nodeName(store), time: clock(learnedAt), version, confVer, term },
        ),
  );
  return { ...root, claims: [{ type: 'pd-routes', region, store, since: known.learnedAt }] };
}

/** PD keeps a silent leader until another one sends a heartbeat. */
function silentLeader({ world }: Asked, region: RegionId): Root | null {
  const leader = world.pd.regions[region]?.leader.storeId;
  if (leader === undefined || pdLeader(world) === null || !isReported(world, region)) return null;
  const store = nodeName(storeNode(leader));
  const state = world.pd.stores[leader]?.state;
  // pd-ctl's word for a deleted store does not say whether it is alive.
  const isGone = state === 'Offline' && world.nodes[storeNode(leader)]?.status !== 'up';
  if (!isGone && state !== 'Disconnected' && state !== 'Down') return null;
  return answer(
    null,
    t(
      '{store} is {state, select, Disconnected {disconnected} Down {down} other {not running}}, but PD knows no other leader yet, so clients still try {store} first.',
      { store, state },
    ),
  );
}

/** Only a recent heartbeat that lost to what PD knows now explains the route. */
function ignoredHeartbeat(asked: Asked, region: RegionId): Root | null {
  const { pd, settings, at } = asked.world;
  const refused = newest(asked, 'pd/heartbeat-refused', ({ event }) => event.regionId === region);
  const since = Math.max(pd.regions[region]?.learnedAt ?? 0, at - patienceOf(settings));
  if (refused === null || refused.at < since) return null;
  const { leader, verdict } = refused.event;
  const store = nodeName(storeNode(leader.storeId));
  return decided(
    refused,
    t('PD ignored a heartbeat from {store} at {time}', { store, time: clock(refused.at) }),
    verdict,
  );
}

function abandonedOperator(asked: Asked, region: RegionId): Root | null {
  const operator = lateSetback(asked, region);
  if (operator === null || operator.why === null) return null;
  const statement = t('At {time}, PD gave up its plan to {operation}, because {reason}', {
    time: clock(operator.endedAt ?? 0),
    operation: planWords(region, operator.plan.steps),
    reason: journalWords(operator.why),
  });
  return answer(
    newest(asked, 'pd/operator-ended', ({ event }) => event.regionId === region),
    asSentence(statements(statement, rejectionWords(operator))),
    () => operatorWaits(asked, operator),
  );
}

// ---- what comes before PD's checkers and schedulers ----------------------------------------------------------

function halted(asked: Asked, region: RegionId): Finding | null {
  const { world } = asked;
  const now = present(asked);
  if (pdLeader(world) === null) {
    const sentence = isPdGroup(world)
      ? t('PD moves nothing, because it has no leader')
      : t('PD moves nothing, because it is not running');
    return finding('barred', [sentence], {
      causes: pdOutages(asked, now),
      effect: t('nothing moves until PD is back'),
    });
  }
  if (isRecovering(world.recovery)) {
    const own = recoveryOf(asked, region, now);
    const stage = newest(asked, 'pd/recovery-stage', () => true);
    return finding('barred', [t('PD moves nothing while an unsafe recovery is under way')], {
      causes: own.length > 0 || stage === null ? own : [stageCause(asked, stage)],
      effect: t('PD moves nothing until the unsafe recovery is over'),
    });
  }
  if (!isReported(world, region)) {
    const final = asked.records.numbered(world.records - 1);
    if (world.regions[region] === undefined || final === null) return null;
    const sentence = t(
      'PD cannot send clients to Region {region} until its leader has reported it',
      { region },
    );
    return finding('barred', [sentence], {
      causes: unreported(asked, region, final),
      effect: t('no leader has reported Region {region} to PD yet', { region }),
    });
  }
  if (leaderOf(world, region) !== null) return null;
  const sentence = t(
    'PD cannot move Region {region}, because only a leader takes PD’s orders, and the Region has none',
    { region },
  );
  return finding('barred', [sentence], {
    causes: leadership(asked, region, world.at),
    effect: t('Region {region} has no leader to take PD’s orders', { region }),
  });
}

/** A change goes on after PD has given up the operator that ordered it. */
function changing(asked: Asked, region: RegionId): Finding | null {
  const causes = regionWaits(asked, region, present(asked));
  if (causes.length === 0) return null;
  const sentence = t(
    'PD cannot change Region {region} until the change that is under way has ended',
    { region },
  );
  return finding('barred', [sentence], {
    causes,
    effect: t('an earlier change of the Region cannot end'),
  });
}

function moving(asked: Asked, operator: OperatorState): Finding {
  const { world } = asked;
  const { plan, step, stepsAt, createdAt } = operator;
  const leader = leaderOf(world, plan.regionId)?.store;
  const created = newest(
    asked,
    'pd/operator-created',
    ({ event }) => event.operator.id === plan.id,
  );
  const planned = created === null ? [] : [operatorCause(asked, created)];
  const next = plan.steps[step];
  const others = [
    pdNode(world),
    ...(next !== undefined && 'toStore' in next ? [storeNode(next.toStore)] : []),
  ];
  const span = { from: stepsAt.at(-1) ?? createdAt, to: world.at };
  const working = t('PD is working on its plan to {operation}. It is at step {progress}', {
    operation: planWords(plan.regionId, plan.steps),
    progress: progressWords(operator),
  });
  const history = [
    ...others.flatMap((other) => (leader === undefined ? [] : silence(asked, leader, other, span))),
    ...operatorWaits(asked, operator),
  ];
  return finding('moving', [working, rejectionWords(operator)], { causes: planned, history });
}
