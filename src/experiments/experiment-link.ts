// Encodes an experiment as a link. The whole file is in the fragment, so nothing has to be stored anywhere.
//
//   #e=1.<the file's fields as JSON, deflated, base64url>.<checksum>

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { SCENE_LINK_LENGTH_MAX } from '../scenes/scene-link.ts';
import { readExperiment, type ExperimentRead } from './experiment-file.ts';
import type { Experiment } from './experiment.ts';

export const EXPERIMENT_MARK = '#e=';

/** Encodes the file without sorting its fields, because their order determines the x axis and the plotted measure. */
export const experimentFragment = ({ file }: Experiment): string =>
  `${EXPERIMENT_MARK}${writeBody(JSON.stringify(file))}`;

export function writeExperimentLink(experiment: Experiment): Read<{ readonly fragment: string }> {
  const fragment = experimentFragment(experiment);
  if (fragment.length <= SCENE_LINK_LENGTH_MAX) return { ok: true, fragment };
  return refuse(
    t(
      'This link would have {length} characters, and many programs cut off links longer than {most}. Share the experiment as a file.',
      { length: fragment.length, most: SCENE_LINK_LENGTH_MAX },
    ),
  );
}

/** Decodes an experiment from a link. Invalid input gives an error result, never an exception. */
export function readExperimentLink(fragment: string): ExperimentRead {
  const body = readBody(fragment.slice(EXPERIMENT_MARK.length).trim(), 'experiment');
  return body.ok ? readExperiment(body.content) : body;
}
