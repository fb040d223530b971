// Shows the principle that a lesson teaches, with a button that opens the underlying Raft or TiKV rule and shows what it
// decided in this step.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { placeOf } from '../../../lessons/road.ts';
import { STORIES } from '../../../lessons/stories/all.ts';
import { isTall } from '../../../projections/pictures/views/names.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import { ruleLinkOf } from '../../../scenes/rule-link.ts';
import type { RuleLink, Scene } from '../../../scenes/scene-format.ts';
import type { StepDone } from '../../../scenes/scene-run.ts';
import { forkOf } from '../../../scenes/scene-try.ts';
import { sceneTextRenderer, stepWords } from '../../../scenes/scene-words.ts';
import { stepDecision } from '../../../scenes/step-decision.ts';
import { queryAt } from '../../actions/why-answer.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { Terms } from '../../panels/glossary/term-popover.tsx';
import { ShowRuleButton } from '../../panels/rules/show-rule-button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { pictureShown, useScene, type SceneState } from '../../state/lesson/scene-store.ts';

interface Props {
  readonly text: string;
  readonly link: RuleLink | null;
}

/** Shows the principle that a question teaches. On a phone, it is collapsed if a tall picture leaves little room. */
export function Principle({ text, link }: Props): ReactNode {
  const { phone } = useScreenKind();
  const picture = useScene(pictureShown);
  const isCollapsible = isTall(picture) && phone;
  const button = <RuleButton text={text} link={link} />;
  const principle = (
    <span>
      <Terms>{text}</Terms>
    </span>
  );
  return isCollapsible ? (
    <details
      className="lesson-rule"
      onToggle={({ currentTarget }) => {
        // Center the text, because the lesson's buttons cover the bottom of the column.
        if (currentTarget.open) currentTarget.scrollIntoView({ block: 'center' });
      }}
    >
      <summary>{t('The principle')}</summary>
      {principle} {button}
    </details>
  ) : (
    <div className="lesson-rule">
      <small>
        {t('The principle')} {button}
      </small>
      {principle}
    </div>
  );
}

/** Shows a principle struck through, for an alternative run of the lesson in which its rule is switched off. */
export function BrokenPrinciple({ text, link }: Props): ReactNode {
  return (
    <div className="lesson-rule lesson-rule-off">
      <small>
        {t('Switched off in this world')} <RuleButton text={text} link={link} />
      </small>
      <s>{text}</s>
    </div>
  );
}

/** For a step without a question, shows a button that opens the switched-off rule mentioned in the step. */
export function NamedRule(): ReactNode {
  const { scene, steps } = useScene();
  const step = steps.at(-1);
  if (scene === null || step === undefined) return null;
  const link = linkNamedAt(scene, steps.length);
  if (link === null) return null;
  return (
    <>
      {' '}
      <RuleButton text={stepWords(scene, step).title ?? ''} link={link} statesRule={false} />
    </>
  );
}

/**
 * Returns the switched-off rule that this step mentions, if any. A chapter's opening lesson mentions it in the first
 * step, and a lesson about a real bug (`STORIES`) in the last.
 */
function linkNamedAt({ id, cluster, script }: Scene, step: number): RuleLink | null {
  const [rule] = cluster.mutations;
  if (step === 1 && rule !== undefined && placeOf(id)?.kind === 'opening') return { rule };
  if (step < script.length || !STORIES.some(({ scene }) => scene.id === id)) return null;
  const ask = script.find((each) => each.ask !== null)?.ask;
  return ask ? ruleLinkOf(ask) : null;
}

/**
 * The button that opens a question's rule once the answer is revealed. It normally sits beside the principle, but a
 * presentation omits the principle and shows the button in the toolbar.
 */
export function PresentationRuleButton(): ReactNode {
  const { scene, steps, phase, asking, world } = useScene();
  const ask = scene?.script[steps.length - 1]?.ask;
  if (scene === null || !ask?.rule || phase !== 'standing' || asking || world !== null) return null;
  const render = sceneTextRenderer(scene, steps.at(-1)?.bound ?? {});
  return <RuleButton text={render(ask.rule)} link={ruleLinkOf(ask)} look="small" />;
}

interface ButtonProps extends Props {
  readonly look?: string;
  readonly statesRule?: boolean;
}

function RuleButton({ text, link, look = 'text', statesRule = true }: ButtonProps): ReactNode {
  const live = useLive();
  if (link === null) return null;
  const decision = (): Decision => {
    const query = queryAt(live, live.source.live, live.source.liveAt());
    return stepDecision(query, link, stepsPlayed(useScene.getState()));
  };
  return <ShowRuleButton decision={decision} sentence={text} statesRule={statesRule} look={look} />;
}

/**
 * Returns the steps that the cluster actually played, which can differ from the script. Exploring an answer's
 * alternative run (`world`) replaces the last step, and the student's moves in “Try it” may replace several.
 */
function stepsPlayed({ scene, steps, world, moves }: SceneState): readonly StepDone[] {
  if (world?.step) return steps.with(-1, world.step);
  const last = steps.at(-1);
  if (scene === null || last === undefined || moves.length === 0) return steps;
  const fork = forkOf(scene, steps.length - 1);
  return fork < steps.length ? [...steps.slice(0, fork), { ...last, at: Infinity }] : steps;
}
