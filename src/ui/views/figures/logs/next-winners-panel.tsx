// The “Who could win next?” panel of the Logs figure. Beside each log, it shows the votes that the replica would get and
// whether it would keep the entry in question.

import { range } from 'd3';
import { fitted } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import { rivalsIn } from '../../../../projections/pictures/figures/logs/logs-facts.ts';
import { entryName } from '../../../../projections/pictures/figures/logs/logs-labels.ts';
import type { VoteForecast } from '../../../../projections/pictures/figures/logs/next-winners.ts';
import { nodeName } from '../../../../projections/state/format.ts';
import { grown, type Box } from '../../../drawing/geometry.ts';
import { minFontSize } from '../kit/drawing.ts';
import { Ballot, CenteredLabel, Label, Markable, Tile } from '../kit/primitives.tsx';
import type { LogsContext } from './logs-context.ts';

/** Computes the ballots' positions, which are the same in every row. A wider gap marks the majority threshold. */
function ballotsOf({ facts: { voters, needed }, layout: { side, narrow } }: LogsContext) {
  const [pad, gap, divide] = narrow ? [4, 2, 4] : [10, 4, 6];
  const pitch = Math.min(narrow ? 22 : 48, (side.width - 2 * pad - divide + gap) / voters);
  const xOf = (i: number): number => side.x + pad + i * pitch + (i < needed ? 0 : divide);
  return { pad, xOf, width: pitch - gap, line: xOf(needed) - (gap + divide) / 2 };
}

function outcomeWords(
  { facts }: LogsContext,
  { store, votes, wins, hasEntry }: VoteForecast,
): string[] {
  const { subject, voters } = facts;
  const name = nodeName(store);
  const count = votes.length;
  if (!wins)
    return [
      t('{name} cannot win', { name }),
      t('No, {count} of {voters}', { count, voters }),
      t('No (context: it can win)'),
    ];
  const short = [t('Yes, {count} of {voters}', { count, voters }), t('Yes (context: it can win)')];
  if (subject === null || (!hasEntry && !rivalsIn(facts).includes(store)))
    return [t('{name} could win', { name }), ...short];
  const write = entryName(subject.entry);
  return [
    hasEntry
      ? t('{name} would keep {write}', { name, write })
      : t('{name} would erase {write}', { name, write }),
    ...short,
  ];
}

function Votes(props: { context: LogsContext; forecast: VoteForecast; box: Box }) {
  const { context, forecast, box } = props;
  const { facts, layout, isMarked } = context;
  const { narrow } = layout;
  const small = minFontSize(narrow);
  const { pad, xOf, width, line } = ballotsOf(context);
  const isRival = rivalsIn(facts).includes(forecast.store);
  const hasWords = box.height >= small + 22;
  const height = Math.min(narrow ? 16 : 36, box.height - (hasWords ? small + 12 : 6));
  const hasNames = !narrow && width >= 26 && height >= 26;
  const y = box.y + (box.height - height - (hasWords ? small + 7 : 0)) / 2;
  const wordings = outcomeWords(context, forecast).slice(Number(narrow));
  const words = fitted(wordings, [small, small + (isRival ? 3 : 0)], box.width - pad - 3);
  return (
    <Markable refs={isRival ? ['mark:rival', 'mark:votes'] : ['mark:votes']}>
      {isRival && (
        <Tile
          {...grown(box, 0, 2)}
          hue="fault"
          look="soft"
          radius={7}
          isMarked={isMarked('mark:rival')}
        />
      )}
      {range(facts.voters).map((i) => {
        const voter = forecast.votes[i];
        const name = hasNames && voter !== undefined ? nodeName(voter) : undefined;
        const state = voter === undefined ? 'missing' : 'given';
        return (
          <Ballot key={i} x={xOf(i)} y={y} width={width} height={height} state={state} size={small}>
            {name}
          </Ballot>
        );
      })}
      <line className="logs-votes-line" x1={line} x2={line} y1={y - 3} y2={y + height + 3} />
      {hasWords && (
        <Label
          x={box.x + pad}
          y={y + height + small / 2 + 7}
          {...words}
          weight={isRival ? 600 : 400}
          hue={isRival ? 'fault' : 'cloth'}
        />
      )}
    </Markable>
  );
}

export function NextWinners({ context }: { readonly context: LogsContext }) {
  const { facts, layout } = context;
  const { side, narrow, heading, tab } = layout;
  const { pad, line } = ballotsOf(context);
  const x = side.x + pad;
  const names = [t('Who could win next?'), t('Could it win?'), t('Can win?')];
  const title = fitted(names, [minFontSize(narrow), narrow ? 13 : 20], side.width - pad);
  const goal = t('{needed, plural, one {# vote} other {# votes}} to win', { needed: facts.needed });
  return (
    <>
      <Label x={x} y={narrow ? heading : (layout.title ?? tab.y + 10)} {...title} weight={600} />
      {layout.title !== null && (
        <Label
          x={x}
          y={layout.title + 24}
          size={14}
          ink="muted"
          text={t('the votes, if every store were up')}
        />
      )}
      {!narrow && (
        <>
          <CenteredLabel x={line} y={heading} size={15} hue="election" text={goal} />
          <line
            className="logs-votes-line"
            x1={line}
            x2={line}
            y1={heading + 14}
            y2={layout.rows[0]?.y}
          />
        </>
      )}
      {facts.rows.map(({ store }, at) => {
        const forecast = facts.forecasts.find((each) => each.store === store);
        const row = layout.rows[at];
        if (forecast === undefined || row === undefined) return null;
        return (
          <Votes key={store} context={context} forecast={forecast} box={{ ...side, ...row }} />
        );
      })}
    </>
  );
}
