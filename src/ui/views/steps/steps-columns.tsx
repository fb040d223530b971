// The table of steps on a wide screen: a column for each client, with the keys' versions and locks between them.

import type { CSSProperties, ReactNode } from 'react';
import { textOf } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { KeyStack } from '../../../projections/pictures/steps/key-stacks.ts';
import { stackText } from '../../../projections/pictures/steps/steps-text.ts';
import { shown } from '../../../projections/state/format.ts';
import { Icon } from '../../components/icon.tsx';
import { useSize } from '../../components/use-size.ts';
import {
  INDENT,
  stepLinesOf,
  START_HEIGHT,
  stepsLayout,
  type RowSize,
  type StepLine,
  type ColumnSpan,
  type StepsLayout,
} from './steps-layout.ts';
import type { TableParts } from './table-parts.ts';

/** All header cells share one grid area, so the tallest sets its height. The same goes for the footer cells. */
const cell = ({ left, width }: ColumnSpan): CSSProperties => ({ marginLeft: left, width });

interface Props extends TableParts {
  readonly width: number;
  readonly rowSize?: RowSize;
}

export function StepsColumns({ width, rowSize, ...parts }: Props): ReactNode {
  const { table, clientHead, keyHead, older, keyPrompt, footer } = parts;
  const { clients, stacks, rows } = table;
  const layout = stepsLayout(table, width, rowSize);
  const { middle, top } = layout;
  // The values stick below the headings, which grow when a label wraps.
  const [heads, headsSize] = useSize<HTMLElement>();
  const sheet = { minWidth: layout.width, '--heads-height': `${headsSize?.height ?? 0}px` };
  const between = { left: middle.left - 20, width: middle.width + 40 };
  // A fault's row is centered on the keys, and extends into the clients' columns if its text needs the room.
  const center = middle.left + middle.width / 2;
  const across = {
    left: center,
    minWidth: between.width,
    maxWidth: 2 * (center - layout.client(clients[0] ?? '').left),
  };
  return (
    <div className="steps-sheet" style={sheet}>
      <header ref={heads} className="steps-heads">
        {clients.map((client, index) => [
          clientHead(client, cell(layout.client(client))),
          index === 0 && stacks.map((stack) => keyHead(stack, cell(layout.key(stack.key)))),
        ])}
      </header>
      {older}
      <div className="steps-body" style={{ minHeight: layout.height }}>
        {stacks.map((stack) => (
          <Stack key={stack.key} stack={stack} layout={layout} keyPrompt={keyPrompt} />
        ))}
        <ol aria-label={t('Steps')}>
          {rows.map((row, index) => {
            const span = row.client === null ? null : layout.client(row.client);
            const indent = row.isPart ? INDENT : 0;
            const box = {
              ...(span === null
                ? across
                : { left: span.left + indent, width: span.width - indent }),
              ...(row.type === 'start'
                ? { top: top(index + 1) - START_HEIGHT }
                : { top: top(index), height: top(index + 1) - top(index) - layout.rowSize.gap }),
            };
            return parts.row({ row, style: box }, index);
          })}
        </ol>
        <svg className="steps-lines" aria-hidden="true">
          {stepLinesOf(table, layout).map((line) => (
            <Arrow key={line.id} line={line} />
          ))}
        </svg>
      </div>
      {footer && (
        <footer className="steps-feet">
          {clients.map((client) => footer.column(client, cell(layout.client(client))))}
          <div className="steps-adders" style={cell(between)}>
            {footer.adders}
          </div>
        </footer>
      )}
    </div>
  );
}

const TONES: Readonly<Record<StepLine['type'], string>> = {
  read: 'replication',
  ask: 'replication',
  bracket: 'replication',
  met: 'lock',
  lock: 'lock',
  wait: 'lock',
  commit: 'commit',
  unlock: 'muted',
  refused: 'fault',
  circle: 'fault',
};

function Arrow({ line: { type, path, dot, tip } }: { readonly line: StepLine }): ReactNode {
  const back = tip && tip.x - tip.direction * 8;
  return (
    <g data-tone={TONES[type]} data-type={type}>
      <path d={path} />
      {dot && <circle cx={dot.x} cy={dot.y} r={3.5} />}
      {tip && <polygon points={[tip.x, tip.y, back, tip.y - 4.5, back, tip.y + 4.5].join()} />}
    </g>
  );
}

interface StackProps {
  readonly stack: KeyStack;
  readonly layout: StepsLayout;
  readonly keyPrompt: TableParts['keyPrompt'];
}

/** Draws a key's versions and locks. During a key prompt, a click picks this key (the prompt has buttons too). */
function Stack({ stack, layout, keyPrompt }: StackProps): ReactNode {
  const { key, versions, locks } = stack;
  const extent = (from: number, to: number | null, gap: number): object =>
    to === null
      ? { top: layout.top(from), bottom: gap }
      : { top: layout.top(from), height: layout.top(to) - layout.top(from) - gap };
  return (
    <div
      className="key-stack"
      style={layout.key(key)}
      role="img"
      aria-label={stackText(stack)}
      data-names={`key:${textOf(key)}`}
      data-target={(keyPrompt && (keyPrompt.key ?? key) === key) || undefined}
      onClick={() => keyPrompt?.choose(key)}
    >
      {versions.map(({ commitTs, value, stamp, from, isNew }, i) => (
        <div
          key={commitTs}
          className="key-version"
          style={extent(from, versions[i + 1]?.from ?? null, 2)}
          data-new={isNew || undefined}
          data-missing={value === null || undefined}
        >
          <p>
            <b className="ellipsis">
              {value === null ? (commitTs === 0 ? t('no value') : t('deleted')) : shown(value)}
            </b>
            <code>{stamp}</code>
          </p>
        </div>
      ))}
      {locks.map(({ startTs, from, to, label, holder, timeLeft }) => (
        <div
          key={`${startTs}/${from}`}
          className="key-lock"
          // A lock that ends without a new version extends into the row that removed it.
          style={extent(
            from,
            to,
            to === null || versions.some((version) => version.from === to) ? 5 : -22,
          )}
          title={t('locked by {holder}', { holder })}
          data-names={`lock:${textOf(key)}`}
        >
          <Icon name="lock" size={20} />
          <p className="ellipsis">{label}</p>
          {timeLeft !== null && <small>{timeLeft}</small>}
        </div>
      ))}
    </div>
  );
}
