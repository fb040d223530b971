// What bars each repair that a Region needs: a missing replica, one on a lost store, a wrong role, or an extra one.

import { t } from '../../language/translate.ts';
import { microsOf, type SettingName } from '../../tikv/config.ts';
import { storeNode, type StoreId } from '../../tikv/ids.ts';
import { checkRegion } from '../../tikv/pd/checkers.ts';
import { isJoint } from '../../tikv/pd/operator.ts';
import { barsToAdding } from '../../tikv/pd/placement.ts';
import { meetsLabels } from '../../tikv/pd/placement-rules.ts';
import type { Proposal } from '../../tikv/pd/proposal.ts';
import { isMet, type RuleFit } from '../../tikv/pd/region-fit.ts';
import { isDead } from '../../tikv/pd/rule-checker.ts';
import { isMember } from '../../tikv/pd/stores.ts';
import { ClusterView } from '../../tikv/pd/view.ts';
import type { Peer } from '../../tikv/raftstore/region.ts';
import { pdNode } from '../cluster/pd-group.ts';
import { leaderOf } from '../cluster/questions.ts';
import { present } from '../journal/search.ts';
import { planWords, reasonWords } from '../pd/operator-words.ts';
import { capital, duration } from '../state/format.ts';
import { linkTroubles } from './obstacles.ts';
import {
  hindrances,
  namedRule,
  settingBar,
  slotBar,
  storeNames,
  type Filtered,
  type Hindrance,
} from './pd-bars.ts';
import { whyDeleted } from './pd-commands.ts';
import { barred, causesOf, finding, heirsOf, UNTOLD, unwell, type Finding } from './pd-findings.ts';
import { silentSince, type Probe } from './pd-view.ts';
import { unheardByPd, whyPlanned } from './scheduling.ts';

export function repairs(probe: Probe, isDue: boolean): Finding[] {
  const { asked, view, known } = probe;
  const region = known.region.id;
  if (view.isOutOfReach(known)) {
    const way = { from: leaderOf(asked.world, region)?.store ?? '', to: pdNode(asked.world) };
    const causes = linkTroubles(asked, way, present(asked));
    return [
      finding(
        'barred',
        [
          t('PD repairs nothing in Region {region}, because no leader has reported it lately', {
            region,
          }),
        ],
        { causes },
      ),
    ];
  }
  if (isJoint(known.region)) {
    const sentence = t(
      'Region {region} cannot leave its joint configuration, because no voter can take over the leadership',
      { region },
    );
    const causes = causesOf(hindrances(probe, unwell(probe)));
    return isDue ? [] : [finding('barred', [sentence], { causes })];
  }
  const { rules } = view.fitOf(known);
  const found = [
    ...(isDue ? [] : switchedOff(probe)),
    ...rules.flatMap((fit) => [
      ...lack(probe, fit),
      ...fit.peers.flatMap((peer) => loss(probe, fit, peer)),
    ]),
    ...(isDue ? [] : [...rules.flatMap((fit) => wrongRoles(probe, fit)), ...extras(probe)]),
  ];
  const isWell =
    view.isReplicated(known) && !known.region.peers.some((peer) => isLost(probe, peer));
  if (isDue || isWell || found.length > 0) return found;
  const sentence = t(
    'Region {region} needs a repair, but PD finds no step toward it, and Loom cannot tell more',
    { region },
  );
  return [finding('barred', [sentence], { claims: [UNTOLD] })];
}

const REPAIR_SETTINGS = {
  'schedule.enable-make-up-replica': true,
  'schedule.enable-remove-extra-replica': true,
  'schedule.enable-remove-down-replica': true,
  'schedule.enable-replace-offline-replica': true,
  'schedule.enable-location-replacement': true,
  'schedule.replica-schedule-limit': Infinity,
} as const;

/** A setting is the reason if PD would repair the Region with it lifted, and would not with only the others lifted. */
function switchedOff(probe: Probe): Finding[] {
  const { parts, known } = probe;
  const planWith = (kept: SettingName | null): Proposal | null => {
    const settings = {
      ...parts.settings,
      ...REPAIR_SETTINGS,
      ...(kept && { [kept]: parts.settings[kept] }),
    };
    return checkRegion(new ClusterView({ ...parts, settings }), known);
  };
  const plan = planWith(null);
  if (plan === null) return [];
  const bars = (Object.keys(REPAIR_SETTINGS) as SettingName[])
    .filter((name) => planWith(name)?.desc !== plan.desc)
    .flatMap((name) =>
      name === 'schedule.replica-schedule-limit'
        ? slotBar(probe, 'replica')
        : [settingBar(probe, name)],
    );
  const need = {
    clause: t('Region {region} needs a repair, because {reason}', {
      region: plan.regionId,
      reason: reasonWords(plan.reason),
    }),
    causes: whyPlanned(probe.asked, plan, parts.now),
  };
  const statement = t('PD does not {operation}', {
    operation: planWords(plan.regionId, plan.steps),
  });
  return bars.length === 0 ? [] : [barred(need, statement, bars)];
}

/** Empty if some store could take one more replica for the rule. `without` is a store that loses its own. */
function noTarget(
  probe: Probe,
  fit: RuleFit,
  { need, statement, without }: { need: Hindrance; statement: string; without?: StoreId },
): Finding[] {
  const { view, known } = probe;
  const others = fit.peers.flatMap(({ storeId }) =>
    storeId === without ? [] : (view.stores.get(storeId) ?? []),
  );
  const verdicts = barsToAdding(view, known, others, fit)
    .filter(({ store, bar }) => bar !== 'holds' && store.membership !== 'Removed')
    .map(({ store, bar }) => ({ store: store.id, bar }));
  if (verdicts.some(({ bar }) => bar === null)) {
    // The step is then impossible only if it takes the leader's replica, and no other store may lead.
    const heirs = without === known.leader?.storeId ? heirsOf(probe) : [];
    const isStuck =
      heirs.length > 0 &&
      heirs.every(({ bar }) => bar !== null) &&
      checkRegion(view, known) === null;
    return isStuck ? [barred(need, statement, hindrances(probe, heirs))] : [];
  }
  const bars = hindrances(probe, verdicts, [fit.rule]);
  if (verdicts.some(({ bar }) => bar !== 'absent')) return [barred(need, statement, bars)];
  const none = { clause: t('every running store already has one'), causes: [] };
  return [barred(need, statement, [none, ...bars], t('Add a store'))];
}

function lack(probe: Probe, fit: RuleFit): Finding[] {
  const { peers, rule } = fit;
  if (peers.length === rule.count) return [];
  const { name, causes } = namedRule(probe, rule);
  const able = probe.view.stores
    .all()
    .filter((store) => isMember(store) && meetsLabels(store.labels, rule.constraints));
  if (rule.constraints.length > 0 && able.length < rule.count) {
    const effect = t(
      '{count, plural, =0 {no store can satisfy {rule}, because none has such labels} one {only # store has labels that satisfy {rule}} other {only # stores have labels that satisfy {rule}}}',
      { count: able.length, rule: name },
    );
    return [finding('barred', [capital(effect)], { effect, causes })];
  }
  const clause = t(
    'Region {region} has {have} of the {want, plural, one {# replica} other {# replicas}} of {rule}',
    {
      region: probe.known.region.id,
      have: peers.length,
      want: rule.count,
      rule: name,
    },
  );
  return noTarget(probe, fit, {
    need: { clause, causes },
    statement: t('PD cannot add a replica for {rule}', { rule: name }),
  });
}

const isLost = ({ view, known }: Probe, peer: Peer): boolean =>
  isDead(view, known, peer) || view.stores.get(peer.storeId)?.membership !== 'Serving';

/** A replica on a store that is deleted or silent. */
function loss(probe: Probe, fit: RuleFit, peer: Peer): Finding[] {
  const { asked, view } = probe;
  const id = peer.storeId;
  const { membership, liveness } = view.stores.get(id) ?? {};
  const store = storeNames([id]);
  const causes =
    membership === 'Serving'
      ? unheardByPd(asked, id, asked.world)
      : whyDeleted(asked, view.now, id);
  if (isLost(probe, peer)) {
    const clause =
      membership === 'Serving'
        ? t('{store} is down', { store })
        : t('{store} is being emptied', { store });
    return noTarget(probe, fit, {
      need: { clause, causes },
      statement: t('PD cannot move the replica off {store}', { store }),
      without: id,
    });
  }
  if (liveness === 'Down')
    return [
      finding(
        'barred',
        [
          t(
            'PD leaves the replica on {store} alone, because its leader has not reported it as down',
            { store },
          ),
        ],
        { causes },
      ),
    ];
  if (liveness === 'Connected' && silentSince(asked, storeNode(id)) === null) return [];
  const time = duration(microsOf(view.settings['pd.max-store-down-time']));
  const sentence = t(
    'PD leaves the replica on {store} alone until {store} has been silent for {time}, because most stores come back and copying a Region is expensive',
    { store, time },
  );
  const effect = t('PD gives {store} {time} to come back (pd.max-store-down-time)', {
    store,
    time,
  });
  return [finding('barred', [sentence], { effect, causes })];
}

function wrongRoles(probe: Probe, { rule, misfits }: RuleFit): Finding[] {
  const { name, causes } = namedRule(probe, rule);
  return misfits.flatMap((peer) => {
    const store = storeNames([peer.storeId]);
    const verdicts =
      peer.role === 'Learner'
        ? unwell(probe, [peer])
        : peer.id === probe.known.leader?.id
          ? heirsOf(probe)
          : heirsOf(probe, rule.role === 'leader' ? [peer] : []);
    if (verdicts.length === 0 || verdicts.some(({ bar }) => bar === null)) return [];
    const clause = t('The replica on {store} does not have the role that {rule} gives it', {
      store,
      rule: name,
    });
    const statement = t('PD cannot change the role of the replica on {store}', { store });
    return [barred({ clause, causes }, statement, hindrances(probe, verdicts))];
  });
}

/** While a rule is unmet, its own finding explains the replicas that no rule wants. */
function extras(probe: Probe): Finding[] {
  const { view, known } = probe;
  const { rules, orphans } = view.fitOf(known);
  if (orphans.length === 0 || !rules.every(isMet)) return [];
  const wanted = rules.flatMap(({ peers }) => peers);
  const silent = wanted
    .filter(({ storeId }) => view.isSilent(storeId))
    .map(({ storeId: store }): Filtered => ({ store, bar: 'absent' }));
  const sick = [...silent, ...unwell(probe, wanted)];
  const leads = orphans.some(({ id }) => id === known.leader?.id);
  const bars = hindrances(probe, sick.length === 0 && leads ? heirsOf(probe) : sick);
  const stores = storeNames(orphans.map(({ storeId }) => storeId));
  const need = {
    clause: t('No placement rule wants a replica on {stores}', { stores }),
    causes: [],
  };
  return bars.length === 0 ? [] : [barred(need, t('PD removes no replica'), bars)];
}
