// Describes the cluster diagram for screen readers. It presents the cluster as lists, and announces the headline at most
// once a second.

import { memo, useEffect, useEffectEvent, useState } from 'react';
import { visibleTransactions } from '../../projections/topics/transactions/visible-txns.ts';
import type { World } from '../../projections/state/world.ts';
import { isLarge } from '../../projections/topics/cluster/selectors.ts';
import { isBackground, isHeartbeat } from '../../projections/topics/network/message-kind.ts';
import { pendingLossWords } from '../../projections/topics/network/loss-words.ts';
import { nodeName } from '../../projections/state/format.ts';
import { messageLabel } from '../../projections/topics/network/message-label.ts';
import { regionStatus } from '../../projections/topics/status/region-status.ts';
import { statusLabel } from '../../projections/topics/status/status-words.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { overviewOf } from '../../projections/pictures/cluster/overview.ts';
import {
  actorLines,
  linkLines,
  storeLines,
} from '../../projections/pictures/cluster/picture-text.ts';
import { useModel, useSessionState, type ModelSelector } from '../state/cluster/live.ts';
import { useInScene, useIsUserActing } from '../state/lesson/scene-store.ts';
import { useNarration } from '../state/view/use-narration.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { useRoute } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { paragraph, t } from '../../language/translate.ts';
import { txnStateWords } from '../../projections/topics/transactions/progress-words.ts';
import { every } from '../clock/timers.ts';
import { nameWord } from '../../projections/topics/transactions/txn-words.ts';
import { useIsBusy } from '../views/cluster/use-traffic.ts';

function describeCluster(world: World, _now: Micros, region: RegionId) {
  const overview = overviewOf(world, world.at);
  // Leave out text that changes constantly, such as the clock. A screen reader would never finish reading it.
  return {
    moment: statusLabel(regionStatus(world, region)),
    stores: storeLines(world, overview, region),
    others: actorLines(overview),
    transactions: visibleTransactions(world, world.at)
      .slice(0, 6)
      .map((txn) =>
        t('Transaction {name} of {client}: {state}', {
          name: nameWord(txn.name),
          client: nodeName(txn.client),
          state: txnStateWords(world, txn),
        }),
      ),
    links: linkLines(world, overview),
  };
}

/** There can be thousands of messages in flight, so only the oldest are listed. */
const MESSAGES_MAX = 40;

function inFlight(world: World, now: Micros): string[] {
  const listed: string[] = [];
  for (const flight of world.flights) {
    if (listed.length === MESSAGES_MAX) break;
    if (isHeartbeat(flight.kind) || isBackground(flight.message) || flight.sentAt > now) continue;
    const loss = pendingLossWords(flight);
    const message = t('{label}, {from} to {to}{isHeld, select, true {, held} other {}}', {
      label: messageLabel(flight.message),
      from: nodeName(flight.from),
      to: nodeName(flight.to),
      isHeld: flight.heldAt !== null,
    });
    listed.push(loss === null ? message : t('{message}, {doom}', { message, doom: loss }));
  }
  return listed;
}

export const Spoken = memo(function Spoken() {
  const isBusy = useIsBusy();
  const description = useSampledModel(describeCluster, useModel(isLarge) || isBusy);
  const isInScene = useInScene();
  const userActs = useIsUserActing();
  // The start screen, presentations and lesson scripts show text of their own, so no headline is announced there.
  const hasHeadline = useRoute((route) => !route.present && (isInScene || isOnBench(route)));
  const isAnnouncing = hasHeadline && userActs;
  return (
    <section className="unseen" aria-label={t('The cluster in words')}>
      <h2>{t('The cluster in words')}</h2>
      <p>{description.moment}</p>
      <ul aria-label={t('Stores')}>{items(description.stores)}</ul>
      <ul aria-label={t('Clients and placement driver')}>{items(description.others)}</ul>
      {description.transactions.length > 0 && (
        <ul aria-label={t('Transactions')}>{items(description.transactions)}</ul>
      )}
      {/* Announce link changes here, because a single broken link seldom changes the headline. */}
      <div aria-live={isAnnouncing ? 'polite' : undefined}>
        {description.links.length > 0 && (
          <ul aria-label={t('Links')}>{items(description.links)}</ul>
        )}
      </div>
      <Messages />
      <SpokenSelection />
      {isAnnouncing && <SpokenHeadline />}
    </section>
  );
});

/** Lists the messages in flight. It is a separate component so that its frequent updates do not rerender other lists. */
function Messages() {
  const messages = useSampledModel(inFlight, useSessionState().playing);
  return <ul aria-label={t('Messages in flight')}>{items(messages)}</ul>;
}

const items = (lines: readonly string[]) => lines.map((words, i) => <li key={i}>{words}</li>);

const SAMPLE_EVERY_MS = 1000;

/** Like `useModel`, but while `isSampled` it updates only once a second, so that a screen reader can keep up. */
function useSampledModel<T>(pick: ModelSelector<T>, isSampled: boolean): T {
  const [sample, setSample] = useState(() => once(pick));
  useEffect(() => {
    if (!isSampled) return undefined;
    const renew = () => setSample(() => once(pick));
    const stop = every(SAMPLE_EVERY_MS, renew);
    return () => {
      stop();
      renew();
    };
  }, [pick, isSampled]);
  return useModel(isSampled ? sample : pick);
}

function once<T>(pick: ModelSelector<T>): ModelSelector<T> {
  let value: T | undefined;
  return (world, now, region) => (value ??= pick(world, now, region));
}

/** Announces the selected node, because the digit shortcuts select a store without moving the focus. */
function SpokenSelection() {
  const node = useViewer(({ selection }) => (selection?.type === 'node' ? selection.node : null));
  return (
    <div aria-live="polite">
      {node !== null && t('{node} is selected.', { node: nodeName(node) })}
    </div>
  );
}

/**
 * Announces the headline. The visible headline cannot serve as the live region, because other panels replace it and it
 * changes too often at high speeds.
 */
function SpokenHeadline() {
  const { what, then } = useNarration();
  const [announced, setAnnounced] = useState({ what, words: '' });
  const sample = useEffectEvent(() => {
    if (what !== announced.what) setAnnounced({ what, words: paragraph([what, then]) });
  });
  useEffect(() => every(SAMPLE_EVERY_MS, () => sample()), []);
  return (
    <div
      role="status"
      aria-live="polite"
      aria-label={t('Latest events')}
      // Demos read this attribute while a panel replaces the visible headline.
      data-headline={paragraph([what, then])}
    >
      {announced.words}
    </div>
  );
}
