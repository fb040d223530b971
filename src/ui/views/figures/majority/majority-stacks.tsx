// Draws the Majority figure's stacks (how many failures each replica count tolerates) and the slider that sets the count.

import { range } from 'd3';
import { useRef, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { MajorityFacts } from '../../../../projections/pictures/figures/majority/majority-facts.ts';
import {
  spareOf,
  stackSizes,
} from '../../../../projections/pictures/figures/majority/majority-words.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import { minFontSize, type DrawingProps, type HandleRef } from '../kit/drawing.ts';
import { handleSize } from '../../../drawing/handle.tsx';
import { HtmlMarkable, FigureSvg } from '../kit/primitives.tsx';

type Props = DrawingProps<MajorityFacts>;

export const stacksHeight = ({ space, narrow }: Props): number =>
  Math.max(narrow ? 150 : 210, Math.min(330, Math.round(0.44 * space.height)));

export function Stacks(props: Props): ReactNode {
  const { facts, space, narrow, isMarked, handles } = props;
  const control = handles.find(({ place }) => place === 'replicas');
  const sizes = stackSizes({
    ...facts,
    stores: Math.max(facts.stores, control?.values.length ?? 0),
  });
  const namesWidth = narrow ? 76 : 190;
  const column = Math.min(180, (space.width - namesWidth) / sizes.length);
  const voterCount = facts.count?.voters.length ?? 0;
  // An even number of replicas tolerates no more failures than the odd number below it.
  const even = voterCount + (voterCount % 2);
  const style = {
    height: stacksHeight(props),
    gridTemplateColumns: `${namesWidth}px`,
    gridAutoColumns: column,
    fontSize: minFontSize(narrow) + (narrow ? 0 : 1),
  };
  return (
    <div className="majority-stacks" style={style}>
      <div aria-hidden="true">
        <div className="majority-legend">
          <strong>{t('How many may fail?')}</strong>
          <span data-tone="cloth">{narrow ? t('majority') : t('needed for a majority')}</span>
          <span data-tone="commit">{t('to spare')}</span>
        </div>
        <b style={{ gridRow: 3 }}>{narrow ? t('May fail') : t('Failures it survives')}</b>
        <b style={{ gridRow: 4 }}>{t('Replicas')}</b>
        {sizes.includes(even) && (
          <b className="majority-pair" style={{ gridColumn: `${even} / span 2` }}>
            {column < 90
              ? t('No gain')
              : t('{even} is only as good as {odd}', { even, odd: even - 1 })}
          </b>
        )}
        {sizes.map((replicas) => (
          <HtmlMarkable
            key={replicas}
            refs={['mark:spare']}
            className="majority-stack"
            style={{ gridColumn: replicas + 1 }}
            data-paired={replicas + (replicas % 2) === even || undefined}
            data-marked={isMarked('mark:spare') || undefined}
          >
            <div>
              {range(replicas).map((i) => (
                <i
                  key={i}
                  style={{ height: `${100 / sizes.length}%` }}
                  data-tone={i < spareOf(replicas) ? 'commit' : 'cloth'}
                />
              ))}
            </div>
            <b data-tone={spareOf(replicas) > 0 ? 'commit' : 'cloth'}>{spareOf(replicas)}</b>
          </HtmlMarkable>
        ))}
        {control && (
          <hr style={{ margin: `0 ${column / 2}px`, width: column * (sizes.length - 1) }} />
        )}
        {sizes.map((each) => (
          <span
            key={each}
            className="majority-stop"
            style={{ gridColumn: each + 1 }}
            aria-hidden="true"
            data-now={each === voterCount || undefined}
            data-free={control?.values.includes(each) || undefined}
            onClick={() => control?.values.includes(each) && control.move(each)}
          >
            {(control === undefined || each !== Number(thumbValue(facts, control))) && each}
          </span>
        ))}
      </div>
      {control && (
        <Slider {...props} control={control} column={column} width={column * sizes.length} />
      )}
    </div>
  );
}

/** The dragged value until the cluster responds, and then the actual number of voters. */
function thumbValue({ targets, count }: MajorityFacts, { value }: HandleRef): HandleValue {
  const voterCount = count?.voters.length ?? 0;
  return value === null || targets.includes(Number(value)) ? voterCount : value;
}

const TRACK = 44;

function Slider(props: Props & { control: HandleRef; column: number; width: number }): ReactNode {
  const { facts, narrow, control, column, width } = props;
  const value = thumbValue(facts, control);
  const requestedFor = useRef<MajorityFacts | null>(null);
  // Avoid requesting the same number repeatedly, which would happen if the thumb snaps back during a drag.
  const move = (to: HandleValue): void => {
    if (to === control.value && (facts.isChangeBlocked || requestedFor.current === facts)) return;
    requestedFor.current = facts;
    control.move(to);
  };
  // Show only the number if the full label would cover the next stop.
  const fits = handleSize(control.label(value), narrow).width <= 2 * column - 36;
  const handle = {
    control: { ...control, value, label: fits ? control.label : String, move },
    spot: (each: HandleValue) => ({ x: (Number(each) - 0.5) * column, y: TRACK / 2 }),
    name: t('Number of replicas'),
  };
  return <FigureSvg width={width} height={TRACK} narrow={narrow} handles={[handle]} />;
}
