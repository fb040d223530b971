// Runs named checks for the scripts that `.ci/run` calls, and prints the summary line that it parses.

const count = { passed: 0, failed: 0 };

export async function check(name: string, work: () => unknown): Promise<void> {
  try {
    await work();
    count.passed += 1;
    console.log(`ok    ${name}`);
  } catch (error) {
    count.failed += 1;
    console.log(`FAIL  ${name}\n${error instanceof Error ? error.message : String(error)}`);
  }
}

export function reportChecks(): void {
  console.log(`${count.passed} passed, ${count.failed} failed`);
  process.exitCode = count.failed === 0 ? 0 : 1;
}
