// Runs a script to its end and gives its recording, so that the page can open a script as `loom run` does.

import { startInMemory } from '../lab/in-memory.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { readScript, stopWords, warningsOf } from '../lab/recording/script.ts';
import { t } from '../language/translate.ts';

/** Virtual time. Nothing shows while a script runs in the page, so a long one belongs on the command line. */
export const SCRIPT_TIME_MAX = 600_000_000;

/** `notes` has a warning for each line that may not mean what it seems to. */
export async function recordingOfScript(
  text: string,
): Promise<Read<{ readonly recording: string; readonly notes: readonly string[] }>> {
  const read = readScript(text);
  if (!read.ok) return read;
  const { edition, seed, cluster, lines, warnings } = read.script;
  if (lines.length === 0)
    return refuse(t('This is neither a recording nor a script with commands.'));
  let isLong = false;
  const lab = await startInMemory({
    edition,
    seed,
    cluster,
    onRecords: (records) => {
      isLong ||= (records.at(-1)?.at ?? 0) > SCRIPT_TIME_MAX;
      // Untranslated: this only ends the run, and nobody sees it.
      if (isLong) throw new RangeError(t('the script runs too long'));
    },
  });
  const notes = [...warnings];
  for (const line of lines) {
    const answer = await lab.run(line.text).catch((error: Error) => refuse(error.message));
    if (isLong) return refuse(tooLongWords());
    if (!answer.ok) {
      const stop = t('Line {line} of the script: {reason}', {
        line: line.number,
        reason: answer.reason,
      });
      return refuse(stopWords(read.script, stop, { line: line.text, names: lab.names(), answer }));
    }
    notes.push(...warningsOf(line, answer));
  }
  return { ok: true, recording: lab.export(), notes };
}

const tooLongWords = (): string =>
  t(
    'This script runs for more than {minutes} minutes of virtual time. Run it with loom run --save, and open that recording.',
    { minutes: SCRIPT_TIME_MAX / 60_000_000 },
  );
