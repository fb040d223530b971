// Reads and writes an experiment as YAML. Errors include their line number.

import { Document, isScalar, visit } from 'yaml';
import { refuse } from '../lab/recording/recording-format.ts';
import { inLine } from '../lab/script-runs/in-line.ts';
import { t } from '../language/translate.ts';
import { SCENE_LENGTH_MAX } from '../scenes/scene-yaml.ts';
import { readYaml, type YamlRead } from '../scenes/yaml-text.ts';
import { explainedByKind } from '../lab/files/wrong-kind.ts';
import { readExperiment } from './experiment-file.ts';
import type { Experiment } from './experiment.ts';

const ALIASES_MAX = 20;

type ParsedExperiment = { readonly experiment: Experiment };

/** Parses and validates an experiment. Invalid text gives an error result, never an exception. */
export const readExperimentText = (text: string): YamlRead<ParsedExperiment> =>
  explainedByKind(text, ['experiment'], parseExperiment(text));

function parseExperiment(text: string): YamlRead<ParsedExperiment> {
  if (text.length > SCENE_LENGTH_MAX)
    return refuse(
      t('The experiment has {length} characters, and Loom reads at most {most}.', {
        length: text.length,
        most: SCENE_LENGTH_MAX,
      }),
    );
  const read = readYaml<ParsedExperiment>(text, t('An experiment'), readExperiment, ALIASES_MAX);
  const [truncation] = read.cuts ?? [];
  if (truncation === undefined) return read;
  // Reject the file if YAML silently dropped part of a value. Losing a leading `!` would invert a condition.
  return {
    ...refuse(inLine(truncation.line, truncation.message)),
    mistake: truncation,
  };
}

export const writeExperimentText = ({ file }: Pick<Experiment, 'file'>): string =>
  writeFields(file);

/** Formats fields as YAML, keeping lists of single words or numbers on one line. */
export function writeFields(fields: unknown): string {
  const document = new Document(fields, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      list.flow = list.items.every((item) => isScalar(item) && !String(item.value).includes(' '));
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
