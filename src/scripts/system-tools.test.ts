// Tests how the system tools that tests need are installed, using a fake installer.

import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ensureTool } from './system-tools.mjs';

/** Creates a missing tool, and a `PATH` that contains only a fake installer. */
function missingTool(installer: string) {
  const folder = mkdtempSync(join(tmpdir(), 'loom-tools-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = `#!/bin/sh\ncd "${folder}"\necho "$*"\n${installer}`;
  writeFileSync(join(folder, 'timeout'), script, { mode: 0o755 });
  vi.stubEnv('PATH', folder);
  const printed: string[] = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((text: string) => void printed.push(text));
  const file = join(folder, 'saw');
  return {
    tool: { title: 'Saw', isThere: () => existsSync(file), packages: ['saw'] },
    file,
    printed,
  };
}

test.skipIf(process.platform === 'win32')(
  'the installer’s output is printed only if it fails',
  async () => {
    const good = missingTool(': >saw');
    expect(await ensureTool(good.tool, true)).toBe('there');
    expect(good.printed).toEqual(["Installing Saw for the tests, from Debian's saw …"]);

    const bad = missingTool('exit 100');
    expect(await ensureTool(bad.tool, true)).toBe('failed');
    expect(bad.printed.join()).toContain('install -y --no-install-recommends saw');
  },
);

test('a system other than Debian downloads the tool if it can, and otherwise reports it as missing', async () => {
  const { tool, file, printed } = missingTool(': >saw');
  expect(await ensureTool(tool, false)).toBe('absent');
  expect(printed).toEqual(['These tests need Saw. On Debian: apt-get install saw']);
  const download = async () => writeFileSync(file, '');
  expect(await ensureTool({ ...tool, download }, false)).toBe('there');
});
