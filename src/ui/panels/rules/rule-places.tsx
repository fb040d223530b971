// Lists where a rule can be found: in Loom's source, in the real system's source, and in the console.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { RuleCode } from '../../../projections/topics/rules/rule-code.ts';
import { UPSTREAM } from '../../../projections/topics/rules/upstream.ts';
import type { AnyRule, Repository, SourcePlace } from '../../../tikv/rules/rule.ts';

interface Props {
  readonly rule: AnyRule;
  readonly code: RuleCode;
}

export function RulePlaces({ rule, code }: Props): ReactNode {
  return (
    <dl className="rule-places">
      <dt>{t('In Loom')}</dt>
      <dd>
        <code>{code.file}</code>
      </dd>
      {rule.source !== null && <Upstream source={rule.source} />}
      <dt>{t('Rule id')}</dt>
      <dd>
        <code>{rule.id}</code>
      </dd>
    </dl>
  );
}

/** Links to the rule's file in the upstream project. It omits the function, which the top of the panel names. */
function Upstream({ source }: { readonly source: SourcePlace }): ReactNode {
  const [repository, path] = source.split(' ') as [Repository, string];
  const { name, owner, revision = 'HEAD' } = UPSTREAM[repository];
  return (
    <>
      <dt>{t('In {project}', { project: name })}</dt>
      <dd>
        <a
          href={`https://github.com/${owner}/${repository}/blob/${revision}/${path}`}
          target="_blank"
          rel="noreferrer"
        >
          <code>{path}</code>
        </a>
      </dd>
    </>
  );
}
