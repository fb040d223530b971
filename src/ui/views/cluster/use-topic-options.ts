// Derives the cluster picture's options from a demo's or lesson's topic, including clicks that power stores on and off.

import { useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import { isAlive } from '../../../projections/topics/cluster/selectors.ts';
import type { CardModel } from '../../../projections/pictures/cluster/cards.ts';
import type { VisibleNodes } from '../../../projections/pictures/cluster/overview.ts';
import { topicOf } from '../../../projections/pictures/cluster/topics/all.ts';
import { SIZES, SIZES_WITHOUT_MAPS } from '../../../projections/pictures/cluster/topics/sizes.ts';
import { comesBefore } from '../../../lessons/road.ts';
import { nearestMajority } from '../../../projections/pictures/cluster/topics/zones.ts';
import type { Flight } from '../../../projections/state/messages.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { toggleHandle } from '../../actions/lesson/scene-moves.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import {
  highlightShown,
  pictureShown,
  tryShown,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { demoViewOf, useViewer } from '../../state/selection/viewer-store.ts';
import { useManyRegions } from '../../state/view/use-view.ts';
import { idOf } from './layout/layout.ts';
import type { Tags } from './parts/tags.tsx';
import type { PictureOptions } from './parts/picture-options.ts';
import { useIsAnswerPending } from './account-totals.tsx';

/** Returns the picture options for the current topic. A lesson's topic is ignored while the workbench is open beside it. */
export function useTopicOptions(): Partial<PictureOptions> {
  const { source } = useLive();
  const demo = useViewer(demoViewOf);
  const picture = useScene(pictureShown);
  const marks = useScene(highlightShown);
  const trial = useScene(tryShown);
  const hasTools = useRoute((route) => route.tools === true);
  const isBeforePd = useScene(({ scene }) => scene !== null && comesBefore(scene.id, 'pd'));
  const original = topicOf(demo ?? (hasTools ? null : picture));
  const requested = isBeforePd && original === SIZES ? SIZES_WITHOUT_MAPS : original;
  const hasManyRegions = useManyRegions();
  const isRegionOpen = useViewer(({ view }) => view === 'ring');
  // Drop a topic that hides keys once the user opens a Region, because they opened it to see its keys.
  const topic =
    isRegionOpen && (hasManyRegions || requested?.name === 'load') && requested?.hasNoTiles
      ? undefined
      : requested;
  const marksMajority = !useIsAnswerPending() && topic?.name === 'zones';
  const majority = useModel(
    (world) => (marksMajority ? nearestMajority(world) : []),
    [marksMajority],
  );
  // On a phone, omit PD in the load topic to make room for the queues.
  const isTight = useScreenKind().phone && topic?.name === 'load';
  return useMemo(() => {
    if (topic === undefined) return {};
    const hasPd =
      topic.name === 'zones' ||
      marks.includes('pd') ||
      (hasManyRegions && topic.hasNoTiles && !isTight && !isBeforePd);
    const cast: VisibleNodes = hasPd ? 'all' : 'clients';
    const tag = { look: 'note', tone: 'commit', words: t('majority') } as const;
    const tagsOf = (cards: readonly CardModel[]): Tags =>
      Object.fromEntries(
        cards.filter(({ store }) => majority.includes(store)).map((it) => [idOf.card(it), tag]),
      );
    const options = {
      topic,
      cast,
      // Do not color new values green. Every key is new while a Region fills up, and other topics use green differently.
      marksNews: false,
      favorsLeaders: topic.name === 'locks',
      // Unless a step names a kind of message, only replication, votes and late prewrites are relevant to its text.
      isMeant: ({ kind, message }: Flight) =>
        marks.includes(`message:${kind}`) ||
        (topic.name === 'answers' &&
          message.type === 'raft' &&
          message.message.entries.length > 0) ||
        (topic.name === 'stores' && !hasManyRegions && kind.includes('vote')) ||
        (topic.name === 'locks' &&
          message.type === 'txn-request' &&
          message.request.type === 'prewrite'),
      ...(majority.length > 0 && { tagsOf }),
    };
    if (trial === null) return options;
    const onNode = (node: NodeId): boolean => {
      const handle = trial.handles.find(({ on }) => on === `power:${node}`);
      if (handle === undefined) return false;
      toggleHandle(handle, isAlive(source.world, node));
      return true;
    };
    return { ...options, onNode };
  }, [source, topic, trial, marks, majority, hasManyRegions, isTight, isBeforePd]);
}
