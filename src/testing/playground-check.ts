// Checks the playground against TiKV's Go client: its field numbers, and the Go program and the script of playground.md.
// It needs Go. `.ci/run` runs this.

import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../scripts/house.mjs';
import { check, reportChecks } from './checks.ts';
import { compareFields, readProtos } from './playground/field-numbers.ts';
import { goClientModule } from './playground/go-client.ts';
import { exampleFile, MANUAL_ADDRESS, withPlayground } from './spawned-playground.ts';

/** What the main branch of client-go uses. The release in the manual has an older one, which lacks some calls. */
const KVPROTO = 'github.com/pingcap/kvproto@v0.0.0-20260724054804-059694ae4472';
const ETCD = 'go.etcd.io/etcd/api/v3@v3.5.10';

const cwd = mkdtempSync(join(tmpdir(), 'loom-go-'));
const go = (...args: string[]): string => execFileSync('go', args, { cwd, encoding: 'utf8' });
const folderOf = (module: string): string => JSON.parse(go('mod', 'download', '-json', module)).Dir;
const loom = [process.execPath, join(root, 'src/scripts/run-entry.mjs'), 'src/cli/loom.ts'];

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
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
reportChecks();
