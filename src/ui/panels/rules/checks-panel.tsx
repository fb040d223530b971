// Renders the “Safety checks” panel: every check, the evidence for failures, and any disabled or rewritten rules.

import type { ReactNode } from 'react';
import { DropdownMenu } from 'radix-ui';
import type { ProvenViolation } from '../../../browser/protocol/session-types.ts';
import { builtInExercises } from '../../../exercises/catalog.ts';
import { t, translatePhrase } from '../../../language/translate.ts';
import { violationHeading } from '../../../projections/topics/rules/violation-words.ts';
import { ruleStatus } from '../../../projections/topics/rules/decisions.ts';
import { invariantTitle } from '../../../projections/topics/rules/invariant-titles.ts';
import { invariantWords } from '../../../projections/topics/rules/invariant-words.ts';
import {
  brokenWords as switchedOffWords,
  brokenName,
  mutations,
} from '../../../projections/topics/rules/mutation-words.ts';
import { shortClock, clock } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { asSentence } from '../../../projections/topics/wording/line.ts';
import { secretRuleWords } from '../../../projections/topics/wording/perspective.ts';
import { SAME_TOTAL } from '../../../sim/judges/bank.ts';
import { ALL_RULES } from '../../../tikv/node/all-rules.ts';
import { switchesOf } from '../../../tikv/rules/switches.ts';
import { evidenceOf } from '../../../projections/topics/rules/evidence-words.ts';
import { adviceLimit } from '../../../projections/topics/wording/advice.ts';
import { findTheHarm, restoreAction } from '../../actions/table/rule-actions.ts';
import { act } from '../../actions/tools.ts';
import { queryAt } from '../../actions/why-answer.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { Menu } from '../../components/menu.tsx';
import { useRuleTools } from '../../state/selection/rule-tools.ts';
import { ShowRuleButton } from './show-rule-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { useLive, useModel, useSession, useSessionState } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { PanelFrame } from '../job-frame/panel-frame.tsx';
import { useChecks } from './use-checks.ts';
import { askWhy } from '../../actions/open-why.ts';
import { openExercise } from '../../actions/lesson/open-exercise.ts';

export function ChecksPanel() {
  const { violations } = useSessionState();
  const checks = useChecks();
  const passing = checks.filter(({ id }) =>
    violations.every((each) => each.violation.judge !== id),
  );
  const count = passing.length;
  const footer = (
    <div className="button-row">
      <BreakMenu />
      <Button look="small" aria-haspopup="dialog" onClick={findTheHarm}>
        {t('Find the harm')}
      </Button>
    </div>
  );
  return (
    <PanelFrame title={t('Safety checks')} foot={footer}>
      <div role="status">
        {violations.toReversed().map((objection) => (
          <Violation key={objection.violation.judge} objection={objection} />
        ))}
      </div>
      {violations.length === 0 && (
        <>
          <p className="job-answer">{t('All {count} safety checks pass.', { count })}</p>
          <p className="job-note">
            {t(
              'Loom runs them after every event, and never steps in. If the nodes break a rule, a check can fail.',
            )}
          </p>
        </>
      )}
      <SwitchedOff />
      <WrittenRules />
      <section className="job-part">
        <h3 className="small-heading">
          {violations.length === 0
            ? t('What Loom checks')
            : t('{count, plural, one {# other check passes} other {# other checks pass}}', {
                count,
              })}
        </h3>
        <ul>
          {passing.map(({ id, name }) => (
            <li key={id} className="invariant">
              <Icon name="check" />
              <strong>{invariantTitle(name)}</strong>
              <p>{invariantWords(name)}</p>
            </li>
          ))}
        </ul>
      </section>
      {checks.every(({ name }) => name !== SAME_TOTAL) && <UncheckedTotal />}
    </PanelFrame>
  );
}

const UncheckedTotal = (): ReactNode => (
  <section className="job-part" aria-label={t('Not checked here')}>
    <h3 className="small-heading">{t('Not checked here')}</h3>
    <p className="job-note">
      {t(
        '“{check}” needs a lesson that names its accounts. In this cluster, any write may change the total.',
        { check: invariantTitle(SAME_TOTAL) },
      )}
    </p>
  </section>
);

function Violation({ objection }: { readonly objection: ProvenViolation }) {
  const live = useLive();
  const { name, at, says, record } = objection.violation;
  return (
    <section className="violation" aria-label={t('A safety check failed')}>
      <h3 className="job-answer">{asSentence(violationHeading(name))}</h3>
      <p className="job-note">{translatePhrase(says)}</p>
      <Button
        look="small"
        className="violation-why"
        onClick={() => askWhy(live, { type: 'event', key: `${record}` })}
      >
        {t('Why?')}
      </Button>
      <p className="violation-rule">
        {t('{check} failed at {time}\u00a0s, in record {record, number}. {says}', {
          check: invariantTitle(name),
          time: shortClock(at),
          record,
          says: invariantWords(name),
        })}
      </p>
      <Witnesses objection={objection} />
    </section>
  );
}

const disabledRulesOf = (world: World): readonly string[] => world.broken;

function SwitchedOff() {
  const live = useLive();
  const off = useModel(disabledRulesOf);
  const isSecret = useScene(isCaseOpen);
  if (off.length === 0) return null;
  return (
    <section className="job-part" aria-label={t('Switched off')}>
      <h3 className="small-heading">{t('Switched off on every node')}</h3>
      {off.map((rule, index) => {
        const restore = restoreAction(rule, index, isSecret);
        return (
          <div key={rule} className="changed-rule">
            <p>{isSecret ? secretRuleWords() : switchedOffWords(rule) || rule}</p>
            <Button look="small" onClick={() => restore.run(live)}>
              {restore.label}
            </Button>
            {!isSecret && <AffectedRules name={rule} />}
          </div>
        );
      })}
    </section>
  );
}

/** Whether the lesson started with a disabled rule, and may still ask the reader which one it is. */
const isPuzzleOpen = ({ scene, steps }: SceneState): boolean =>
  scene !== null &&
  scene.cluster.mutations.length > 0 &&
  scene.script.findLastIndex(({ ask }) => ask !== null) >= steps.length;

/** Shows a button for each rule that the rule switch `name` affects. If there are several, each shows its id. */
function AffectedRules({ name }: { readonly name: string }): ReactNode {
  const live = useLive();
  if (useScene(isPuzzleOpen)) return null;
  const { source } = live;
  const rules = ALL_RULES.filter((rule) => switchesOf(rule).includes(name));
  return rules.map(({ id }) => (
    <div key={id}>
      {rules.length > 1 && (
        <p>
          <code>{id}</code>
        </p>
      )}
      <ShowRuleButton
        look="small"
        decision={() => ruleStatus(queryAt(live, source.world, source.shownAt()), id)}
        sentence={switchedOffWords(name) || name}
      />
    </div>
  ));
}

const writtenOf = (world: World): World['written'] => world.written;

function WrittenRules() {
  const session = useSession();
  const written = Object.entries(useModel(writtenOf));
  if (written.length === 0) return null;
  return (
    <section className="job-part" aria-label={t('Written rules')}>
      <h3 className="small-heading">
        {t('This cluster runs on {count, plural, one {a written rule} other {# written rules}}', {
          count: written.length,
        })}
      </h3>
      {written.map(([rule, text]) => {
        const exercise = builtInExercises().find((each) => each.rule === rule);
        return (
          <div key={rule} className="changed-rule">
            <p>{exercise?.prompt ?? rule}</p>
            <code>{text}</code>
            <div className="button-row">
              {exercise !== undefined && (
                <Button
                  look="small"
                  onClick={() => openExercise({ screen: 'rule', name: exercise.name })}
                >
                  {t('Open the exercise')}
                </Button>
              )}
              <Button
                look="small"
                onClick={() => void act(session, { type: 'write-rule', rule, text: null })}
              >
                {t('Restore {source}’s rule', { source: exercise?.source ?? 'TiKV' })}
              </Button>
            </div>
          </div>
        );
      })}
    </section>
  );
}

/** Lists the records that prove that a safety check failed. Clicking one selects its log entry or node. */
function Witnesses({ objection: { witnesses } }: { readonly objection: ProvenViolation }) {
  const { source } = useLive();
  if (witnesses.length === 0) return null;
  return (
    <ol aria-label={t('Witnesses')}>
      {witnesses.map((record) => {
        const { words, index } = evidenceOf(source.live, record);
        const show = (): void =>
          select(
            index === null ? { type: 'node', node: record.id.node } : { type: 'entry', index },
          );
        return (
          <li key={record.n}>
            <button type="button" className="job-row witness" onClick={show}>
              <time>{clock(record.at)}</time>
              <span>{words}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

const setBreaking = (isBreaking: boolean): void => useRuleTools.setState({ isBreaking });

/** The menu that switches a protocol rule off on every node, so that the user can see why the rule exists. */
function BreakMenu() {
  const session = useSession();
  const off = useModel(disabledRulesOf);
  // Hide the check marks in an unsolved incident case study, because they would reveal which rule is disabled.
  const ticked = useScene(isCaseOpen) ? [] : off;
  const open = useRuleTools(({ isBreaking }) => isBreaking);
  const offered = mutations().filter(([rule]) => adviceLimit()?.rules.includes(rule) ?? true);
  if (offered.length === 0) return null;
  const opener = (
    <Button look="small">
      {t('Break a rule')}
      <Icon name="down" />
    </Button>
  );
  return (
    <Menu
      opener={opener}
      root={{ open, onOpenChange: setBreaking }}
      className="menu floating break-menu"
    >
      {offered.map(([rule, words]) => (
        <DropdownMenu.CheckboxItem
          key={rule}
          className="menu-item break-item"
          checked={ticked.includes(rule)}
          onSelect={() => void act(session, { type: 'mutate', rule, on: !ticked.includes(rule) })}
        >
          <span className="break-name">{brokenName(rule)}</span>
          <span>{words}</span>
          {ticked.includes(rule) && <span className="menu-aside">{t('off')}</span>}
        </DropdownMenu.CheckboxItem>
      ))}
    </Menu>
  );
}
