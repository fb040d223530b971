// Drives the Traffic view's cluster, while an oracle checks every number and headline that the screen would show.

import { printCommand } from '../../../lab/commands/print-command.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { nextStep } from '../../../projections/explanations/actions/next-step.ts';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/activity-narration.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import { narrateTraffic } from '../../../projections/explanations/narrator/traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import { measureTraffic } from '../../../projections/topics/traffic/measure.ts';
import { breakdownOf } from '../../../projections/topics/traffic/wait-breakdown.ts';
import { TRAFFIC_CLUSTER } from '../../../projections/topics/traffic/traffic-cluster.ts';
import { SECOND } from '../../../tikv/ids.ts';
import { NarrationOracle } from '../oracles/narration-oracle.ts';
import { differences, type TrafficCounts } from '../oracles/traffic-counts.ts';
import { firstTraffic } from '../../../lab/sample-data/initial-traffic.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { narrationText, watchedLab, type TimedNarration } from './listener.ts';
import { must } from '../../../base/assert.ts';
import { trafficPicture } from '../../../projections/pictures/cluster/traffic-picture.ts';

const CHECKS_PER_SECOND = 4;

export interface TrafficDriver {
  readonly lab: ClusterLab;
  readonly oracle: NarrationOracle;
  readonly problems: readonly string[];
  readonly narration: () => Narration;
  /** Returns the next step that the view suggests to the user, with its console line. */
  readonly step: () => { readonly label: string; readonly line: string } | null;
  /** Advances time, and returns each distinct narration. */
  readonly watch: (seconds: number, isDone?: () => boolean) => Promise<TimedNarration[]>;
}

export async function trafficDriver(seed: number): Promise<TrafficDriver> {
  const oracle = new NarrationOracle();
  const opening = await firstTraffic({ edition: NEWEST_EDITION, seed, cluster: TRAFFIC_CLUSTER });
  const lab = await watchedLab(opening, oracle);
  const problems: string[] = [];
  const narration = (): Narration => narrateTraffic(lab.world, lab.conductor.now);
  const step: TrafficDriver['step'] = () => {
    const next = nextStep(lab.world, narration());
    return (
      next && {
        label: next.label,
        line: 'request' in next ? printTry(next.request) : printCommand(next.command),
      }
    );
  };
  let checkedSecond = 0;
  const watch: TrafficDriver['watch'] = async (seconds, isDone) => {
    const heard: TimedNarration[] = [];
    for (let look = 0; look < seconds * CHECKS_PER_SECOND; look++) {
      await lab.pass(SECOND / CHECKS_PER_SECOND);
      const { world } = lab;
      const now = { ...narration(), at: lab.conductor.now };
      if (world.traffic.current.second !== checkedSecond) {
        checkedSecond = world.traffic.current.second;
        const wrong = [
          ...pictureProblems(world, oracle.traffic.counts),
          ...countProblems(world, oracle.traffic.counts),
          ...(world.verdict ? oracle.traffic.check(world.verdict.held) : []),
        ];
        problems.push(...wrong.map((problem) => `At ${checkedSecond} s, ${problem}`));
      }
      problems.push(...oracle.check(now, now.at), ...wordingProblems(world, now));
      if (narrationText(now) !== narrationText(heard.at(-1))) heard.push(now);
      if (isDone?.()) break;
    }
    return heard;
  };
  return { lab, oracle, problems, narration, step, watch };
}

function countProblems(world: World, counts: TrafficCounts): string[] {
  const { current, seconds } = world.traffic;
  const last = counts.second(current.second - 1);
  return [
    ...[1, Math.min(5, current.second)].flatMap((length) =>
      differences(
        measureTraffic(world, length),
        counts.measure(current.second, length),
        `the measure of ${length} s`,
      ),
    ),
    ...differences(
      seconds.find(({ second }) => second === last.second),
      last.wanted + last.done + last.failed > 0 ? last : undefined,
      'the curve',
    ),
  ];
}

function pictureProblems(world: World, counts: TrafficCounts): string[] {
  const { sender, stores } = trafficPicture(world);
  const { stores: measured, skipped } = counts.measure(world.traffic.current.second, 1);
  const { node, load, from, to } = must(counts.loads.at(-1), 'a load');
  const isRunning = to === Infinity;
  const isMeasured = from <= (world.traffic.current.second - 1) * SECOND;
  // Tolerate one missing request, which may simply have slipped into the next second.
  const isSkipping = isRunning && isMeasured && sender?.status === 'up' && skipped > 1;
  return [
    ...differences(
      sender,
      { ...sender, client: node, load, isRunning, skipped: isSkipping ? skipped : 0 },
      'the clients’ card',
    ),
    ...Object.entries(stores).flatMap(([store, shown]) => {
      const {
        served = 0,
        copied = 0,
        refused = 0,
        replicas = {},
        busy = 0,
        serving = 0,
      } = measured[store] ?? {};
      const keys = counts.keyWaits.keysAt(store);
      // Accept either rounding of a value that is exactly halfway between two whole percentages.
      const percent = (drawn: number, share: number): number =>
        Math.abs(drawn - 100 * share) < 0.501 ? drawn : 100 * share;
      return differences(
        shown,
        {
          served,
          copied,
          refused,
          replicas,
          waiting: counts.waiting(store),
          keyWaits: { count: keys.length, key: new Set(keys).size === 1 ? keys[0] : null },
          busy: percent(shown.busy, busy),
          serving: percent(shown.serving, serving),
          copying: shown.busy - shown.serving,
        },
        `the card of ${store}`,
      );
    }),
  ];
}

/**
 * Checks a diagnosis's wording. Each number in the text must come from the diagnosis's data, rounded to the nearest 1 or
 * 5, or be derived from the CPU cost of a request.
 */
function wordingProblems({ settings }: World, now: TimedNarration): string[] {
  const text = narrationText(now);
  if (now.what.length > LONGEST_HEADLINE) return [`“${now.what}” is too long`];
  if (now.claims.every(({ type }) => type !== 'traffic')) return [];
  const cost = settings['cpu.request-time'];
  const claimed = now.claims.flatMap((claim) => {
    if (claim.type !== 'traffic') return 'done' in claim ? claim.done : [];
    const { done, wanted, limit } = claim;
    const shares = limit.type === 'uneven' ? [limit.most, limit.least] : [];
    return [
      done,
      wanted,
      cost,
      1000 / cost,
      claim.stores.length,
      claim.stores.length - claim.idle.length,
      ...('region' in limit ? [limit.region] : []),
      ...breakdownOf(claim.waits).map(({ percent }) => percent),
      ...shares.flatMap(({ leads, holds }) => [leads, holds]),
    ];
  });
  const timeout = settings['client.rpc-timeout'] * 1000;
  return [...text.matchAll(/\b(\d+(?:\.\d+)?)(?:\s(m?s)\b)?/g)]
    .filter(
      ([, number]) =>
        !claimed.some((each) =>
          [Math.round(each), 5 * Math.round(each / 5)].includes(Number(number)),
        ),
    )
    .filter(
      ([, number, unit]) =>
        !unit || Math.abs(Number(number) * (unit === 's' ? SECOND : 1000) - timeout) > timeout / 20,
    )
    .map(([number]) => `“${text}” has no claim for ${number}`);
}
