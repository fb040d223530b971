// The picture of the first screen and of lessons for beginners: large cards, and nothing that needs Raft's words.

import { memo, useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import type { RefusedVote } from '../../../projections/raft/refused-vote.ts';
import { useToolTargets } from '../controls/use-touch.ts';
import { typeScale, useScreenKind, useSize, type Size } from '../../components/use-size.ts';
import { useSessionState, useStageModel } from '../../state/cluster/live.ts';
import { isChallengeOpen, useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { layoutCluster } from '../ring/cluster-layout.ts';
import { cardsModel, sceneCardsModel } from './card-model.ts';
import { CardsPicture, useNodes, type QuestionProps } from './cards-picture.tsx';
import { Refusal } from './refusal.tsx';
import { useHasVerdict } from '../../state/selection/picture-verdict.tsx';

interface Props extends QuestionProps {
  /** Two arrows tell of it, in place of the messages. */
  readonly refusal?: RefusedVote | null;
}

export function CardStage(props: Props) {
  const [ref, size] = useSize<HTMLDivElement>();
  const type = typeScale();
  const targets = useToolTargets();
  return (
    <div className="card-stage stage" ref={ref} data-tool-on={targets}>
      {size !== null && <Cards {...props} width={size.width / type} height={size.height / type} />}
    </div>
  );
}

const CARD: Size = { width: 328, height: 148 };

const Cards = memo(function Cards({ width, height, refusal = null, ...question }: Props & Size) {
  const { phone } = useScreenKind();
  const inChallenge = useScene(isChallengeOpen);
  const isScene = useInScene();
  const hasVerdict = useHasVerdict();
  const make = isScene ? sceneCardsModel : cardsModel;
  const model = useStageModel(make, [make]);
  const nodes = useNodes(model);
  const layout = useMemo(() => {
    const isNarrow = width < 760;
    const side = isNarrow ? 12 : 40;
    // A challenge has its referee above the picture, and no tags over its cards.
    const roomy = Math.min(84, Math.max(60, height * 0.09));
    const top = inChallenge ? (phone ? 9 : 16) : phone || (isNarrow && height < 520) ? 23 : roomy;
    const least = inChallenge ? 16 : 56;
    const free = Math.max(least, Math.min(height * 0.17, height - 560));
    const foot = phone || hasVerdict ? 9 : free;
    const area = { x: side, y: top, width: width - 2 * side, height: height - top - foot };
    // On a phone, the sentence is in the column of words.
    return layoutCluster(nodes, area, { card: CARD, isPhone: phone, hasWords: !phone });
  }, [nodes, width, height, phone, inChallenge, hasVerdict]);
  // The first screen has no clock, and a lesson says so in its column.
  const isStopped = !useSessionState().playing && !isScene;
  const sentences = [...model.sentences, t('Time is stopped.')];
  return (
    <CardsPicture
      {...question}
      width={width}
      height={height}
      label={t('{count, plural, one {# store} other {# stores}}', { count: model.cards.length })}
      model={isStopped ? { ...model, sentences, keepsLast: true } : model}
      layout={layout}
      hasVerdict={hasVerdict}
      messages={refusal === null ? 'plain' : null}
    >
      {refusal !== null && <Refusal {...refusal} lanes={layout.lanes} />}
    </CardsPicture>
  );
});
