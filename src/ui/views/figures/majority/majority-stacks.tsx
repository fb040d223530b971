// The stacks of the figure Majority: how many failures each number of replicas survives, and the slider that picks one.

import { range, scaleBand } from 'd3';
import { useRef } from 'react';
import { t } from '../../../../language/translate.ts';
import type { MajorityFacts } from '../../../../projections/figures/majority/majority-facts.ts';
import { spareOf, stackSizes } from '../../../../projections/figures/majority/majority-words.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType, type Held } from '../kit/drawing.ts';
import { Handle, handleSize } from '../kit/handle.tsx';
import { Label, Thing, Tile } from '../kit/sheet.tsx';

interface StacksProps {
  readonly facts: MajorityFacts;
  readonly box: Box;
  readonly narrow: boolean;
}

function stacksLayout({ facts, box, narrow }: StacksProps) {
  const sizes = stackSizes(facts);
  const names = narrow ? 62 : 190;
  const width = Math.min(box.width, names + sizes.length * (narrow ? 100 : 150));
  const left = box.x + (box.width - width) / 2;
  const x = scaleBand(sizes, [left + names, left + width]);
  const track = box.y + box.height - (narrow ? 18 : 22);
  const numbers = track - (narrow ? 32 : 48);
  const floor = numbers - (narrow ? 13 : 22);
  const head = narrow ? 22 : 0;
  // The caption of a pair stands above its taller stack.
  const step = Math.min(narrow ? 22 : 34, (floor - box.y - head) / (sizes.length + 0.4));
  const middle = (size: number): number => (x(size) ?? 0) + x.bandwidth() / 2;
  return { sizes, left, column: x.bandwidth(), middle, track, numbers, floor, step };
}

function Legend({ x, y, narrow }: { x: number; y: number; narrow: boolean }) {
  const size = leastType(narrow);
  const title = t('How many may fail?');
  const kinds = [
    { hue: 'cloth', words: narrow ? t('majority') : t('needed for a majority') },
    { hue: 'commit', words: t('to spare') },
  ] as const;
  const [first, apart] = narrow ? [26, 16] : [44, 24];
  return (
    <>
      <Label x={x} y={y + (narrow ? 8 : 12)} size={size + (narrow ? 2 : 6)} weight={600}>
        {title}
      </Label>
      {kinds.map(({ hue, words }, i) => (
        <g key={hue} transform={`translate(${x} ${y + first + i * apart})`}>
          <Tile
            x={0}
            y={-size / 2}
            width={size + 4}
            height={size}
            hue={hue}
            look="solid"
            radius={3}
          />
          <Label x={size + 10} y={0} size={size} ink="muted">
            {words}
          </Label>
        </g>
      ))}
    </>
  );
}

/** An even number of replicas survives no more than the odd number before it. */
function Pair(props: StacksProps & { even: number }) {
  const { even, narrow, box } = props;
  const { middle, column, floor, numbers, step } = stacksLayout(props);
  const size = leastType(narrow);
  const width = 2 * column;
  const words = [t('One more store, no gain'), t('No gain')].find(
    (each) => textWidth(each, size, true) <= width - 8,
  );
  const x = middle(even) - 1.5 * column;
  const y = Math.max(box.y, floor - even * step - size - (narrow ? 8 : 18));
  const height = numbers + (narrow ? 13 : 22) - y;
  return (
    <>
      <Tile x={x} y={y} width={width} height={height} hue="cloth" look="wash" radius={8} />
      <Label x={x + column} y={y + size} size={size} weight={600} anchor="middle">
        {words ?? ''}
      </Label>
    </>
  );
}

export function Stacks(props: StacksProps & { isMarked: boolean; held: Held | undefined }) {
  const { facts, box, narrow, isMarked, held } = props;
  const { sizes, left, column, middle, track, numbers, floor, step } = stacksLayout(props);
  const size = leastType(narrow);
  const now = facts.count?.voters.length ?? 0;
  const even = now + (now % 2);
  const width = column * 0.66;
  const isPaired = (replicas: number): boolean => replicas + (replicas % 2) === even;
  const pill = held && pillOf(facts, held);
  const cover = held === undefined ? 0 : handleSize(pillLabel(held, narrow)(now), narrow).width / 2;
  const stops = sizes.filter(
    (each) => pill === undefined || Math.abs(middle(each) - middle(Number(pill))) > cover + 8,
  );
  return (
    <>
      {sizes.includes(even) && <Pair {...props} even={even} />}
      <Legend x={left} y={box.y} narrow={narrow} />
      <Label x={left} y={numbers} size={size + (narrow ? 0 : 2)} weight={600}>
        {narrow ? t('May fail') : t('Failures it survives')}
      </Label>
      <Label x={left} y={track} size={size + (narrow ? 0 : 2)} weight={600}>
        {t('Replicas')}
      </Label>
      <Thing refs={['mark:spare']}>
        {sizes.map((replicas) => (
          <g key={replicas}>
            {range(replicas).map((i) => (
              <Tile
                key={i}
                x={middle(replicas) - width / 2}
                y={floor - (i + 1) * step + (step > 14 ? 3 : 1.5)}
                width={width}
                height={step - (step > 14 ? 3 : 1.5)}
                hue={i < spareOf(replicas) ? 'commit' : 'cloth'}
                look="solid"
                radius={3}
              />
            ))}
            <Label
              x={middle(replicas)}
              y={numbers}
              size={
                (narrow ? 14 : 20) +
                (isPaired(replicas) ? (isMarked ? 10 : 6) / (narrow ? 2 : 1) : 0)
              }
              weight={isPaired(replicas) ? 700 : 500}
              anchor="middle"
              hue={spareOf(replicas) > 0 ? 'commit' : 'cloth'}
              ink="hue"
            >
              {`${spareOf(replicas)}`}
            </Label>
          </g>
        ))}
      </Thing>
      <g className="majority-stops">
        {held !== undefined && (
          <line x1={middle(1)} x2={middle(sizes.length)} y1={track} y2={track} />
        )}
        {stops.map((each) => (
          <g
            key={each}
            data-now={each === now || undefined}
            data-free={held?.values.includes(each) === true || undefined}
            onClick={() => held?.values.includes(each) === true && held.move(each)}
          >
            <circle cx={middle(each)} cy={track} r={narrow ? 11 : 14} />
            <Label x={middle(each)} y={track} size={size} anchor="middle">
              {`${each}`}
            </Label>
          </g>
        ))}
      </g>
    </>
  );
}

/** The pill follows the hand until the cluster has answered. From then on it shows how many voters there really are. */
function pillOf({ wishes, count }: MajorityFacts, { value }: Held): HandleValue {
  const now = count?.voters.length ?? 0;
  return value === null || wishes.includes(Number(value)) ? now : value;
}

/** On a phone the pill has room only for the number. */
const pillLabel = (held: Held, narrow: boolean): Held['label'] =>
  narrow ? (value) => `${value}` : held.label;

export function ReplicasHandle(props: StacksProps & { held: Held }) {
  const { facts, box, narrow, held } = props;
  const { middle, track } = stacksLayout(props);
  const askedAt = useRef<MajorityFacts | null>(null);
  // A pill that has sprung back is still under the hand, and must not ask for the same number again and again.
  const move = (value: HandleValue): void => {
    if (value === held.value && (facts.isChangeBlocked || askedAt.current === facts)) return;
    askedAt.current = facts;
    held.move(value);
  };
  return (
    <Handle
      held={{ ...held, value: pillOf(facts, held), label: pillLabel(held, narrow), move }}
      spot={(value) => ({ x: middle(Number(value)), y: track })}
      narrow={narrow}
      within={box.width}
      name={t('Number of replicas')}
    />
  );
}
