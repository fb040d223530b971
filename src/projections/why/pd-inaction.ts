// Why PD does not move a Region: the first thing in its way, by what PD itself believes.

import { t } from '../../language/translate.ts';
import { pdOutages } from './pd-leadership.ts';
import { isPdGroup, pdLeader, pdNode } from '../cluster/pd-group.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type RegionId } from '../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import { duration, nodeName, nodeNames } from '../state/format.ts';
import { isPaused, operatorOn, storeCounts } from '../state/pd.ts';
import { isRecovering } from '../state/recovery.ts';
import { statements } from '../clients/failure-words.ts';
import { asSentence } from '../wording/line.ts';
import { planWords, progressWords, rejectionWords } from '../pd/operator-words.ts';
import { answer, type Cause, type Root } from './cause.ts';
import { operatorWaits, regionWaits } from './disk-waits.ts';
import { leadership } from './elections.ts';
import { commandCause, silence } from './obstacles.ts';
import { recoveryOf } from './recovery-waits.ts';
import { stageCause } from './recovery.ts';
import { unreported } from './routes.ts';
import { operator as operatorCause, unheardByPd } from './scheduling.ts';
import { last, lastCommand, newest, present, type Asked } from '../journal/search.ts';

/** `effect` says the same as the second half of a sentence that begins with a cause. */
const obstacle = (sentence: string, causes: readonly Cause[], effect?: string): Root => ({
  ...answer(null, sentence, () => causes),
  ...(effect !== undefined && { gist: { effect } }),
});

export function pdInaction(asked: Asked, region: RegionId): Root | null {
  const { world } = asked;
  const now = present(asked);
  if (pdLeader(world) === null)
    return obstacle(
      isPdGroup(world)
        ? t('PD moves nothing, because it has no leader.')
        : t('PD moves nothing, because it is not running.'),
      pdOutages(asked, now),
      t('nothing moves until PD is back'),
    );
  const stage = isRecovering(world.recovery)
    ? newest(asked, 'pd/recovery-stage', () => true)
    : null;
  if (stage !== null) {
    const own = recoveryOf(asked, region, now);
    return obstacle(
      t('PD moves nothing while an unsafe recovery is under way.'),
      own.length > 0 ? own : [stageCause(asked, stage)],
      t('PD moves nothing until the unsafe recovery is over'),
    );
  }
  if (world.pd.regions[region] === undefined) return unknown(asked, region);
  if (leaderOf(world, region) === null)
    return obstacle(
      t(
        'PD cannot move Region {region}, because only a leader takes PD’s orders, and the Region has none.',
        { region },
      ),
      leadership(asked, region, world.at),
      t('Region {region} has no leader to take PD’s orders', { region }),
    );
  return (
    moving(asked, region) ??
    changing(asked, region) ??
    repairing(asked, region) ??
    balancing(asked, region)
  );
}

function unknown(asked: Asked, region: RegionId): Root | null {
  const final = asked.records.numbered(asked.world.records - 1);
  if (asked.world.regions[region] === undefined || final === null) return null;
  return obstacle(
    t('PD cannot send clients to Region {region} until its leader has reported it.', { region }),
    unreported(asked, region, final),
    t('no leader has reported Region {region} to PD yet', { region }),
  );
}

/** A change goes on after PD has given up the operator that ordered it. */
function changing(asked: Asked, region: RegionId): Root | null {
  const causes = regionWaits(asked, region, present(asked));
  const sentence = t(
    'PD cannot change Region {region} until the change that is under way has ended.',
    { region },
  );
  return causes.length === 0
    ? null
    : obstacle(sentence, causes, t('an earlier change of the Region cannot end'));
}

function moving(asked: Asked, region: RegionId): Root | null {
  const { world } = asked;
  const operator = operatorOn(world.pd, region);
  const leader = leaderOf(world, region)?.store;
  if (operator === null || leader === undefined) return null;
  const { plan, step, stepsAt, createdAt } = operator;
  const created = last(
    asked,
    'pd/operator-created',
    world.at,
    ({ event }) => event.operator.id === plan.id,
  );
  const next = plan.steps[step];
  const others = [
    pdNode(world),
    ...(next !== undefined && 'toStore' in next ? [storeNode(next.toStore)] : []),
  ];
  const span = { from: stepsAt.at(-1) ?? createdAt, to: world.at };
  const working = t('PD is working on its plan to {operation}. It is at step {progress}', {
    operation: planWords(region, plan.steps),
    progress: progressWords(operator),
  });
  const sentence = asSentence(statements(working, rejectionWords(operator)));
  return obstacle(sentence, [
    ...(created === null ? [] : [operatorCause(asked, created)]),
    ...others.flatMap((other) => silence(asked, leader, other, span)),
    ...operatorWaits(asked, operator),
  ]);
}

/** A replica is on a store that is silent or being emptied. */
function repairing(asked: Asked, region: RegionId): Root | null {
  const { pd, settings, at } = asked.world;
  const holders = pd.regions[region]?.region.peers.map(({ storeId }) => storeId) ?? [];
  const ailing = holders
    .flatMap((id) => pd.stores[id] ?? [])
    .find(({ id, state }) => state !== 'Up' || unheardByPd(asked, id, { at }).length > 0);
  if (ailing === undefined) return null;
  const store = nodeName(ailing.node);
  const causes =
    ailing.state === 'Offline'
      ? commandCause(
          lastCommand(
            asked,
            at,
            (command) =>
              command.type === 'pd' &&
              command.request.type === 'delete-store' &&
              command.request.store === ailing.id,
          ),
        )
      : unheardByPd(asked, ailing.id, { at });
  if (ailing.state === 'Up' || ailing.state === 'Disconnected') {
    const time = duration(microsOf(settings['pd.max-store-down-time']));
    return obstacle(
      t(
        'PD leaves the replica on {store} alone until {store} has been silent for {time}, because most stores come back and copying a Region is expensive.',
        { store, time },
      ),
      causes,
      t('PD gives {store} {time} to come back (pd.max-store-down-time)', { store, time }),
    );
  }
  if (!Object.values(pd.stores).some(({ id, state }) => state === 'Up' && !holders.includes(id)))
    return obstacle(
      t(
        'PD cannot move the replica off {store}, because every other running store already has one. Add a store.',
        { store },
      ),
      causes,
      t('no other store is free to take the replica on {store}', { store }),
    );
  const setting = (
    [
      ailing.state === 'Offline'
        ? 'schedule.enable-replace-offline-replica'
        : 'schedule.enable-remove-down-replica',
      'schedule.replica-schedule-limit',
    ] as const
  ).find((each) => !settings[each]);
  if (setting !== undefined)
    return obstacle(
      t('PD does not move the replica off {store}, because {setting} is {value}.', {
        store,
        setting,
        value: String(settings[setting]),
      }),
      [...changed(asked, setting), ...causes],
      t('PD leaves the replica on {store} alone while {setting} is {value}', {
        store,
        setting,
        value: String(settings[setting]),
      }),
    );
  return obstacle(
    t(
      'PD has not started to move the replica off {store}. It needs a free slot under its limits, and a store that the placement rules allow.',
      { store },
    ),
    causes,
    t('PD is still waiting for a free slot and a store that its rules allow'),
  );
}

const changed = (asked: Asked, name: string): Cause[] =>
  commandCause(
    lastCommand(
      asked,
      asked.world.at,
      (command) => command.type === 'config-set' && command.name === name,
    ),
  );

function balancing(asked: Asked, region: RegionId): Root {
  const { pd, settings, at } = asked.world;
  const known = pd.regions[region]!;
  const askedOfPd = (type: RegExp, name = ''): Cause[] =>
    commandCause(
      lastCommand(
        asked,
        at,
        (command) =>
          command.type === 'pd' &&
          type.test(command.request.type) &&
          (!('name' in command.request) || name.startsWith(command.request.name)),
      ),
    );
  const { startKey, endKey } = known.region;
  if (
    pd.pinned.some(
      (range) =>
        (range.endKey === '' || startKey < range.endKey) &&
        (endKey === '' || range.startKey < endKey),
    )
  )
    return obstacle(
      t('PD only repairs Region {region}, because its keys are pinned.', { region }),
      askedOfPd(/^pin-regions/),
      t('PD only repairs pinned Regions'),
    );
  const causes: Cause[] = [];
  const blocked = (kind: 'leader' | 'region'): string | null => {
    const name = `balance-${kind}-scheduler`;
    const limit = `schedule.${kind}-schedule-limit` as const;
    const scheduler = pd.schedulers.find((each) => each.name === name);
    if (scheduler === undefined || isPaused(scheduler, at)) {
      causes.push(...askedOfPd(/^(remove|pause)-scheduler/, name));
      return scheduler === undefined
        ? t('{scheduler} is removed', { scheduler: name })
        : t('{scheduler} is paused', { scheduler: name });
    }
    if (settings[limit] !== 0) return null;
    causes.push(...changed(asked, limit));
    return t('{setting} is 0', { setting: limit });
  };
  const holders = known.region.peers.map(({ storeId }) => storeId);
  const spare = Object.values(pd.stores).filter(
    ({ id, state }) => state === 'Up' && !holders.includes(id),
  );
  const replicas =
    spare.length === 0
      ? t('every running store already has one')
      : (blocked('region') ??
        t(
          'it moves one only to a store that holds less by more than a Region’s size ({stores} could take one)',
          { stores: nodeNames(spare.map(({ node }) => node)) },
        ));
  const led = holders.map((id) => storeCounts(pd, id).leaders);
  const gap = storeCounts(pd, known.leader.storeId).leaders - Math.min(...led);
  const tolerance = settings['schedule.leader-tolerance'];
  const leader =
    blocked('leader') ??
    (gap <= tolerance
      ? t(
          '{store} leads at most {tolerance, plural, one {# Region} other {# Regions}} more than the other replicas’ stores',
          { store: nodeName(storeNode(known.leader.storeId)), tolerance },
        )
      : t(
          'it moves one leader at a time, and skips Regions that are hot or have a lagging replica',
        ));
  const root = obstacle(
    t(
      'PD is not moving a replica of Region {region}, because {replicaReason}. It is not moving the leader, because {leaderReason}.',
      { region, replicaReason: replicas, leaderReason: leader },
    ),
    causes,
    t('PD has stopped that kind of balancing'),
  );
  if (gap > tolerance || (blocked('leader') ?? blocked('region')) !== null) return root;
  const plain =
    spare.length === 0
      ? t(
          'Nothing needs to move: every running store has a replica, and the leaders are spread evenly',
        )
      : t(
          'The leaders are spread evenly, and PD moves a replica only to a store that holds much less',
        );
  return { ...root, gist: { plain } };
}
