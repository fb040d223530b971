// Tests the console's `why` command on stores, entries, votes, reads, transactions and PD.

import { describe, expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { detailsOf as ask } from '../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../lab/lab.ts';

/** Starts a cluster, restarts its first leader, and waits until it has a leader again. */
async function labWithLeader(
  seed = 7,
): Promise<{ lab: ClusterLab; leader: string; others: string[] }> {
  const lab = await labOf(seed);
  await runAll(lab, ["wait until {leader('r1')}", 'wait 400ms']);
  const line = await lab.run("kill {leader('r1')}");
  const leader = line.ok && line.kind === 'command' ? line.line.slice(5) : '';
  await runAll(lab, [`restart ${leader}`, "wait until {leader('r1')} within 20s", 'wait 1s']);
  const leaderNode = Object.values(lab.world.nodes).find(
    ({ id }) => lab.world.replicas[id]?.[1]?.role === 'leader',
  );
  const others = ['s1', 's2', 's3'].filter((store) => store !== leaderNode?.id);
  return { lab, leader: leaderNode?.id ?? '', others };
}

const upperCase = (store: string | undefined) => (store ?? '').toUpperCase();

describe('why', () => {
  test('explains a store that leads, follows, is down, is paused or asks for votes', async () => {
    const { lab, leader, others } = await labWithLeader();
    expect(await ask(lab, `why ${leader}`)).toMatch(
      new RegExp(`^${upperCase(leader)} .* leader of term \\d+ since [\\d.]+: .* 2 votes.* 2 of 3`),
    );
    expect(await ask(lab, `why ${others[0]} r1`)).toMatch(
      new RegExp(`^${upperCase(others[0])} is a follower of ${upperCase(leader)}, .* term`),
    );
    await runAll(lab, [`kill ${others[0]}`, `pause ${others[1]}`]);
    expect(await ask(lab, `why ${others[0]}`)).toMatch(/was killed at [\d.]+\.\n {2}record pd|\d/);
    expect(await ask(lab, `why ${others[1]}`)).toMatch(/was paused at [\d.]+/);
    await runAll(lab, [`resume ${others[1]}`, `isolate ${others[1]}`]);
    await lab.until(`peer('${others[1]}').role == 'pre-candidate'`, { within: '20s' });
    expect(await ask(lab, `why ${others[1]}`)).toMatch(
      /pre-votes for term \d+\. It has 1.* 2 of 3/,
    );
  });

  test('explains whether an entry is committed, how many disks have it, and which stores are silent', async () => {
    const { lab, leader, others } = await labWithLeader();
    await runAll(lab, ['put ann 43', 'wait until {op(1).ended} within 20s']);
    const index = Number(lab.world.replicas[leader]?.[1]?.log.lastIndex);
    const committed = await ask(lab, `why entry ${index}`);
    expect(committed).toMatch(
      new RegExp(`^S\\d committed entry ${index} at .*\\d of 3 voters had entry \\d+ on disk`),
    );
    expect(committed).toContain(
      'involves a store that has the entry.\n  rule raft/commit-quorum, ',
    );
    expect(committed).toMatch(new RegExp(`record ${leader}#\\d+, at`));
    await runAll(lab, [
      `kill ${others[0]}`,
      `cut ${leader} ${others[1]}`,
      'put bob 1',
      'wait 300ms',
    ]);
    const waits = await ask(lab, `why entry ${index + 1}`);
    expect(waits).toMatch(new RegExp(`is not committed: .* ${upperCase(leader)}, .* 2 of 3`));
    expect(waits).toContain(`${upperCase(others[0])} is down`);
    expect(waits).toContain(`${upperCase(others[1])} is behind a cut link`);
    expect(await ask(lab, `why entry ${index + 50}`)).toContain(`There is no entry ${index + 50}`);
    const open = await ask(lab, 'why op 2');
    expect(open).toMatch(
      /^Operation 2: c1 .* bob = 1\. It is now at: Write bob \(S\d\), S\d waits for a majority/,
    );
    expect(open).toContain('is not committed');
    expect(await ask(lab, 'why c1')).toBe(open);
  });

  test('explains a granted or refused vote and cites the rule', async () => {
    const { lab, leader, others } = await labWithLeader();
    await runAll(lab, [`isolate ${others[0]}`, 'put ann 1', 'wait 1s', 'heal']);
    expect(await ask(lab, `why vote ${leader}`)).toMatch(/^(S\d|Nobody)/);
    await runAll(lab, [`kill ${leader}`, `campaign ${others[0]}`, 'wait 300ms']);
    const refused = await ask(lab, `why vote ${others[1]}`);
    expect(refused).toMatch(/^S\d (refused|ignored|voted|granted)/);
    expect(refused).toMatch(/rule raft\/vote-(log|once|stickiness)/);
  });

  test('explains which path served a read', async () => {
    const { lab } = await labWithLeader();
    await runAll(lab, ['put ann 43', 'get ann --path read-index', 'wait 2s']);
    const read = await ask(lab, 'why read 2');
    expect(read).toContain('c1 read ann = 43');
    expect(read).toMatch(
      /S\d answered it at [\d.]+ with everything up to entry \d+, after checking that it was still the leader: 2 of 3/,
    );
    expect(read).toContain('rule raft/read-index-quorum');
    expect(await ask(lab, 'why op 77')).toContain('Operation 77 is unknown');
  });

  test('explains a key’s lock state, and the write conflict that ended a transaction', async () => {
    const { lab } = await labWithLeader();
    await runAll(lab, ['begin as t1', 'c2: begin as t2', 'wait 500ms']);
    await runAll(lab, ['put ann 1', 'c2: put ann 2', 'wait 200ms', 'commit', 'wait 2s']);
    await runAll(lab, ['c2: commit', 'wait 2s']);
    const txn = await ask(lab, 'why txn t2');
    expect(txn).toMatch(/^c2's transaction t2 has failed/);
    expect(txn).toContain('rule txn/write-conflict');
    expect(await ask(lab, 'why ann')).toContain('ann is not locked.');
    expect(await ask(lab, 'why txn t9')).toMatch(/no transaction t9/);
  });

  test('explains PD’s route to the leader, and why PD ignored the old leader’s late heartbeat', async () => {
    const { lab, leader, others } = await labWithLeader();
    await runAll(lab, [
      `link ${leader} pd1 3s`,
      'wait 3s',
      `transfer-leader r1 ${others[0]}`,
      'wait 4s',
    ]);
    const answer = await ask(lab, 'why pd r1');
    expect(answer).toMatch(
      new RegExp(`^PD sends clients of Region 1 to ${upperCase(others[0])}, `),
    );
    expect(answer).toMatch(
      new RegExp(
        `PD ignored a heartbeat from ${upperCase(leader)} at [\\d.]+: .* version 1, conf_ver 1, term (\\d+), .* version 1, conf_ver 1, term (?!\\1)\\d+, which is newer`,
      ),
    );
    expect(answer).toContain('rule pd/heartbeat-fresh, record pd1#');
  });

  test('rejects invalid subjects and is never recorded', async () => {
    const { lab } = await labWithLeader();
    expect(await lab.run('why pd1')).toMatchObject({ ok: false, from: 4, to: 7 });
    expect(await lab.run('why s9')).toMatchObject({ ok: false });
    expect(await lab.run('why entry')).toMatchObject({ ok: false });
    expect(await lab.run("why ''")).toMatchObject({ ok: false });
    // Queries are not recorded.
    expect(lab.export()).not.toContain('why');
  });
});

test('a transaction that has not begun waits for a timestamp, as its client’s card says', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait until {leader()}', 'pause pd1', 'begin as T', 'wait 100ms']);
  expect(await lab.run('why op 1')).toMatchObject({
    text: expect.stringContaining('Get a timestamp (PD), c1 waits for PD'),
  });
});
