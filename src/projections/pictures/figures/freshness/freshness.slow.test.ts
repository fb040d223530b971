// Tests that the Freshness figure matches the journal in every position of its draggable controls, and works in other
// lessons too.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { readNearby } from '../../../../lessons/scenes/read-nearby.ts';
import { figureText } from '../figure-text.ts';
import { FRESHNESS } from './freshness-figure.ts';
import { duration } from '../../../state/format.ts';
import { textOfParts } from '../../../topics/wording/line.ts';
import {
  atEachMove,
  atEachStep,
  sceneOf,
} from '../../../../testing/harness/drivers/figure-runs.ts';

test('S3 answers alone exactly where its bar is green, with the value that is drawn there', async () => {
  const outcomes = new Set<string>();
  await atEachMove(sceneOf(readNearby), 'freshness', (shown) => {
    const { where, run, ask, journal, moves, refused } = shown;
    const facts = FRESHNESS.facts(run, ask);
    const verdict = textOfParts(FRESHNESS.verdict(facts).parts);
    const moment = must(facts.read?.moment, 'a read');
    const clientRecords = journal.filter(({ id }) => id.node === 'c2');
    const read = clientRecords.slice(
      clientRecords.findLastIndex(({ event }) => event.type === 'client/op-started'),
    );
    const stores = read.flatMap(({ event }) => (event.type === 'client/routed' ? event.to : []));
    const end = read.find(({ event }) => event.type === 'client/op-ended');
    const isGreen = moment <= (facts.replicas[2]?.safeUntil ?? 0);
    const isCut = Object.values(run.world.links).some(({ cut }) => cut);
    const [ann] = facts.keys;
    expect(refused, where).toBeNull();
    expect(end !== undefined && stores.join() === 's3', where).toBe(isGreen);
    expect(verdict, where).toMatch(isGreen ? /^S3 answered alone/ : /^S3 was not ready/);
    expect(verdict, where).toContain(duration((end?.at ?? run.now) - (read[0]?.at ?? 0)));
    expect(ann?.lockedFrom !== null, where).toBe(moves.some(({ value }) => value === 'open'));
    const pairs = [['ann', ann?.versions.findLast(({ from }) => from <= moment)?.value]];
    expect({ event: end?.event }, where).toMatchObject({
      event: isCut && !isGreen ? undefined : { outcome: { result: { pairs } } },
    });
    outcomes.add(/alone|still|trip to PD|rollback|check of a lock/.exec(verdict)?.[0] ?? 'leader');
  });
  expect(outcomes).toEqual(new Set(['alone', 'leader', 'trip to PD', 'check of a lock', 'still']));
});

test('the text is correct in a lesson with five stores, other keys and no zones', async () => {
  const steps: [lines: string[], until: string, words: RegExp][] = [
    [['begin', 'put kiwi 1', 'put plum 2', 'commit'], '4s', /^Stale reads are off/],
    [['read kiwi --stale 1s'], '10s', /^Stale reads are off.*S5 has no safe timestamp/],
    [['config set resolved-ts.enable true'], '5s', /^S\d’s safe timestamp is/],
    [['read kiwi --stale 3s --store s5'], '1s', /^S5 answered alone in \d+\sms\. kiwi became 1/],
    [['read plum'], '1s', /^S5 answered alone in \d+\sms\. kiwi became 1/],
    [['read kiwi'], '1s', /^S5 answered alone in \d+\sms\. The leader read took/],
    [['read fig --max-stale 5s --store s4'], '1s', /^S4 answered alone/],
    [['kill c1 at before-primary-commit', 'begin', 'put kiwi 3', 'commit'], '5s', /kiwi is locked/],
    [
      ['restart c1', 'read kiwi --stale 1s --store s5'],
      "client('c1').last.ok == true && locks().length == 0",
      /ago\. The read rolled back the lock on kiwi\. S1’s/,
    ],
    [['kill s5', 'read plum --stale 3s --store s5'], '5s', /^S1 answered after.*S5 has no safe/],
  ];
  const scene = sceneOf({
    format: 'loom/1',
    id: 'fruit',
    title: 'Fruit',
    seed: 1,
    cluster: { stores: 5, config: { 'replication.max-replicas': 5 } },
    steer: [{ electionTimeout: { s1: '1000ms' } }],
    picture: 'freshness',
    script: steps.map(([lines, until], i) => ({ id: `step-${i}`, do: lines, until, say: 'Look.' })),
  });
  const texts: string[] = [];
  await atEachStep(scene, 'freshness', ({ run, ask }) => {
    texts.push(figureText('freshness', run, ask, false).join(' '));
  });
  expect(texts).toEqual(steps.map((step) => expect.stringMatching(step[2])));
});
