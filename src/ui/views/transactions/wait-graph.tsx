// Who waits for whom, as boxes and arrows. What closes a circle is red, and so is who has to give way.

import { t } from '../../../language/translate.ts';
import type { TxnRow } from './txn-times-model.ts';

const SIZE = 56;
const GAP = 78;
const TOP = 30;

export function WaitGraph({ chains }: { chains: readonly (readonly TxnRow[])[] }) {
  if (chains.length === 0)
    return <p className="times-calm">{t('No transaction waits for another.')}</p>;
  const step = SIZE + GAP;
  const starts = chains.map((_, i) =>
    chains.slice(0, i).reduce((sum, chain) => sum + chain.length * step - GAP + 32, 0),
  );
  const width = chains.reduce((sum, chain) => sum + chain.length * step - GAP + 32, 0);
  return (
    <svg className="wait-graph" viewBox={`-2 0 ${width} 132`} role="img" aria-label={says(chains)}>
      {chains.map((chain, c) =>
        chain.map((row, i) => {
          const x = (starts[c] ?? 0) + i * step;
          const to = chain.findIndex(({ startTs }) => startTs === row.waits?.lockTs);
          return (
            <g key={row.startTs}>
              {to >= 0 && row.waits !== null && (
                <Wait
                  from={x}
                  steps={to - i}
                  step={step}
                  words={t('wants {key}', { key: row.waits.key })}
                  refused={row.refused}
                />
              )}
              <rect
                className={row.refused ? 'wait-box wait-refused' : 'wait-box'}
                data-dead={row.state === 'abandoned'}
                x={x}
                y={TOP}
                width={SIZE}
                height={SIZE}
                rx="6"
              />
              <text className="wait-name" x={x + SIZE / 2} y={TOP + 35} textAnchor="middle">
                {row.name.slice(0, 4)}
              </text>
              {row.refused && (
                <text
                  className="wait-note wait-gives"
                  x={x + SIZE / 2}
                  y={TOP + SIZE + 34}
                  textAnchor="middle"
                >
                  {t('has to give way')}
                </text>
              )}
              {row.state === 'abandoned' && (
                <text
                  className="wait-note"
                  x={x + SIZE / 2}
                  y={TOP + SIZE + 16}
                  textAnchor="middle"
                >
                  {t('client dead')}
                </text>
              )}
            </g>
          );
        }),
      )}
    </svg>
  );
}

interface WaitProps {
  readonly from: number;
  /** To the right, or negative, to the left. */
  readonly steps: number;
  readonly step: number;
  readonly words: string;
  readonly refused: boolean;
}

/** Forward above the middle, back below it. */
function Wait({ from, steps, step, words, refused }: WaitProps) {
  const forward = steps > 0;
  const start = forward ? from + SIZE : from;
  const end = forward ? from + steps * step : from + steps * step + SIZE;
  const y = forward ? TOP + 18 : TOP + 40;
  const bend = (forward ? -1 : 1) * (10 + 14 * (Math.abs(steps) - 1));
  const middle = (start + end) / 2;
  const tip = forward ? -8 : 8;
  return (
    <g className={refused ? 'wait-edge wait-refused' : 'wait-edge'}>
      <path d={`M${start} ${y}Q${middle} ${y + 2 * bend} ${end + tip / 2} ${y}`} />
      <path className="weft-tip" d={`M${end} ${y}l${tip} -5v10z`} />
      <text x={middle} y={forward ? y + bend - 8 : y + bend + 16} textAnchor="middle">
        {words}
      </text>
    </g>
  );
}

const says = (chains: readonly (readonly TxnRow[])[]): string =>
  chains
    .flat()
    .flatMap(({ name, says: words, waits }) =>
      waits === null ? [] : [t('{name} {words} at {key}', { name, words, key: waits.key })],
    )
    .join('; ');
