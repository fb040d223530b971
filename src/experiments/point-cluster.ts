// Computes the cluster configuration for one point (combination of parameter values) of an experiment.

import { pdsProblem } from '../lab/recording/recording-format.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import { sceneClusterProblem } from '../scenes/validate-scene.ts';
import { clusterOf } from '../scenes/scene-run.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import type { ClusterTemplate, SweepPoint } from './experiment.ts';
import { accepted, FieldError, refuseField } from '../scenes/file-format.ts';
import { evaluateWith, expand, fill } from './placeholders.ts';

export function settingValue(text: string): number | boolean | null {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : null;
}

/** Builds the cluster for a point, or throws `FieldError`. Every point is validated up front, so this never throws in a run. */
export function clusterAt(template: ClusterTemplate, point: SweepPoint): ClusterConfig {
  const evaluate = evaluateWith(point.values);
  const valueAt = (path: FieldPath, given: number | boolean | string): number | boolean => {
    if (typeof given !== 'string') return given;
    const { text } = accepted(path, fill(given, evaluate));
    const value = settingValue(text);
    if (value !== null) return value;
    throw new FieldError(
      path,
      Object.hasOwn(point.values, text)
        ? t('`{text}` needs braces. Write {placeholder}, with the quotes.', {
            text,
            placeholder: `"{{${text}}}"`,
          })
        : t('`{text}` is not a number, true or false. Write 1200, not 1200ms.', { text }),
    );
  };
  const count = (field: 'stores' | 'clients' | 'pds'): number =>
    Number(valueAt(['cluster', field], template[field]));
  const list = (field: 'mutations' | 'accounts'): string[] =>
    template[field]
      .flatMap((text) => accepted(['cluster', field], expand(text, evaluate)).lines)
      .filter((name) => name !== '');
  const settings = Object.entries(template.config).map(
    ([name, given]) => [name, valueAt(['cluster', 'config', name], given)] as const,
  );
  const cluster = {
    stores: count('stores'),
    clients: count('clients'),
    pds: count('pds'),
    config: Object.fromEntries(settings),
    mutations: list('mutations'),
    accounts: list('accounts'),
  };
  refuseField(['cluster', 'pds'], pdsProblem(cluster.pds));
  const problem = sceneClusterProblem({ cluster });
  if (problem !== null) refuseField(problem.path, problem.message);
  return clusterOf({ cluster });
}
