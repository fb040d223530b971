// Explains whether the cluster keeps up with its traffic, and what limits it. Each explanation has a headline and a
// reason.

import { paragraph, t } from '../../../language/translate.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import { SECOND } from '../../../tikv/ids.ts';
import type { Bottleneck, Limit, LoadVerdict } from '../../state/bottleneck.ts';
import { capital, counted, duration, nodeName, nodeNames } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { troubleSentence } from '../../topics/status/outage-words.ts';
import { lastChange, stalledRegions } from '../../topics/traffic/bottleneck.ts';
import { claiming, telling, type Claim, type Told, type Words } from './told.ts';
import { missingStores, outClaims } from './troubles.ts';

function kindOf(load: Load): 'write' | 'read' | 'request' {
  const { reads } = trafficOptions(load);
  return reads === 0 ? 'write' : reads === 100 ? 'read' : 'request';
}

export function sendingWords(load: Load): Words {
  const reasons = {
    all: t('They pick their keys at random. Can the cluster keep up?'),
    growing: t('Each new key is larger than the last, like a timestamp or an order number.'),
    one: t('They all want the same key, like a popular item’s counter.'),
  };
  return {
    what: t(
      'Clients send {rate, plural, one {one request} other {# {kind, select, write {writes} read {reads} other {requests}}}} a second.',
      { rate: load.rate, kind: kindOf(load) },
    ),
    then: reasons[trafficOptions(load).keys],
  };
}

/** Describes what limits the traffic. Returns null if it is stopped, still being measured, or just past an outage. */
export function diagnosis(world: World, verdict: LoadVerdict, load: Load): Told | null {
  const { held, before } = verdict;
  const { limit, refused, failed } = held;
  const missing = missingStores(world);
  const claims: Claim[] = [{ type: 'traffic', ...held }, ...outClaims(world, missing)];
  if (before !== null) claims.push({ type: 'earlier', ...before });
  if (limit.type === 'keeps-up') return claiming(keepingUp(world, verdict, load), claims);
  const words = limitWords(world, verdict, load);
  if (words === null) return null;
  if (limit.type === 'moving') return telling('traffic', 'wait', claims)(words.what, words.then);
  return telling(
    'traffic',
    'rest',
    claims,
  )(
    words.what,
    paragraph([
      words.then,
      missing.length > 0 ? troubleSentence(world, missing) : null,
      refused > 0 && limit.type !== 'outage'
        ? t('Some requests get ServerIsBusy, and their clients try again later.')
        : null,
      failed > 0 && limit.type !== 'outage' ? t('Some requests end without a confirmation.') : null,
    ]),
  );
}

/** The narrator reports a dip if any second's throughput falls below this fraction of the requested rate. */
const DIP = 0.85;

function keepingUp(world: World, { held, before }: LoadVerdict, load: Load): Told {
  const tell = telling('traffic', 'rest');
  const wanted = Math.round(held.wanted);
  const missing = missingStores(world);
  if (missing.length > 0) {
    const from = lastChange(world);
    const since = world.traffic.seconds.filter(
      ({ second }) => (second + 1) * SECOND > from && second * SECOND < held.at,
    );
    const done = Math.min(...since.map((each) => each.done));
    const what = t('The cluster keeps up without {stores}.', { stores: nodeNames(missing) });
    return before?.limit.type === 'keeps-up' && done < wanted * DIP
      ? claiming(
          tell(
            what,
            t(
              'It fell to {done} a second, and is back at about {wanted}. A majority of each Region’s replicas is enough.',
              { done, wanted },
            ),
          ),
          [{ type: 'dip', from, to: held.at, done }],
        )
      : tell(what, t('Every Region still has a majority.'));
  }
  const count = working(held);
  if (before === null || before.limit.type === 'keeps-up')
    return tell(
      t('The cluster keeps up.'),
      paragraph([
        t('It does the {wanted} a second that clients ask for.', { wanted }),
        roomSentence(world, held),
      ]),
    );
  const gain = t('The cluster now does about {wanted} a second, up from {before}.', {
    wanted,
    before: about(before.done) < wanted ? about(before.done) : Math.round(before.done),
  });
  if (before.limit.type === 'one-key' && load.path === 'any' && load.keys === 'one')
    return tell(
      t('Followers share the reads.'),
      paragraph([t('Each replica has the key, so each can answer.'), gain]),
    );
  const hasGrown = count > working(before);
  if (
    count < 2 ||
    held.regions.length < 2 ||
    (!hasGrown && held.regions.length <= before.regions.length)
  )
    return tell(t('The cluster keeps up.'), gain);
  const replicas = world.pd.maxReplicas ?? count;
  return tell(
    t('{number} stores share the work.', { number: capital(counted(count)) }),
    paragraph([
      kindOf(load) !== 'read' && count > replicas && replicas > 1
        ? t('Each write still goes to {number} stores, but not always to the same {number}.', {
            number: counted(replicas),
          })
        : t('Each Region has its own leader.'),
      gain,
    ]),
  );
}

/**
 * Rounds a high rate to a multiple of five. A rate that is measured over a few seconds varies by one or two, and that
 * noise should not look like a change in the cluster's capacity.
 */
const about = (rate: number): number => (rate < 40 ? Math.round(rate) : 5 * Math.round(rate / 5));

const working = ({ stores, idle }: Bottleneck): number => stores.length - idle.length;

function roomSentence({ settings }: World, { full }: Bottleneck): string {
  const cost = settings['cpu.request-time'];
  if (cost === 0) return t('Requests cost no processor time here, because cpu.request-time is 0.');
  return full.length > 0
    ? t('But {stores} {count, plural, one {has} other {have}} hardly any time to spare.', {
        stores: nodeNames(full),
        count: full.length,
      })
    : t('Every store has time to spare.');
}

function limitWords(world: World, { held, before }: LoadVerdict, load: Load): Words | null {
  const { limit, stores, idle, median } = held;
  const done = about(held.done);
  const kind = world.traffic.demand.rate === load.rate ? kindOf(load) : 'request';
  const store = 'store' in limit ? nodeName(limit.store) : '';
  const pace = t('The cluster manages {done} of {wanted} a second.', {
    done: Math.round(held.done),
    wanted: Math.round(held.wanted),
  });
  switch (limit.type) {
    case 'stopped':
    case 'measuring':
    case 'keeps-up':
      return null;
    case 'outage':
      return outageWords(world, limit);
    case 'moving':
      return {
        what: t('PD is moving the work around.'),
        then: t('It moves leaders and replicas a few at a time, while the traffic goes on.'),
      };
    case 'one-leader':
      return {
        what:
          before?.limit.type === 'one-leader' &&
          world.deeds.list.at(-1)?.command.type === 'join' &&
          idle.length > 0
            ? t('More stores did not help.')
            : t('One leader cannot keep up.'),
        then: paragraph([
          t(
            '{isAll, select, true {Every} other {Nearly every}} {kind, select, write {write} read {read} other {request}} goes through {store}, which manages about {done} a second.',
            { isAll: held.regions.length === 1, kind, store, done },
          ),
          t('Clients have to skip the rest.'),
          moreStoresSentence(held),
        ]),
      };
    case 'last-region':
      return {
        what:
          kind === 'read'
            ? t('The newest keys are all in one Region.')
            : t('Every new key lands in the last Region.'),
        then: t(
          'Keys are kept in order, so growing keys, such as timestamps, all go to the end. One leader gets them all and manages about {done} a second, however many stores there are.',
          { done },
        ),
      };
    case 'one-key':
      return {
        what: t('A key cannot be split.'),
        then: t(
          'It is in one Region, whose leader, {store}, manages about {done} a second. More Regions or stores would not help.',
          { store, done },
        ),
      };
    case 'latch':
      return {
        what: t('A key cannot be split.'),
        then: paragraph([
          t(
            '{store} has time to spare, but writes to one key take turns. Each holds the key’s latch until Raft has committed it.',
            { store },
          ),
          pace,
        ]),
      };
    case 'replicas-full':
      return {
        what: t('Followers have their limit too.'),
        then: paragraph([
          t('The reads go to one Region, and only its replicas can answer them.'),
          pace,
        ]),
      };
    case 'copying':
      return {
        what: t('Every store copies every write.'),
        then: t(
          'The leaders share the requests, but each store must still copy the others’ writes. So {number} stores manage about {done} a second, not {number} times {alone}.',
          {
            number: counted(stores.length),
            done,
            alone: Math.round(1000 / world.settings['cpu.request-time']),
          },
        ),
      };
    case 'all-full':
      return {
        what: t('Every store is busy.'),
        then: paragraph([
          kind === 'read'
            ? t('A read is not copied, so each store adds its full speed.')
            : t(
                'The leaders share the writes, but followers must still copy each one. So a store adds only part of its speed.',
              ),
          pace,
        ]),
      };
    case 'uneven': {
      const { what, then } = unevenWords(limit);
      return { what, then: paragraph([then, pace]) };
    }
    case 'unexplained':
      return {
        what: t('The cluster falls behind.'),
        then: paragraph([
          pace,
          held.full.length === 0 ? t('No processor is full, so the time goes elsewhere.') : null,
          median === null ? null : t('A typical request takes {time}.', { time: duration(median) }),
        ]),
      };
  }
}

const moreStoresSentence = ({ idle }: Bottleneck): string =>
  idle.length > 0
    ? t(
        'The keys are in one Region, which has only one leader. So {stores} {count, plural, one {has} other {have}} nothing to do.',
        { stores: nodeNames(idle), count: idle.length },
      )
    : t(
        'More stores would not help: the keys form one range, called a Region, and a Region has only one leader.',
      );

function outageWords(world: World, limit: Limit & { type: 'outage' }): Words | null {
  if (limit.silent.length > 0)
    return {
      what: t('Requests still go to {stores}.', { stores: nodeNames(limit.silent) }),
      then: t(
        'A client can’t tell a silent store from a slow one, so it waits until each request times out.',
      ),
    };
  // The diagnosis is up to a second old, and an election may have ended the outage since.
  return stalledRegions(world).length === 0
    ? null
    : {
        what: t('Requests can’t reach a working leader.'),
        then: t('A Region’s requests wait until its leader can answer them.'),
      };
}

function unevenWords({ most, least }: Limit & { type: 'uneven' }): Words {
  const store = nodeName(most.store);
  const other = nodeName(least.store);
  const what = t('{store} has more than its share.', { store });
  if (most.holds > least.holds + 1 || (most.holds > least.holds && most.leads <= least.leads))
    return {
      what,
      then: t(
        'It has {most, plural, one {# busy Region} other {# busy Regions}}, and {other} has {least, plural, =0 {none} other {#}}. Loom’s PD evens out requests only if one Region is much hotter than the rest.',
        { other, most: most.holds, least: least.holds },
      ),
    };
  return most.leads > least.leads
    ? {
        what: t('The leaders are unevenly spread.'),
        then: t(
          '{store} leads {most, plural, one {# busy Region} other {# busy Regions}} and is at its limit, while {other} leads {least, plural, =0 {none} other {#}}.',
          { store, other, most: most.leads, least: least.leads },
        ),
      }
    : { what, then: t('It is at its limit, while {other} has time to spare.', { other }) };
}
