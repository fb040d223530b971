// Builds the clients' lanes in the Merge figure, with a bar for each operation or for each stage of a transaction.

import { t } from '../../../../language/translate.ts';
import { requestWords } from '../../../../projections/topics/clients/request-words.ts';
import type { MergeOp } from '../../../../projections/pictures/figures/merge/merge-clients.ts';
import { capital, shown } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { LaneBar, FigureLane } from '../kit/lanes-layout.ts';

function labelsOf({ request, outcome, attempts }: MergeOp): string[] {
  if (request.type === 'put') {
    const key = shown(request.key);
    const value = shown(request.value);
    const isRetried = attempts.some(({ answer }) => answer !== 'accepted');
    const label = t('Writes {key} = {value}', { key, value });
    if (!isRetried) return [label];
    return [
      t('Writes {key} = {value}, and tries again after each rejection', { key, value }),
      label,
    ];
  }
  if (request.type !== 'get') return [capital(requestWords(request))];
  const key = shown(request.key);
  const value = outcome?.status === 'ok' && outcome.result.type === 'get' && outcome.result.value;
  return typeof value === 'string'
    ? [t('Reads {key} = {value}', { key, value: shown(value) })]
    : [t('Reads {key}', { key })];
}

function barsOf(operation: MergeOp, now: Micros, isMarked: boolean): LaneBar[] {
  const { op, client, request, from, to, stages } = operation;
  const first = request.type === 'move' ? [t('Reads both keys'), t('Reads')] : labelsOf(operation);
  const parts = [
    { at: from, labels: first },
    ...stages.map(({ stage, at }) => ({
      at,
      labels: [stage === 'locking' ? t('Locks') : t('Commits')],
    })),
  ];
  return parts
    .map(({ at, labels }, i): LaneBar => ({
      key: `${op} ${i}`,
      from: at,
      to: parts[i + 1]?.at ?? to ?? now,
      hue: 'cloth',
      look: 'outline',
      labels,
      refs: [`client:${client}`],
      isMarked: isMarked && i === parts.length - 1,
    }))
    .filter((bar, i) => bar.to > bar.from || i === parts.length - 1);
}

export function clientLanes(
  operations: readonly MergeOp[],
  now: Micros,
  { height, gap }: Pick<FigureLane, 'height' | 'gap'>,
  isMarked: (ref: string) => boolean,
): FigureLane[] {
  return [...new Set(operations.map(({ client }) => client))].toSorted().map((client) => {
    const ref = `client:${client}`;
    const clientOps = operations.filter((operation) => operation.client === client);
    return {
      key: client,
      nameCard: { name: client, status: t('client'), look: 'follower', refs: [ref] },
      isMarked: false,
      height,
      gap,
      // Keep labels beside the bars, because the space below them is for the request arrows.
      sides: ['right', 'left'],
      bars: clientOps.flatMap((operation) =>
        barsOf(operation, now, isMarked(ref) && operation === clientOps.at(-1)),
      ),
    };
  });
}
