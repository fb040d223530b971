// Tests that the “Why?” under a headline is about what that headline states, for every headline of some random runs.
// LOOM_HEADLINE_RUNS sets the number of runs.

import { expect, test } from 'vitest';
import { newRng, pick } from '../../../base/rng.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { listener } from '../../../testing/harness/drivers/listener.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import type { Narration, NarrationKind } from '../narrator/narration.ts';
import { narrateTraffic } from '../narrator/traffic.ts';
import { reasonSentence, remarksOf } from '../why/answer/summary.ts';
import { why, type WhyAnswer } from '../why/why.ts';
import { headlineSubject } from './headline-subject.ts';

/**
 * `L` stands for the leader when the episode begins, `F` for a follower, and `O` for the other follower. `reload` is the
 * power cut of a page that is closed or reloaded. No time passes at an `&`.
 */
const EPISODES: readonly string[] = [
  'kill F; put ann 1; kill L; restart F; restart L',
  'kill L; restart L',
  'reload; put ann 2; reload & kill F; restart F',
  'kill L & restart L',
  'try split; kill F; reload & wait 500ms & reload; restart F',
  'try move & wait 350ms & reload; isolate L & reload; heal',
  'pause L; put bob 2; resume L',
  'pause F; resume F',
  'isolate F; put ann 3; heal',
  'isolate L; heal',
  'kill F; kill L; get ann; restart L; restart F',
  'disk F stuck; put ann 4; disk F ok',
  'kill F; load uniform 20/s for 3s; wait 4s; restart F',
  'try snapshot; restart F',
  'try cut; heal',
  'try tie; restart L',
  'kill pd1; try move; restart pd1',
  'try split & kill F; restart F',
  'try split; try store',
  'try store; kill F; wait 1s; put ann 7; wait 5s; restart F',
  'try store; kill L; wait 1s; restart L',
  'put a 1; split m; put a 2',
  'load append 10/s for 6s; wait 9s; try store; wait 5s',
  'try write; try move; try conflict',
  'try move & wait 350ms & kill L; restart L',
  'try abandon; try reader',
  'try prepare; c1: begin; c2: begin; c1: put ann 5; c2: put ann 6; c2: commit; c1: commit',
  'try prepare; c1: begin pessimistic; c1: lock ann; c2: begin pessimistic; c2: lock ann; kill c1; c2: commit; restart c1',
  'isolate F; wait 3s; put ann 1; wait 3s; destroy L; destroy O; heal; wait 20s; unsafe remove-failed-stores L,O; wait 30s',
  'config set cpu.request-time 30; load traffic 90/s; wait 3s; kill L; restart L; try divide; load stop',
];

/** What the question must be about. A kind that is not listed tells of a request, and its question names that request. */
const QUESTIONS: Partial<Record<NarrationKind, RegExp | null>> = {
  starting: null,
  calm: null,
  load: null,
  'split-asked': null,
  splitting: null,
  joined: /PD/,
  stopped: /no majority/,
  'leader-out': /no leader|held up/,
  electing: /asking for votes|election/,
  'key-leader-out': /no leader|held up/,
  safe: /no leader|held up/,
  resumed: /the leader of|held up/,
  'taken-over': /nothing lost|the leader of/,
  'store-out': /S\d/,
  'pd-waits': /PD/,
  returning: /catch up|snapshot/,
  back: /catch up|snapshot/,
  'pd-out': /PD|waiting/,
  unled: /waiting|no leader|held up/,
  abandoned: /never end/,
  traffic: /time go|paused/,
  split: /split/,
  moving: /split|PD|snapshot/,
  filled: /PD/,
  written: /committed/,
  tied: /vote/,
  discarded: /discard/,
  news: /./,
  'data-lost': /entry/,
  forced: /held up|no leader/,
};

/** The headlines that always have something to explain. */
const MUST_EXPLAIN =
  /caught up|snapshot|is down|has stopped\.$|vote for|^Nothing is lost|lost data|wait|fail|PD is changing|cannot keep up/;

function flawsOf({ what, kind }: Narration, answer: WhyAnswer | null): string[] {
  if (answer === null) return MUST_EXPLAIN.test(what) && !/traffic/.test(what) ? ['no Why'] : [];
  const { brief } = answer;
  const { result = '' } = brief.reason;
  const sentence = reasonSentence({ ...brief.reason, result: undefined });
  const steps = brief.steps.map((step) => step.sentence);
  const text = plainSpaces(
    [brief.question, result, sentence, ...remarksOf(brief), ...steps].join(' '),
  );
  const {
    [kind]: question = /this (write|read|commit|transfer|request|operation|step)|transaction/,
  } = QUESTIONS;
  const [named] = /^(?:S\d|Region \d+|PD)/.exec(plainSpaces(what)) ?? [];
  const checks = {
    'it asks about something else': question?.test(brief.question) === true,
    [`it never mentions ${named}`]: named === undefined || text.includes(named),
    'it only repeats the headline': !sentence.startsWith(what) || brief.breakdown !== undefined,
    'it has no answer': !/is unknown\. It never|No cause is on record/.test(text),
    'it does not cite the commit rule':
      kind !== 'written' || answer.main?.decision.rule === 'raft/commit-quorum',
    'it explains a missing leader with an election that was won':
      !/no leader/.test(brief.question) || !/ won /.test(sentence),
    'it leaves out the power cut': !/lost power/.test(what) || /power/.test(sentence),
    'it leaves out PD’s wait':
      kind !== 'pd-waits' || /to come back|been silent for/.test(`${result} ${sentence}`),
    'it leaves out the vote': kind !== 'electing' || /election|vote/.test(steps.join(' ')),
    'it cites a rule of elections for traffic':
      kind !== 'traffic' || !/vote/.test(answer.main?.decision.rule ?? ''),
  };
  return Object.entries(checks).flatMap(([flaw, isFine]) => (isFine ? [] : flaw));
}

/** Lets time pass until the headline has rested for a while, and yields each new headline. */
async function* headlinesOf(lab: ClusterLab): AsyncGenerator<Narration> {
  let last = '';
  for (let step = 0, rested = 0; step < 120 && rested < 10; step++) {
    const narration = narrateTraffic(lab.world, lab.conductor.now);
    if (narration.what !== last) yield narration;
    last = narration.what;
    rested = narration.pace === 'rest' ? rested + 1 : 0;
    await lab.pass(50_000);
  }
}

const RUNS = Number(process.env['LOOM_HEADLINE_RUNS'] ?? sampled(EPISODES.length, 66));
const SEEDS = new Set(Array.from({ length: RUNS }, (_, i) => i + 1));
// With this seed, a store is removed from its Region while it is cut off, and keeps asking for votes.
SEEDS.add(49);

test('every headline’s Why is about that headline', async () => {
  const wrong = new Set<string>();
  for (const seed of SEEDS) {
    const rng = newRng(seed, 'headlines');
    const { lab } = await listener(seed);
    await lab.run('join c2');
    for (const episode of [EPISODES[(seed - 1) % EPISODES.length] ?? '', pick(rng, EPISODES)]) {
      await lab.run('wait 2s');
      const stores = ['s1', 's2', 's3'];
      const leader =
        stores.find((store) => lab.world.replicas[store]?.[1]?.role === 'leader') ?? 's1';
      const follower = pick(
        rng,
        stores.filter((store) => store !== leader),
      );
      const other = stores.find((store) => store !== leader && store !== follower) ?? '';
      const script = episode
        .replaceAll('L', leader)
        .replaceAll('F', follower)
        .replaceAll('O', other);
      for (const action of script.split('; ')) {
        // A line may be refused, because the first episode can leave keys and Regions that the second does not expect.
        for (const line of action.split(' & '))
          await (line === 'reload' ? lab.give({ type: 'power-cut', kept: [] }) : lab.run(line));
        for await (const narration of headlinesOf(lab)) {
          const subject = headlineSubject(lab.world, narration);
          const answer =
            subject && why(queryOf(lab.world, lab.journal, lab.conductor.now), subject);
          const said = answer && `${answer.brief.question} ${reasonSentence(answer.brief.reason)}`;
          for (const flaw of flawsOf(narration, answer))
            wrong.add(`Seed ${seed}, ${narration.kind}, “${narration.what}”: ${flaw}. ${said}`);
        }
      }
    }
  }
  expect([...wrong].join('\n')).toBe('');
}, 600_000);
