// Tests that network cuts and repairs with the same effect count as the same fault, whichever commands caused them.

import { expect, test } from 'vitest';
import { below, newRng, pick, type Rng } from '../../../base/rng.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { activeFaultCommands } from '../../../sim/active-faults.ts';
import { QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { bandsOf } from './recovery-model.ts';

const STORES = ['s1', 's2', 's3'];
const NODES = [...STORES, 'c1', 'c2', 'pd1'];

/** Equivalent ways to cause one fault. Each is a list of console lines that may run in any order. */
type Spellings = string[][];

function shuffled(rng: Rng, list: readonly string[]): string[] {
  const left = [...list];
  return list.flatMap(() => left.splice(below(rng, left.length), 1));
}

const oneWay = (verb: string, senders: string[], receivers: string[]): string[] =>
  senders.flatMap((from) => receivers.map((to) => `${verb} ${from} ${to}`));

const twoWay = (verb: string, side: string[], others: string[]): string[] => [
  ...oneWay(verb, side, others),
  ...oneWay(verb, others, side),
];

function isolating(node: string): Spellings {
  const others = NODES.filter((other) => other !== node);
  return [
    [`isolate ${node}`],
    [`partition ${others.join()}|${node}`],
    twoWay('cut', [node], others),
    others.map((other) => `partition ${node}|${other}`),
  ];
}

function randomChange(rng: Rng): Spellings {
  const [node = '', ...others] = shuffled(rng, NODES);
  const [second = '', ...rest] = others;
  const side = [node, second];
  return pick<Spellings>(rng, [
    isolating(node),
    isolating(pick(rng, STORES)),
    [[`partition ${side.join()}|${rest.join()}`], twoWay('cut', side, rest)],
    [[`partition ${node}|${others.join()} --oneway`], oneWay('cut', [node], others)],
    [[`heal ${node}`], twoWay('mend', [node], others)],
    [['heal'], NODES.map((each) => `heal ${each}`)],
    [[`mend ${node} ${second}`]],
    [[`kill ${node}`]],
    [[`restart ${node}`]],
  ]);
}

async function resultOf(changes: Spellings[], spell: (spellings: Spellings) => string[]) {
  const lab = await labOf(2, { stores: 3, settings: QUIET_PD });
  for (const change of changes) {
    await runAll(lab, ['wait 20ms']);
    for (const line of spell(change))
      // Ignore rejections of `kill` and `restart`, because the node may already be in that state.
      if (/^(?:kill|restart)/.test(line)) await lab.run(line);
      else await runAll(lab, [line]);
  }
  return {
    lanes: STORES.map((store) => bandsOf(lab.world, store, 0, lab.conductor.now + 1)),
    faults: await activeFaultCommands(lab.conductor.recording()),
  };
}

test('equivalent commands give the same lanes and the same active faults', async () => {
  const states = new Set<string>();
  for (let seed = 1; seed <= 12; seed++) {
    const rng = newRng(seed, 'faults');
    const changes = Array.from({ length: 8 }, () => randomChange(rng));
    const shortest = await resultOf(changes, ([first = []]) => first);
    const other = await resultOf(changes, (spellings) => shuffled(rng, pick(rng, spellings)));
    expect(other, `seed ${seed}`).toEqual(shortest);
    for (const { state } of shortest.lanes.flat()) states.add(state);
  }
  expect([...states].toSorted()).toEqual(['cut', 'down', 'isolated', 'running']);
});

test.each(['s1', 'c1', 'pd1'])('however %s is cut off, it is narrated alike', async (node) => {
  const stories: string[][] = [];
  for (const lines of isolating(node)) {
    const lab = await labOf(2, { stores: 3, settings: QUIET_PD });
    await runAll(lab, ['wait 3s', ...lines, 'wait 3s']);
    const { what, then } = narrate(lab.world, lab.conductor.now);
    stories.push([what, then ?? '']);
  }
  for (const story of stories) expect(story).toEqual(stories[0]);
});
