// Builds the bars of the Election figure: which spans are drawn, with what style and labels.

import { t } from '../../../../language/translate.ts';
import { requestWords } from '../../../../projections/topics/clients/request-words.ts';
import type {
  ElectionFacts,
  ElectionStore,
  RequestBar,
} from '../../../../projections/pictures/figures/election/election-facts.ts';
import type {
  TimerSpan,
  TimerWait,
} from '../../../../projections/pictures/figures/election/timer-spans.ts';
import { duration } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { DrawingProps } from '../kit/drawing.ts';
import type { LaneBar } from '../kit/lanes-layout.ts';

export type ElectionProps = DrawingProps<ElectionFacts>;

type BarStyle = Omit<LaneBar, 'key' | 'from' | 'to'>;

/** A wait shorter than this is just the gap between two messages, so it is drawn only if highlighted. */
export const MIN_WAIT: Micros = 150_000;

/** Whether the wait was cut short by a vote request in the newest round. */
export function isOvertaken(wait: TimerWait, { rounds }: ElectionFacts): boolean {
  const round = rounds.at(-1);
  return (
    round !== undefined && wait.end === 'reset' && wait.from < round.from && wait.to >= round.from
  );
}

function waitStyle(wait: TimerWait, { store }: ElectionStore, props: ElectionProps): BarStyle {
  const { facts, isMarked } = props;
  const time = duration(wait.length);
  const timed = [t('waits {time}', { time }), time];
  const timerRef = `timer:${store}`;
  const plain = { hue: 'cloth', look: 'solid' } as const;
  if (facts.expiredTimers.includes(wait)) {
    const refs = ['mark:first'];
    if (!isMarked('mark:first')) return { ...plain, labels: timed, refs };
    const labels = facts.expiredTimers.length > 1 ? timed : [t('Ends first'), t('First')];
    return { hue: 'election', look: 'solid', labels, refs, isMarked: true };
  }
  if (wait.end === 'ran-out') return { ...plain, labels: timed };
  if (isOvertaken(wait, facts))
    return { ...plain, labels: [t('still waiting'), t('waits')], refs: [timerRef] };
  if (wait.end !== 'running') return { ...plain, labels: [t('waits')] };
  // The bar shows only the elapsed time, so the timer's full length is written at its end instead.
  const labels = [t('waits')];
  const isHighlighted = isMarked(timerRef) || isMarked('mark:timers');
  return { ...plain, labels, refs: [timerRef, 'mark:timers'], isMarked: isHighlighted };
}

function barStyleOf(span: TimerSpan, elector: ElectionStore, props: ElectionProps): BarStyle {
  switch (span.kind) {
    case 'wait':
      return waitStyle(span, elector, props);
    case 'follows':
      return { hue: 'cloth', look: 'outline', labels: [t('hears the leader'), t('follows')] };
    case 'leads':
      return { hue: 'ink', look: 'solid', labels: [t('leads')] };
    case 'down':
      return {
        hue: 'fault',
        look: 'dashed',
        labels: [t('down')],
        refs: [`store:${elector.store}`],
      };
    case 'paused':
      return { hue: 'lock', look: 'dashed', labels: [t('paused')] };
    case 'asleep':
      return { hue: 'cloth', look: 'dashed', labels: [t('asleep')] };
  }
}

export function storeBars(elector: ElectionStore, props: ElectionProps): LaneBar[] {
  const { facts } = props;
  return elector.spans.flatMap((span, i): LaneBar[] => {
    const { from } = span;
    const to = Math.min(span.to, facts.to);
    if (span.kind === 'follows' && facts.show.includes('heartbeats'))
      return span.beats.flatMap((beat, k): LaneBar[] => {
        const next = Math.min(span.beats[k + 1] ?? to, to);
        const key = `${i}/${k}`;
        return beat < to
          ? [{ key, from: beat, to: next, hue: 'cloth', look: 'solid', labels: [] }]
          : [];
      });
    const style = barStyleOf(span, elector, props);
    const isTooShort = to - from < MIN_WAIT && style.isMarked !== true && span.kind === 'wait';
    return isTooShort || to === from ? [] : [{ key: `${i}`, from, to, ...style }];
  });
}

function requestLabels({ request, from, to, state }: RequestBar): string[] {
  const time = duration(to - from);
  const words = requestWords(request);
  if (state === 'waiting') return [t('waits to {request}', { request: words }), t('waits')];
  return [
    t('{time} to {request}', { time, request: words }),
    t('{time}\nto {request}', { time, request: words }),
    time,
  ];
}

export function clientBars({ facts, isMarked }: ElectionProps): LaneBar[] {
  const requests = facts.client?.requests ?? [];
  return requests.map((request) => {
    const isNewest = request === requests.at(-1);
    return {
      key: `${request.op}`,
      from: request.from,
      to: request.to,
      hue: request.state === 'failed' ? 'fault' : 'lock',
      look: 'soft',
      labels: requestLabels(request),
      ...(isNewest && { refs: ['mark:request'], isMarked: isMarked('mark:request') }),
    };
  });
}
