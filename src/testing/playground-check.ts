// Checks the playground against TiKV's Go client: protobuf field numbers, the Go program and script in playground.md, and
// stale reads. It requires Go, and is run by `.ci/run`.
//
// client-go's own `integration_tests` are run only by hand, with `-with-tikv` and a new playground for each suite. At
// b75f6efa, 125 of them use a real cluster: 92 pass, 6 skip themselves and 27 fail.
// - 24 test what Loom refuses: pipelined transactions (10), shared locks (8), `need_commit_ts` (3), a time to live, a
//   new keyspace, and a write to etcd.
// - Two expect S1 to lead, and pass with `--stores 1`. One gives a prewrite 5 µs to be answered.
// `TestLockTTL` sometimes fails, because its 4 MiB split the Region and it does not retry a Region error.
// `TestResolveLocksForRead` passes, but commits a secondary key first, which breaks inv:M4.

import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../scripts/project.mjs';
import type { JournalRecord } from '../sim/record.ts';
import { check, reportChecks } from './checks.ts';
import { compareFields, readProtos } from './playground/field-numbers.ts';
import { goClientModule } from './playground/go-client.ts';
import { exampleFile, MANUAL_ADDRESS, withPlayground } from './spawned-playground.ts';

/** The kvproto version on client-go's main branch. The release in the manual uses an older one, which lacks some calls. */
const KVPROTO = 'github.com/pingcap/kvproto@v0.0.0-20260724054804-059694ae4472';
const ETCD = 'go.etcd.io/etcd/api/v3@v3.5.10';

const cwd = mkdtempSync(join(tmpdir(), 'loom-go-'));
const go = (...args: string[]): string => execFileSync('go', args, { cwd, encoding: 'utf8' });
const folderOf = (module: string): string => JSON.parse(go('mod', 'download', '-json', module)).Dir;
const loom = [process.execPath, join(root, 'src/scripts/run-entry.mjs'), 'src/cli/loom.ts'];

/** Replays a recording, and lists the steps of each get from an external program. Followers are identified by store name. */
function readSteps(recording: string): string[] {
  const args = [...loom.slice(1), 'run', recording, '--quiet', '--trace', 'journal'];
  execFileSync(process.execPath, args, { cwd });
  const steps: string[] = [];
  let leader = '';
  const note = (node: string, step: string) =>
    steps.push(`${node === leader ? 'leader' : node} ${step}`);
  for (const line of readFileSync(join(cwd, 'journal'), 'utf8').trimEnd().split('\n')) {
    const { event, id } = JSON.parse(line) as JournalRecord;
    if (event.type === 'raft/became-leader') leader = id.node;
    else if (
      event.type === 'client/outside-sent' &&
      event.rpc === 'KvGet' &&
      'context' in event.message
    )
      note(event.to, `is asked: ${event.message.context.read}`);
    else if (event.type === 'raftstore/read-served' && event.path === 'stale')
      note(id.node, 'reads alone');
    else if (event.type === 'client/outside-answered' && event.answer.type === 'txn-response') {
      const { result } = event.answer;
      if (!result.ok) note(event.from, `refuses: ${result.error.type}`);
      else if (result.response.type === 'get')
        note(event.from, `answers: ${result.response.value}`);
    }
  }
  return steps;
}

try {
  await check('every field number agrees with kvproto and etcd', () => {
    const kvproto = folderOf(KVPROTO);
    const etcd = folderOf(ETCD);
    const folders = [join(kvproto, 'proto'), join(etcd, 'etcdserverpb'), join(etcd, 'mvccpb')];
    const { fields, problems } = compareFields(readProtos(folders));
    console.log(`compared ${fields} fields`);
    assert.equal(problems.join('\n'), '');
  });

  await check('the Go program survives a split, a merge and a new leader of PD', async () => {
    // The address is set when the program is linked, so that it can be compiled before the playground starts.
    const program = exampleFile('main.go').replace(`"${MANUAL_ADDRESS}"`, 'address');
    writeFileSync(join(cwd, 'main.go'), `${program}\nvar address string\n`);
    writeFileSync(join(cwd, 'faults.loom'), exampleFile('faults.loom'));
    go('mod', 'init', 'first');
    go('get', goClientModule(root));
    go('build', '-mod=mod', '-o', 'first', '.');
    const flags = ['--no-page', '--script', 'faults.loom'];
    const printed = await withPlayground(loom, { cwd, flags }, async (address) => {
      go('build', '-ldflags', `-X main.address=${address}`, '-o', 'first', '.');
      const { stdout } = await promisify(execFile)(join(cwd, 'first'), { timeout: 200_000 });
      assert.match(stdout, /map\[eve:-100 zoe:100\]/);
    });
    console.log(printed);
    assert.match(printed, /merge.*\n[^]*kill pd\d/);
  });

  await check(
    'a follower serves the Go client’s stale read, and a newer one falls back to the leader',
    async () => {
      copyFileSync(join(root, 'src/testing/playground/stale-reads.go'), join(cwd, 'main.go'));
      go('build', '-mod=mod', '-o', 'stale-reads', '.');
      const flags = ['--no-page', '--set', 'network.zones=3', '--save', 'run.json'];
      let printed = '';
      await withPlayground(loom, { cwd, flags }, (address) => {
        printed = execFileSync(join(cwd, 'stale-reads'), [address], {
          encoding: 'utf8',
          timeout: 200_000,
        });
      });
      const follower = /^near (s\d): old new$/m.exec(printed)?.[1];
      assert(follower !== undefined, printed);
      assert.deepEqual(readSteps('run.json'), [
        `${follower} is asked: stale`,
        `${follower} reads alone`,
        `${follower} answers: old`,
        `${follower} is asked: stale`,
        `${follower} refuses: DataIsNotReady`,
        'leader is asked: lease',
        'leader answers: new',
      ]);
    },
  );
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
reportChecks();
