// Tests faults and repairs for a whole zone: their commands, errors, completions and undo.

import { expect, test } from 'vitest';
import { actionsOf } from '../../sim/actions.ts';
import { withPds } from '../../sim/cluster-config.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { printCommand } from './print-command.ts';
import { completions } from '../console/completions.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(lines: string): Promise<ClusterLab> {
  const lab = await labOf(1, { stores: 6, clients: 1, settings: { 'network.zones': 3 } });
  await runAll(lab, ['wait 3s', ...lines.split('; ')]);
  return lab;
}

const lastAction = (lab: ClusterLab): string | undefined =>
  actionsOf(lab.conductor.commands)
    .at(-1)
    ?.own.map(({ command }) => printCommand(command))
    .join('; ');

test.each([
  ['kill zone=east', 'kill s3; kill s6'],
  ['kill zone=west', 'kill s1; kill s4'],
  ['kill s3; kill zone=east', 'kill s6'],
  ['kill s2; kill zone=east; restart zone=east', 'restart s3; restart s6'],
  ['pause zone=east', 'pause s3; pause s6'],
  ['pause s6; resume zone=east', 'resume s6'],
  ['destroy zone=east', 'destroy s3; destroy s6'],
  ['disk zone=west full', 'disk s1 full; disk s4 full'],
  ['isolate zone=east; heal zone=east', 'heal s3; heal s6'],
  ['kill s2; kill zone=east; undo', 'restart s6; restart s3'],
])('`%s` ends with the one action `%s`', async (lines, expected) => {
  expect(lastAction(await labAfter(lines))).toBe(expected);
});

test.each(['kill', 'pause', 'isolate'])(
  'a client is served after `%s` of its own zone',
  async (verb) => {
    const lab = await labAfter(
      `put a 1 --txn; wait 2s; ${verb} zone=west; wait 5s; get a --txn; wait 9s`,
    );
    expect(lab.evaluate("client('c1').last.value")).toMatchObject({ value: '1' });
  },
);

test('a member of a PD group fails with its zone', async () => {
  const settings = withPds({ 'network.zones': 3 }, 3);
  const lab = await labOf(1, { stores: 3, clients: 1, settings });
  await runAll(lab, ['wait 3s', 'kill zone=west']);
  expect(lastAction(lab)?.split('; ').toSorted()).toEqual([
    expect.stringMatching(/^kill pd/),
    'kill s1',
  ]);
});

test('an isolated zone keeps the links within it', async () => {
  const lab = await labAfter('isolate zone=east');
  const cuts =
    "[link('s3', 's6').cut, link('s3', 's1').cut, link('c1', 's6').cut, link('s1', 's2').cut]";
  expect(lab.evaluate(cuts)).toMatchObject({ value: [false, true, true, false] });
});

test.each([
  ['kill zone=north', 'There is no zone north. Zones: west, central, east.'],
  ['partition zone=north|s1', 'There is no zone north. Zones: west, central, east.'],
  ['kill rack=a', '`rack=a` is not a zone. Write it like zone=east.'],
  ['kill zone east', '`zone` is not a zone. Write it like zone=east.'],
  ['resume zone=east', 'No server in zone east is paused.'],
])('`%s` is refused', async (line, reason) => {
  expect(await (await labAfter('')).run(line)).toMatchObject({ ok: false, reason });
});

test('completion offers the zones that the verb would change', async () => {
  const { world } = await labAfter('kill s3');
  const offered = (line: string): string[] =>
    completions(line, line.length, world).options.map(({ text }) => text);
  expect(offered('restart z')).toEqual(['zone=east']);
  expect(offered('kill zone=c')).toEqual(['zone=central']);
});

test('conditions know the zone of a store', async () => {
  const lab = await labAfter('');
  expect(
    lab.evaluate("stores().filter(s => s.zone == store('s3').zone).map(s => s.id)"),
  ).toMatchObject({ value: ['s3', 's6'] });
});
