// Holds a student's edits in the "Change the setup" dialog. The form and the script are two views of one draft.

import { EXPERIMENT_FILE } from '../../../../experiments/experiment-file.ts';
import { readText } from '../../../../scenes/format-text.ts';
import { writeExperimentText } from '../../../../experiments/experiment-text.ts';
import type { Experiment } from '../../../../experiments/experiment.ts';
import { applySetup } from '../../../../experiments/setup/apply-setup.ts';
import { setupOf, type Setup } from '../../../../experiments/setup/setup.ts';
import type { YamlLineProblem } from '../../../../scenes/yaml-text.ts';

export type SetupDraft =
  | { readonly tab: 'form'; readonly original: Experiment; readonly setup: Setup }
  | { readonly tab: 'script'; readonly text: string };

export type DraftRead =
  | { readonly ok: true; readonly experiment: Experiment }
  | {
      readonly ok: false;
      readonly reason: string;
      readonly field?: string;
      readonly mistake?: YamlLineProblem;
    };

export const draftOf = (experiment: Experiment, tab: SetupDraft['tab']): SetupDraft =>
  tab === 'form'
    ? { tab, original: experiment, setup: setupOf(experiment) }
    : { tab, text: writeExperimentText(experiment) };

export const readDraft = (draft: SetupDraft): DraftRead =>
  draft.tab === 'form'
    ? applySetup(draft.original, draft.setup)
    : readText(EXPERIMENT_FILE, draft.text);

/** Converts the draft for the given tab. An invalid draft cannot be converted, so it stays on its current tab. */
export function draftIn(tab: SetupDraft['tab'], draft: SetupDraft): SetupDraft {
  if (draft.tab === tab) return draft;
  const read = readDraft(draft);
  return read.ok ? draftOf(read.experiment, tab) : draft;
}

/** A draft outlives its dialog, so that nothing is lost on Escape, a click outside the dialog or a language change. */
export const unfinishedDrafts = new WeakMap<Experiment['file'], SetupDraft>();

const COMMENTARY: readonly string[] = ['about', 'same', 'conclusion', 'note', 'ask'];

/** Removes the author's commentary, which would give away the answer and be wrong once the student changes the script. */
export function withoutCommentary(experiment: Experiment): Experiment {
  const fields = Object.entries(experiment.file).filter(([name]) => !COMMENTARY.includes(name));
  return { ...experiment, file: Object.fromEntries(fields) };
}
