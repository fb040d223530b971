// `npm run release -- X.Y.Z` prepares a release. It does not commit, tag or publish. (releases.md#making-a-release)
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runEntry } from './bundle.mjs';
import { readJson, root } from './project.mjs';
import { folderProblem } from './release-folder.mjs';
import { NOTES, releaseProblem } from './release-problem.mjs';

process.chdir(root);
const version = process.argv.slice(2).join(' ');
const problem =
  folderProblem(version) ??
  releaseProblem(version, {
    current: readJson(join(root, 'package.json')).version,
    notes: readFileSync(NOTES, 'utf8'),
  });
if (problem !== null) {
  console.error(problem);
  process.exit(2);
}

// Bump the version only after this step, so that it stays unchanged if this fails.
await runEntry('src/testing/release/record-release.ts', [version]);

for (const file of ['package.json', 'package-lock.json']) {
  const data = readJson(join(root, file));
  data.version = version;
  if (data.packages !== undefined) data.packages[''].version = version;
  writeFileSync(file, `${JSON.stringify(data, null, 2)}\n`);
}

console.log(`Set the version to ${version}. Review the changes, and then run:

  .ci/run --all
  git add --all
  git commit -m "Release ${version}"
  git tag v${version}
  git push origin HEAD v${version}`);

// Exit explicitly, because the browser code that wrote the samples leaves message ports open.
process.exit(0);
