// Writes an experiment as YAML.

import { Document, isScalar, visit } from 'yaml';
import type { Experiment } from './experiment.ts';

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
