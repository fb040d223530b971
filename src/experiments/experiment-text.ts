// Reads an experiment from YAML, and writes it as YAML again. Each error has its line.

import { Document, isScalar, visit } from 'yaml';
import { refuse } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { SCENE_LENGTH_MAX } from '../scenes/scene-yaml.ts';
import { readYaml, type YamlRead } from '../scenes/yaml-text.ts';
import { readExperiment } from './experiment-file.ts';
import type { Experiment } from './experiment.ts';

/** Returns whether a text claims to be an experiment. An assignment that contains one does not count. */
export const isExperimentText = (text: string): boolean =>
  /format"?\s*:\s*["'“‘]?loom-experiment\//i.test(text) &&
  !/format"?\s*:\s*["'“‘]?loom-assignment\//i.test(text);

const ALIASES_MAX = 20;

/** Never throws on invalid text. */
export function readExperimentText(text: string): YamlRead<{ readonly experiment: Experiment }> {
  if (text.length > SCENE_LENGTH_MAX)
    return refuse(
      t('The experiment has {length} characters, and Loom reads at most {most}.', {
        length: text.length,
        most: SCENE_LENGTH_MAX,
      }),
    );
  const read = readYaml<{ readonly experiment: Experiment }>(
    text,
    t('An experiment'),
    readExperiment,
    ALIASES_MAX,
  );
  const [cut] = read.cuts ?? [];
  if (cut === undefined) return read;
  // A `!` that YAML has dropped would turn a measure into its opposite, so a truncated text is never used.
  return {
    ...refuse(t('Line {line}: {problem}', { line: cut.line, problem: cut.message })),
    mistake: cut,
  };
}

export const writeExperimentText = ({ file }: Pick<Experiment, 'file'>): string =>
  writeFields(file);

/** A list of single words or numbers stays on one line, as people write it. */
export function writeFields(fields: unknown): string {
  const document = new Document(fields, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = list.items.every((item) => isScalar(item) && !String(item.value).includes(' '));
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
