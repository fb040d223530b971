// Explains a rule in the side panel: what happened, the code and values that decided it, and why the rule exists.

import { useEffect, useMemo, useRef, type ReactNode } from 'react';
import { RULE_CODE } from 'virtual:rule-code';
import { must } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import { sourceWords } from '../../../projections/topics/rules/source-words.ts';
import { ruleById } from '../../../tikv/node/all-rules.ts';
import type { RuleCode } from '../../../projections/topics/rules/rule-code.ts';
import { UPSTREAM } from '../../../projections/topics/rules/upstream.ts';
import type { AnyRule, Repository, SourcePlace } from '../../../tikv/rules/rule.ts';
import { leaveRule } from '../../actions/show-rule.ts';
import { queryAt } from '../../actions/why-answer.ts';
import { Icon } from '../../components/icon.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { WholeLines } from '../../components/whole-lines.tsx';
import { unbroken } from '../../drawing/words.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useShownRule, type ShownRule } from '../../state/selection/shown-rule.ts';
import { RuleExperiments } from './rule-experiments.tsx';
import { RuleExpression } from './rule-expression.tsx';
import type { Meaning } from './rule-legend.ts';
import { ruleModel } from './rule-model.ts';

export function RulePanel(): ReactNode {
  const shown = useShownRule((state) => state.shown);
  return shown && <OpenRule key={shown.sentence} {...shown} />;
}

function OpenRule({ decision, sentence, statesRule = false }: ShownRule): ReactNode {
  const live = useLive();
  const rule = must(ruleById(decision.rule), `the rule ${decision.rule}`);
  const model = useMemo(() => {
    const code = must(RULE_CODE[decision.rule], `the code of ${decision.rule}`);
    return ruleModel(queryAt(live, live.source.live, live.source.liveAt()), code, decision);
  }, [live, decision]);
  // `change` says how the rule was altered, if it was. `ran` is the expression that ran, and `usual` the normal one.
  const { change, ran, usual, note, finding, meanings, peers, declared } = model;
  const words = statesRule ? model.reason : model.words;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  useEffect(() => advanceTo(live, decision.record), [live, decision]);
  return (
    <>
      <p className="job-back rule-top">
        <button type="button" aria-keyshortcuts="Escape" onClick={leaveRule}>
          <Icon name="left" />
          {t('Back')}
        </button>
        <small>{sourceWords(rule)}</small>
      </p>
      <WholeLines className="rule-body">
        <h2 ref={heading} tabIndex={-1}>
          {unbroken(sentence)}
        </h2>
        {change !== null && <p className="rule-change">{change}</p>}
        {ran !== null && (
          <figure className="rule-code">
            <figcaption>
              {change === null
                ? t('The code that Loom runs')
                : t('The code that Loom runs instead')}
            </figcaption>
            <RuleExpression code={ran} />
          </figure>
        )}
        {finding !== null && <p>{unbroken(finding)}</p>}
        {note !== null && <p className="rule-aside">{note}</p>}
        {usual !== null && (
          <div className="rule-usual">
            <p className="rule-aside">{t('Normally, this decides:')}</p>
            <RuleExpression code={usual} />
          </div>
        )}
        <RuleExperiments rule={rule} model={model} />
        {words !== null && <p className="rule-reason">{words}</p>}
        {peers !== '' && <p className="rule-aside">{peers}</p>}
        {meanings.length > 0 && <Meanings meanings={meanings} />}
        {declared !== null && <RulePlaces rule={rule} code={declared} />}
      </WholeLines>
    </>
  );
}

/** Jumps ahead to the decision if an earlier time is shown. A lesson controls its own picture, so it is left alone. */
function advanceTo({ session, source }: Live, record: number | null): void {
  if (record === null || useScene.getState().scene !== null) return;
  if (source.looking === null || source.looking.records > record) return;
  session.stop();
  source.lookBack.toRecord(record);
}

const Meanings = ({ meanings }: { readonly meanings: readonly Meaning[] }): ReactNode => (
  <dl className="rule-meanings">
    {meanings.map(({ name, about }) => (
      <div key={name}>
        <dt>
          <code>{name}</code>
        </dt>
        <dd>
          <Ticked>{about}</Ticked>
        </dd>
      </div>
    ))}
  </dl>
);

/** Lists where a rule can be found: in Loom's source, in the real system's source, and in the console. */
function RulePlaces({ rule, code }: { rule: AnyRule; code: RuleCode }): ReactNode {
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
