// Checks an experiment's results for `loom check`: whether its runs finish, and whether they support its conclusions.

import { languagesOf } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import type { Experiment, ExperimentRemark, ExperimentRun } from './experiment.ts';
import { resultVocabulary, renderRemark } from './remarks.ts';
import { summarize } from './results.ts';
import { failureWords } from './value-words.ts';
import { experimentIn, textsOfExperiment } from './experiment-file.ts';

const FAILURES_NAMED = 5;

/** Describes the first few failed runs and counts the rest, because a mistake in the script usually fails every run. */
export function failureLines(experiment: Experiment, runs: readonly ExperimentRun[]): string[] {
  const failed = runs.filter((run) => !run.ok);
  if (failed.length === 0) return [];
  return [
    ...failed.slice(0, FAILURES_NAMED).map((run) => failureWords(experiment, run)),
    t('{failed, number} of {runs, plural, one {# run} other {# runs}} failed.', {
      failed: failed.length,
      runs: runs.length,
    }),
  ];
}

/** Warns about varied parameters that no run uses, because the resulting flat curve could be mistaken for a real result. */
export function unusedValueLines({ points, cluster, script, measures }: Experiment): string[] {
  const used = new Set(JSON.stringify([cluster, script, measures]).match(/\$\w+/g));
  return Object.keys(points[0]?.values ?? {})
    .filter((name) => !used.has(name))
    .map((name) =>
      t(
        'No run uses {name}, so it cannot change the result. Write `{placeholder}` in `cluster` or `script`.',
        { name, placeholder: `{{${name}}}` },
      ),
    );
}

export function checkExperiment(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
): SceneFinding[] {
  const failures = failureLines(experiment, runs);
  if (failures.length > 0) return failures.map((says) => ({ ok: false, says }));
  const { measures, conclusions, notes, ask } = experiment;
  const empty = measures.filter((_, i) =>
    summarize(experiment, runs, i).every(({ estimate }) => estimate === null),
  );
  return [
    {
      ok: true,
      says: t(
        '{runs, plural, one {The run reaches} other {All # runs reach}} the end of the script.',
        { runs: runs.length },
      ),
    },
    ...empty.map(({ name }) => ({
      ok: false,
      says: t('The measure {name} is null in every run.', { name }),
    })),
    ...[...conclusions, ...notes].map((remark) => checkRemark(experiment, runs, remark)),
    ...checkLanguages(experiment, runs),
    ...(ask?.answer === null
      ? [{ ok: false, says: t('The question has no `answer`. Add the id of the right option.') }]
      : []),
  ];
}

/** Checks the placeholders in each translation. Problems that also occur in the current language are not reported again. */
function checkLanguages(experiment: Experiment, runs: readonly ExperimentRun[]): SceneFinding[] {
  const checksOf = (translated: Experiment): SceneFinding[] =>
    [...translated.conclusions, ...translated.notes].map((remark) =>
      checkRemark(translated, runs, remark),
    );
  return languagesOf(textsOfExperiment(experiment)).flatMap((language) => {
    const shown = checksOf(experiment);
    return checksOf(experimentIn(experiment, language))
      .filter(({ ok }, i) => !ok && shown[i]?.ok)
      .map(({ says: problem }) => ({
        ok: false,
        says: t('In the language {language}: {problem}', { language, problem }),
      }));
  });
}

function checkRemark(
  experiment: Experiment,
  runs: readonly ExperimentRun[],
  remark: ExperimentRemark,
): SceneFinding {
  const shown = experiment.series?.apart === true ? [...experiment.series.values.keys()] : [0];
  const { title } = remark;
  let reason = '';
  for (const series of shown) {
    const result = renderRemark(experiment, remark, resultVocabulary(experiment, runs, series));
    if (result.ok)
      return { ok: true, says: t('The runs bear out “{title}”', { title: result.title }) };
    reason = result.reason;
  }
  return { ok: false, says: t('“{title}” is never shown. {reason}', { title, reason }) };
}
