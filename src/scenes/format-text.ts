// Reads the text of a teacher's file. If the text seems to be another kind of file, the refusal says where that goes.

import { explainedByKind } from '../lab/files/wrong-kind.ts';
import type { Read } from '../lab/recording/recording-format.ts';
import { readData, type FileFormat } from './file-format.ts';
import { readYaml, refuseLine, type YamlRead } from './yaml-text.ts';

/** Reads YAML or JSON. Never throws on invalid input. */
export function readText<Fields, Value>(
  format: FileFormat<Fields, Value>,
  text: string,
): YamlRead<Value> {
  const read = readYaml(text, format.yaml, (data) => readData(format, data));
  return explainedByKind(text, [format.kind], read);
}

/** Turns a warning that YAML truncated a value into an error. */
export function unlessCut<Value>(read: YamlRead<Value>): Read<Value> {
  const [cut] = read.cuts ?? [];
  return cut === undefined ? read : refuseLine(cut);
}

/** Reads a task of an assignment, which is given as the text of its own file or as data inside the assignment's. */
export const readTaskFile = <Fields, Value>(
  format: FileFormat<Fields, Value>,
  given: unknown,
): Read<Value> =>
  typeof given === 'string' ? unlessCut(readText(format, given)) : readData(format, given);
