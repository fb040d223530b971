// Tests that in every built-in challenge and drill, the page refuses forbidden commands and never suggests them.

import { expect, onTestFinished, test, vi } from 'vitest';
import { assert, must } from '../../../base/assert.ts';
import { PageSession } from '../../../browser/page/page-session.ts';
import { newSceneSession } from '../../../browser/page/scene-session.ts';
import type { ConductorCalls } from '../../../browser/protocol/protocol.ts';
import { connect } from '../../../browser/protocol/rpc.ts';
import { serveConductor } from '../../../browser/worker/conductor-service.ts';
import { banOf } from '../../../lab/commands/allowance.ts';
import { VERBS } from '../../../lab/console/all.ts';
import { completions, namesOf } from '../../../lab/console/completions.ts';
import { readLine } from '../../../lab/console/console.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { limitAdvice } from '../../../projections/topics/wording/advice.ts';
import { SceneRun } from '../../../scenes/scene-run.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { showReferee } from '../../state/lesson/referee-store.ts';
import { allActions } from '../table/action-table.ts';
import { refereedSession } from './refereed-session.ts';
import { watchChallenge } from '../../state/lesson/watch-challenge.ts';

async function openChallenge(id: string) {
  vi.stubGlobal('navigator', {});
  const scene = sceneOf(BUILT_IN.find((each) => each.id === id));
  const { port1, port2 } = new MessageChannel();
  serveConductor(port1, { loom: '0', build: '0', engine: '0', spawn: null });
  const caller = connect<ConductorCalls>(port2);
  const page = new PageSession(caller);
  page.listenTo(port2);
  const worker = newSceneSession(page, caller, () => port1.close());
  const source = new WorldSource(page);
  const referee = watchChallenge(scene, page);
  showReferee(referee);
  onTestFinished(() => {
    showReferee(null);
    worker.close();
  });
  await worker.begin(scene);
  worker.pace = 'fast';
  const script = new SceneRun(scene, worker.lab);
  await script.begin();
  for (const step of scene.script) expect((await script.next()).ok, step.id).toBe(true);
  await worker.fence();
  referee.endScript();
  const session = refereedSession({ worker, referee });
  const run = (line: string) => session.run(line) as Promise<RunAnswer>;
  return { session, source, run, referee, program: caller.call };
}

const FORBIDDEN = { ok: false, kind: 'challenge-forbids' };

const wordsOf = (answer: RunAnswer): string =>
  answer.ok ? (answer.kind === 'text' ? answer.text : '') : answer.reason;

const WITH_REMEDIES = [
  'store limit',
  'zones',
  'traffic',
  'why safe-ts s1',
  'restart s1',
  'store delete 3',
  'kill s2',
  'kill s2',
  'restart s3',
  'unsafe remove-failed-stores s3',
];

test.each(BUILT_IN.filter(({ challenge }) => challenge).map(({ id }) => id))(
  '%s refuses forbidden lines, and advises none',
  async (id) => {
    const { session, source, run, referee, program } = await openChallenge(id);
    const { allowance } = must(referee.at(null), 'a referee');
    const world = await program.state();
    const isForbidden = (line: string): boolean => {
      const read = readLine(line, namesOf(world));
      return (
        read.ok && read.action.type === 'command' && banOf(allowance, read.action.command) !== null
      );
    };
    const hash = await program.hash();
    for (const { example } of VERBS.filter((verb) => isForbidden(verb.example)))
      expect(await run(example), example).toMatchObject(FORBIDDEN);
    expect(await program.hash()).toBe(hash);

    // Set the limit on suggestions only once, because the page and the cluster share a thread in this test.
    limitAdvice(allowance);
    const after = (start: string): string[] =>
      completions(start, start.length, world).options.map(({ text }) => `${start}${text} `);
    const first = VERBS.flatMap(({ word }) => after(`${word} `).slice(0, 8));
    expect([...after(''), ...first, ...first.flatMap(after)].filter(isForbidden)).toEqual([]);
    const actions = allActions({ session, source });
    expect(actions.some(({ entity }) => entity?.type === 'node')).toBe(true);
    expect(
      actions
        .filter(
          ({ commands = [], line = '' }) =>
            isForbidden(line) || commands.some((command) => banOf(allowance, command)),
        )
        .map((action) => action.id),
    ).toEqual([]);

    for (const line of ['help', ...VERBS.map(({ word }) => `help ${word}`), ...WITH_REMEDIES]) {
      const advised = wordsOf(await run(line)).split(/: |\n/);
      expect(advised.filter(isForbidden), line).toEqual([]);
    }
  },
);

test('a forbidden line is rejected in any form and in the past, but a program can still run it', async () => {
  const { session, run, referee, program } = await openChallenge('replace-store');
  const line = 'config set max-replicas 2';
  expect(wordsOf(await run('store delete 3'))).toMatch(/Add a store first$/);
  const cut = { at: session.shownAt(), records: session.kept().length };
  await run('wait 200ms');
  const read = readLine('store delete 3', namesOf(await program.state()));
  assert(read.ok && read.action.type === 'command', 'The line is a command.');
  const { command } = read.action;
  const limited = { reason: expect.stringMatching(/Add a store first$/) };
  expect(await session.give(command)).toMatchObject(limited);
  expect((await session.histories.actAt(cut, { command })).answer).toMatchObject(limited);
  expect(await program.give(command)).not.toMatchObject(limited);
  const hash = await program.hash();
  for (const form of [
    line,
    `pd-ctl ${line}`,
    'config set max-replicas {1 + 1}',
    'KILL s1 &',
    'kill',
    'try kill',
    'try move',
  ]) {
    expect(await run(form), form).toMatchObject({ ok: false });
    expect(await session.histories.actAt(cut, { line: form }), form).toMatchObject({
      switched: null,
    });
  }
  expect(await run(`join s4\n${line}`)).toMatchObject({ ok: false });
  expect(wordsOf(await run(line))).toBe(
    'This `config` command is not allowed here. Use: join, store.',
  );
  expect([await program.hash(), referee.attempt()?.failed]).toEqual([hash, null]);
  expect(await program.run(line)).toMatchObject({ ok: true });
  expect(referee.attempt()?.failed).toEqual({ kind: 'verb-not-allowed', verb: 'config' });
});

test('undo is refused if its opposite command is forbidden', async () => {
  const { run } = await openChallenge('lose-a-zone');
  await run('kill s4');
  expect(await run('undo')).toMatchObject(FORBIDDEN);
});

test('neither quick presses nor a line of several commands overdraw the budget', async () => {
  const { run, referee } = await openChallenge('keep-up-2');
  await run('join s4');
  await run('join s5');
  const answers = await Promise.all(['try grow', 'try store', 'try store'].map(run));
  expect(answers.filter(({ ok }) => ok)).toHaveLength(1);
  expect(referee.attempt()).toMatchObject({ actions: 3, failed: null });
});

test('the election without a winner is shown before the next one begins', async () => {
  const { session, run, referee } = await openChallenge('no-winner');
  for (const line of ['kill s1', 'campaign s2', 'campaign s3', 'wait 8s']) await run(line);
  const shown = session.kept().slice(0, must(referee.at(null)?.winningRecord, 'a win') + 1);
  const who = (type: string) =>
    shown.filter(({ event }) => event.type === type).map(({ id }) => id.node);
  expect(who('raft/became-candidate').slice(-2)).toEqual(['s2', 's3']);
  expect(who('raft/became-leader')).toEqual(['s1']);
  expect(who('raft/vote-ignored')).toEqual(['s4', 's4']);
  expect(referee.attempt()?.because).toContain('ignores requests for votes');
});
