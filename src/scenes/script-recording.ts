// Runs a script to its end and returns its recording, so that the page can open a script as `loom run` does.

import { startInMemory } from '../lab/in-memory/in-memory.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { ScriptRun, type RanLine } from '../lab/script-runs/script-run.ts';
import { readScript } from '../lab/script-runs/script.ts';
import { t } from '../language/translate.ts';

/** The limit on a script's virtual time. The page shows nothing while a script runs, so long scripts belong in the CLI. */
export const SCRIPT_TIME_MAX = 600_000_000;

/** Runs a script and returns its recording, with `notes` that warn about lines that may not do what the author meant. */
export async function recordingOfScript(
  text: string,
): Promise<Read<{ readonly recording: string; readonly notes: readonly string[] }>> {
  const read = readScript(text);
  if (!read.ok) return read;
  const { edition, seed, cluster, dialect, lines, warnings } = read.script;
  if (lines.length === 0)
    return refuse(t('This is neither a recording nor a script with commands.'));
  let isLong = false;
  const lab = await startInMemory({
    edition,
    seed,
    cluster,
    dialect,
    onRecords: (records) => {
      isLong ||= (records.at(-1)?.at ?? 0) > SCRIPT_TIME_MAX;
      // Throwing aborts the run. The user sees `tooLongWords` instead of this message.
      if (isLong) throw new RangeError(t('the script runs too long'));
    },
  });
  const ran: RanLine[] = [];
  let number = 1;
  const errorAtLine = (reason: string): string =>
    t('Line {line} of the script: {reason}', { line: number, reason });
  const run = new ScriptRun(lab, read.script);
  let unanswered: string | null = null;
  try {
    for await (const line of run.lines((next) => (number = next.number))) ran.push(line);
    if (ran.at(-1)?.answer.ok === true) unanswered = await run.finish();
  } catch (error) {
    return refuse(isLong ? tooLongWords() : errorAtLine((error as Error).message));
  }
  const last = ran.at(-1);
  if (last?.answer.ok === false) return refuse(errorAtLine(last.answer.reason));
  const notes = [...warnings, ...ran.flatMap((line) => line.warnings)];
  if (unanswered !== null) notes.push(unanswered);
  return { ok: true, recording: lab.export(), notes };
}

const tooLongWords = (): string =>
  t(
    'This script runs for more than {minutes} minutes of virtual time. Run it with loom run --save, and open that recording.',
    { minutes: SCRIPT_TIME_MAX / 60_000_000 },
  );
