// Builds the clients' lanes in the Merge figure, with a bar for each operation or for each stage of a transaction.

import { t } from '../../../../language/translate.ts';
import { requestWords } from '../../../../projections/topics/clients/request-words.ts';
import type { Errand } from '../../../../projections/pictures/figures/merge/merge-clients.ts';
import { capital, shown } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Bar, Lane } from '../kit/lanes-layout.ts';

function labelsOf({ request, outcome, attempts }: Errand): string[] {
  if (request.type === 'put') {
    const key = shown(request.key);
    const value = shown(request.value);
    const isRetried = attempts.some(({ answer }) => answer !== 'accepted');
    return [
      ...(isRetried
        ? [t('Writes {key} = {value}, and tries again after each rejection', { key, value })]
        : []),
      t('Writes {key} = {value}', { key, value }),
    ];
  }
  if (request.type !== 'get') return [capital(requestWords(request))];
  const key = shown(request.key);
  const value = outcome?.status === 'ok' && outcome.result.type === 'get' && outcome.result.value;
  return typeof value === 'string'
    ? [t('Reads {key} = {value}', { key, value: shown(value) })]
    : [t('Reads {key}', { key })];
}

function barsOf(errand: Errand, now: Micros, isMarked: boolean): Bar[] {
  const { op, client, request, from, to, stages } = errand;
  const first = request.type === 'move' ? [t('Reads both keys'), t('Reads')] : labelsOf(errand);
  const parts = [
    { at: from, labels: first },
    ...stages.map(({ stage, at }) => ({
      at,
      labels: [stage === 'locking' ? t('Locks') : t('Commits')],
    })),
  ];
  return parts
    .map(({ at, labels }, i): Bar => ({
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
  errands: readonly Errand[],
  now: Micros,
  { height, gap }: Pick<Lane, 'height' | 'gap'>,
  isMarked: (ref: string) => boolean,
): Lane[] {
  return [...new Set(errands.map(({ client }) => client))].toSorted().map((client) => {
    const ref = `client:${client}`;
    const own = errands.filter((errand) => errand.client === client);
    return {
      key: client,
      named: { name: client, status: t('client'), look: 'follower', refs: [ref] },
      isMarked: false,
      height,
      gap,
      // The space below is for the attempts.
      sides: ['right', 'left'],
      bars: own.flatMap((errand) => barsOf(errand, now, isMarked(ref) && errand === own.at(-1))),
    };
  });
}
