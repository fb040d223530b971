// Narrates whether the cluster keeps up with its traffic. If not, it names the bottleneck and says what happens to the
// unserved requests.

import { paragraph, t } from '../../../language/translate.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import { microsOf } from '../../../tikv/config.ts';
import { SECOND } from '../../../tikv/ids.ts';
import { lateRate, type Bottleneck, type LoadVerdict } from '../../state/bottleneck.ts';
import { capital, counted, duration, nodeNames } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { missingVoterSentence } from '../../topics/status/outage-words.ts';
import { lastChange } from '../../topics/traffic/bottleneck.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { nextLimits } from '../../topics/traffic/next-limits.ts';
import { roundRate, requestKindOf, limitWords } from './limit-words.ts';
import { otherFaultsSentence } from './slow-part-words.ts';
import { withClaims, narrating, type Claim, type Narration, type Wording } from './narration.ts';
import { missingStores, outClaims } from './cluster-problems.ts';

export function sendingWords(load: Load): Wording {
  const reasons = {
    all: t('They pick their keys at random. Can the cluster keep up?'),
    growing: t('Each new key is larger than the last, like a timestamp or an order number.'),
    one: t('They all want the same key, like a popular item’s counter.'),
  };
  return {
    what: t(
      'Clients want {rate, plural, one {one request} other {# {kind, select, write {writes} read {reads} other {requests}}}} a second.',
      { rate: load.rate, kind: requestKindOf(load) },
    ),
    then: reasons[trafficOptions(load).keys],
  };
}

/** Describes what limits the traffic. Returns null while it is stopped or being measured, and just after an outage. */
export function narrateDiagnosis(world: World, verdict: LoadVerdict, load: Load): Narration | null {
  const { held: bottleneck, before } = verdict;
  const { limit } = bottleneck;
  const missing = missingStores(world);
  const claims: Claim[] = [{ type: 'traffic', ...bottleneck }, ...outClaims(world, missing)];
  if (before !== null) claims.push({ type: 'earlier', ...before });
  if (limit.type === 'keeps-up') return withClaims(keepingUp(world, verdict, load), claims);
  const words = limitWords(world, verdict, load);
  if (words === null) return null;
  if (limit.type === 'moving') return narrating('traffic', 'wait', claims)(words.what, words.then);
  const shortfall =
    limit.type === 'outage'
      ? []
      : [
          ...shortfallSentences(world, bottleneck),
          gainSentence(verdict),
          ...nextLimitSentences(world, bottleneck),
        ];
  const then = paragraph([
    words.then,
    ...shortfall,
    otherFaultsSentence(world, bottleneck) ?? words.aside ?? null,
    missing.length > 0 ? missingVoterSentence(world, missing) : null,
  ]);
  return narrating('traffic', 'rest', claims)(words.what, then);
}

/** The minimum throughput ratio to report as an improvement. Anything smaller could be noise. */
const CLEAR_GAIN = 1.15;

/** Mentions the earlier throughput if a change clearly helped, even though the cluster still cannot keep up. */
const gainSentence = ({ held: bottleneck, before }: LoadVerdict): string | null =>
  before !== null && bottleneck.done > before.done * CLEAR_GAIN + 1
    ? t('Before, the cluster managed {before}.', { before: roundRate(before.done) })
    : null;

function nextLimitSentences(world: World, bottleneck: Bottleneck): (string | null)[] {
  const { processors, isLatchBusy, isQueueShort } = nextLimits(world, bottleneck);
  return [
    isQueueShort ? t('The queues are also too short.') : null,
    isLatchBusy ? t('The key’s latch is busy too, because its writes take turns.') : null,
    processors.length > 0
      ? t('{stores} {count, plural, one {has} other {have}} little processor time to spare, too.', {
          stores: nodeNames(processors),
          count: processors.length,
        })
      : null,
  ];
}

function shortfallSentences(world: World, bottleneck: Bottleneck): (string | null)[] {
  const { limit, wanted, done, skipped, refused, expired, timedOut, failed } = bottleneck;
  const late = lateRate(bottleneck);
  return [
    skipped > (wanted - done) / 2 ? t('Clients have to skip the rest.') : null,
    late > 0
      ? t(
          '{isMost, select, true {Most} other {Some}} requests time out: they get no answer within {timeout}.',
          {
            isMost: late > done,
            timeout: duration(microsOf(world.settings['client.rpc-timeout'])),
          },
        )
      : null,
    failed > timedOut ? t('Some requests end without a confirmation.') : null,
    refused > expired && limit.type !== 'short-queue'
      ? t('Some requests get ServerIsBusy, and their clients try again later.')
      : null,
  ];
}

/** A stand-in for workloads other than `load traffic`. It mixes reads and writes, so that the text says “requests”. */
const ANY_LOAD: Load = { kind: 'traffic', rate: 0, duration: null, reads: 50 };

/** Describes a diagnosis by itself, without comparing it with an earlier one. */
export const narrateBottleneck = (world: World, bottleneck: Bottleneck): Narration | null =>
  narrateDiagnosis(
    world,
    { held: bottleneck, doubts: 0, outageAt: 0, before: null, last: null },
    trafficLoad(world)?.load ?? ANY_LOAD,
  );

/** The narrator reports a dip if any second's throughput falls below this fraction of the requested rate. */
const DIP = 0.85;

function keepingUp(world: World, { held: bottleneck, before }: LoadVerdict, load: Load): Narration {
  const narrateAs = narrating('traffic', 'rest');
  const requested = Math.round(bottleneck.wanted);
  const missing = missingStores(world);
  if (missing.length > 0) {
    const from = lastChange(world);
    const recent = world.traffic.seconds.filter(
      ({ second }) => (second + 1) * SECOND > from && second * SECOND < bottleneck.at,
    );
    const done = Math.min(...recent.map((each) => each.done));
    const what = t('The cluster keeps up without {stores}.', { stores: nodeNames(missing) });
    const hasDipped = before?.limit.type === 'keeps-up' && done < requested * DIP;
    if (!hasDipped) return narrateAs(what, t('Every Region still has a majority.'));
    const then = t(
      'It fell to {done} a second, and is back at about {wanted}. A majority of each Region’s replicas is enough.',
      { done, wanted: requested },
    );
    return withClaims(narrateAs(what, then), [{ type: 'dip', from, to: bottleneck.at, done }]);
  }
  const count = activeStoreCount(bottleneck);
  if (before === null || before.limit.type === 'keeps-up')
    return narrateAs(
      t('The cluster keeps up.'),
      paragraph([
        t('It does the {wanted} a second that clients ask for.', { wanted: requested }),
        otherFaultsSentence(world, bottleneck) ?? headroomSentence(world, bottleneck),
      ]),
    );
  const gain = t('The cluster now does about {wanted} a second, up from {before}.', {
    wanted: requested,
    before: roundRate(before.done) < requested ? roundRate(before.done) : Math.round(before.done),
  });
  if (before.limit.type === 'one-key' && load.path === 'any' && load.keys === 'one')
    return narrateAs(
      t('Followers share the reads.'),
      paragraph([t('Each replica has the key, so each can answer.'), gain]),
    );
  const hasGrown = count > activeStoreCount(before);
  const hasMoreRegions = bottleneck.regions.length > before.regions.length;
  if (count < 2 || bottleneck.regions.length < 2 || (!hasGrown && !hasMoreRegions))
    return narrateAs(
      t('The cluster keeps up.'),
      paragraph([gain, otherFaultsSentence(world, bottleneck)]),
    );
  const replicas = world.pd.maxReplicas ?? count;
  return narrateAs(
    t('{number} stores share the work.', { number: capital(counted(count)) }),
    paragraph([
      requestKindOf(load) !== 'read' && count > replicas && replicas > 1
        ? t('Each write still goes to {number} stores, but not always to the same {number}.', {
            number: counted(replicas),
          })
        : t('Each Region has its own leader.'),
      gain,
    ]),
  );
}

const activeStoreCount = ({ stores, idle }: Bottleneck): number => stores.length - idle.length;

function headroomSentence({ settings }: World, { full }: Bottleneck): string {
  const cost = settings['cpu.request-time'];
  if (cost === 0) return t('Requests cost no processor time here, because cpu.request-time is 0.');
  return full.length > 0
    ? t('But {stores} {count, plural, one {has} other {have}} hardly any time to spare.', {
        stores: nodeNames(full),
        count: full.length,
      })
    : t('Every store has time to spare.');
}
