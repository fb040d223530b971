// Turns a file's bytes into text for the page. If the file is not UTF-8, the user chooses its encoding.

import { t } from '../../language/translate.ts';
import { binaryKind } from '../../lab/files/binary-kind.ts';
import { peekText, readFileText, type TextRead } from '../../lab/files/decode.ts';
import { sizeProblem } from '../../lab/recording/limits.ts';
import { refuse } from '../../lab/recording/recording-format.ts';
import { chooseFile, bytesOfFile } from './choose-file.ts';
import { useEncodingQuestions, type EncodingQuestion } from './encoding-questions.ts';

/** Shows the file in each likely encoding, and returns the one that the user chooses, or null. */
export async function askEncoding(name: string, bytes: Uint8Array): Promise<string | null> {
  const previews = (await import('../../lab/files/encodings.ts')).previewsOf(bytes);
  if (previews.length === 0 || !useEncodingQuestions.getState().canAsk) return null;
  const { promise, resolve } = Promise.withResolvers<string | null>();
  const question: EncodingQuestion = { name, previews, answer: resolve };
  useEncodingQuestions.setState(({ waiting }) => ({ waiting: [...waiting, question] }));
  return promise.finally(() =>
    useEncodingQuestions.setState(({ waiting }) => ({
      waiting: waiting.filter((each) => each !== question),
    })),
  );
}

export async function textOfFile(
  name: string,
  bytes: Uint8Array,
  read = readFileText,
): Promise<TextRead> {
  const first = read(bytes);
  const encoding = first.needsEncoding === true ? await askEncoding(name, bytes) : null;
  return encoding === null ? first : read(bytes, encoding);
}

/** Some files are read by several steps, and the user must be asked about each only once. */
const readFiles = new WeakMap<File, TextRead>();

export async function readChosen(file: File): Promise<TextRead> {
  const known = readFiles.get(file);
  if (known !== undefined) return known;
  const problem = sizeProblem(file.size);
  if (problem !== null) return refuse(problem);
  const bytes = await bytesOfFile(file).catch(() => null);
  if (bytes === null) return refuse(t('The browser cannot read this file. Choose it again.'));
  const read = await textOfFile(file.name, bytes);
  readFiles.set(file, read);
  return read;
}

/** Returns a file's text for telling its kind, without asking the user. It is empty for a binary or unreadable file. */
export async function peekAtFile(file: File): Promise<string> {
  if (sizeProblem(file.size) !== null) return '';
  try {
    // Check the start first, so that a class's large zip is not read and decoded for nothing.
    const isBinary = binaryKind(await bytesOfFile(file.slice(0, 4096))) !== null;
    return isBinary ? '' : peekText(await bytesOfFile(file));
  } catch {
    return '';
  }
}

/** Lets the user choose a file. Returns null if they cancel. If the file is unreadable, calls `onError` and returns null. */
export async function askForFile(
  accept: string,
  onError: (name: string, reason: string) => void,
): Promise<{ readonly name: string; readonly text: string } | null> {
  const file = await chooseFile(accept);
  if (file === null) return null;
  const read = await readChosen(file);
  if (!read.ok) onError(file.name, read.reason);
  return read.ok ? { name: file.name, text: read.text } : null;
}
