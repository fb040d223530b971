// Draws the cluster as an external program sees it: the program's card, the current request, and its target Region.

import type { ReactNode } from 'react';
import { clippedToLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { programWork } from '../../../projections/pictures/cluster/client-card.ts';
import { saying, type ClientCard, type Tone } from '../../../projections/pictures/cluster/parts.ts';
import { clientStep } from '../../../projections/pictures/cluster/txn-work.ts';
import { requestKind } from '../../../projections/topics/programs/request-steps.ts';
import { responseWords, subjectOf } from '../../../projections/topics/programs/wire-words.ts';
import { requestStatusOf, requestRegion } from '../../../projections/topics/programs/wire.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { ProgramRpc } from '../../../projections/state/program.ts';
import type { World } from '../../../projections/state/world.ts';
import type { SpanKind } from '../../../projections/topics/trace/trace.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { useIsPast, useSessionState, usePacedModel } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { FittedPicture } from '../cluster/fitted-picture.tsx';
import type { Arrow } from '../cluster/layout/lines.ts';
import { useCallSelection, type CallSelection } from './program-store.ts';

/** A response stays visible for this long after it arrives. */
const RESPONSE_LINGER: Micros = 100_000;

/** The selected request if it is in flight at this moment, or else the program's newest request. */
function requestAt(
  world: World,
  now: Micros,
  chosen: CallSelection | null,
): ProgramRpc | undefined {
  const isInFlight = ({ sentAt, endedAt }: ProgramRpc) =>
    sentAt <= now && now < (endedAt ?? Infinity);
  const requests = [chosen?.request ?? [], chosen?.call?.requests.toReversed() ?? []].flat();
  return requests.map(({ exchange }) => exchange).find(isInFlight) ?? world.program?.newest;
}

function pictureModel(world: World, now: Micros, shown: RegionId, chosen: CallSelection | null) {
  const exchange = requestAt(world, now, chosen);
  const target = exchange === undefined ? null : requestRegion(exchange);
  // Under load the newest request changes every frame, so only a selected request determines the Region.
  const region = chosen !== null && target !== null && target in world.regions ? target : shown;
  const isOpen = exchange !== undefined && now < (exchange.endedAt ?? Infinity);
  let card = programCard(world, isOpen ? { ...exchange, ...UNANSWERED } : exchange);
  const call = chosen?.call;
  if (exchange && card.status === 'up' && call?.requests.some((each) => each.exchange === exchange))
    card = {
      ...card,
      doing: t('called {call}, which sent {rpc}', { call: call.name, rpc: exchange.rpc }),
    };
  return {
    region,
    clients: [card],
    arrows: exchange === undefined ? [] : arrowsOf(world, now, card.node, exchange),
    verdict: verdictOf(world, exchange, isOpen),
  };
}

/** Overrides that make a request look unanswered, for showing a moment before its response arrived. */
const UNANSWERED = { endedAt: null, answer: null, silence: null } as const;

function programCard(world: World, exchange: ProgramRpc | undefined): ClientCard {
  const node = world.program?.client ?? world.cluster.program?.client ?? '';
  const status = world.nodes[node]?.status ?? 'up';
  const steps = [clientStep(t('no request yet'), 'to-do')];
  const idle = { ...saying(''), steps, startTs: null, waits: [], keys: [] };
  return {
    ...(exchange === undefined
      ? idle
      : { ...programWork(world, exchange), doing: t('sent {rpc}', { rpc: exchange.rpc }) }),
    ...(status !== 'up' && saying(status === 'paused' ? t('is paused') : t('is down'))),
    node,
    name: t('Your program'),
    status,
  };
}

const TONES: Readonly<Partial<Record<SpanKind, Tone>>> = {
  read: 'replication',
  lock: 'lock',
  resolve: 'lock',
  write: 'commit',
  commit: 'commit',
  rollback: 'fault',
};

/** Returns the arrow to draw: the request's, or the response's once it is on its way back. */
function arrowsOf(world: World, now: Micros, client: NodeId, exchange: ProgramRpc): Arrow[] {
  const { to, rpc, answer } = exchange;
  const endedAt = exchange.endedAt ?? Infinity;
  const tone = TONES[requestKind(exchange)] ?? 'plain';
  const isAnswering = world.flights.some(
    ({ message }) => 'id' in message && message.id === answer?.id && message.type === answer.type,
  );
  if (now < endedAt && !isAnswering) {
    const words = `${rpc} ${clippedToLetters(subjectOf([exchange.message]), 20)}`;
    return [{ from: client, to, words: words.trim(), tone }];
  }
  if (answer === null || now > endedAt + RESPONSE_LINGER) return [];
  const words = clippedToLetters(responseWords(world, exchange), 32);
  return [
    { from: to, to: client, words, tone: requestStatusOf(exchange) === 'ok' ? tone : 'fault' },
  ];
}

function verdictOf(world: World, exchange: ProgramRpc | undefined, isOpen: boolean): string {
  if (exchange === undefined) return t('Your program has sent no request yet.');
  const { rpc } = exchange;
  const node = nodeName(exchange.to);
  if (isOpen) return t('Your program is waiting for {node} to answer {rpc}.', { node, rpc });
  if (exchange.answer === null) return t('{node} did not answer {rpc}.', { node, rpc });
  const answer = responseWords(world, exchange);
  return t('{node} answered {rpc} with “{answer}”.', { node, rpc, answer });
}

export function ProgramPicture(): ReactNode {
  const { chosen } = useCallSelection();
  const { playing, playground } = useSessionState();
  const isPast = useIsPast();
  const isInScene = useInScene();
  // At real speed, hide messages and arrows, because they would be gone before the next frame.
  const isRealTime = playground?.link === 'following' && !playground.paused && playing && !isPast;
  const { verdict, arrows, ...options } = usePacedModel(
    isRealTime,
    (world, now, region) => pictureModel(world, now, region, chosen),
    [chosen],
  );
  return (
    <div className="program-picture">
      <PictureVerdict verdict={verdict} />
      <FittedPicture
        {...options}
        {...(!isRealTime && { arrows })}
        hasMessages={!isRealTime}
        favorsLeaders={isInScene}
      />
    </div>
  );
}
