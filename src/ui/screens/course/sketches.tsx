// The small illustrations on the course's chapter cards. They are decorative, so screen readers skip them.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Chapter } from '../../../lessons/road.ts';
import type { Point } from '../../drawing/geometry.ts';

interface LabelProps extends Point {
  /** Labels with the `extra` style are hidden in a small picture. */
  readonly look?: string;
  readonly children: ReactNode;
}

export const Label = ({ x, y, look, children }: LabelProps) => (
  <text x={x} y={y} data-look={look}>
    {children}
  </text>
);

const Store = ({ x, y, name, look = 'box' }: Point & { name: string; look?: string }) => (
  <>
    <rect x={x} y={y} width={44} height={27} rx={5} data-look={look} />
    <Label x={x + 22} y={y + 13.5} look={`on-${look}`}>
      {name}
    </Label>
  </>
);

const Leaders = () => (
  <>
    <pattern
      id="sketch-down"
      width={6}
      height={6}
      patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"
    >
      <rect width={6} height={6} fill="var(--raised)" />
      <rect width={1.4} height={6} fill="var(--line2)" />
    </pattern>
    <path d="M105 42l33 27M65 85.5h56" data-look="faint dashed" />
    <path d="M78 44 48 66m3.5-8.5L48 66l9-.8" data-look="vote" />
    <Label x={39} y={43} look="vote extra">
      {t('vote')}
    </Label>
    <Store x={71} y={11} name="S1" />
    <Store x={15} y={72} name="S3" look="leader" />
    <Store x={127} y={72} name="S2" look="down" />
  </>
);

const Log = () =>
  ['S1', 'S2', 'S3'].map((name, row) => (
    <g key={name} transform={`translate(0 ${16 + row * 28.5})`}>
      <Label x={15} y={11}>
        {name}
      </Label>
      {[35, 66, 97].map((x) => (
        <rect key={x} x={x} width={28} height={21} rx={2} data-look="cloth" />
      ))}
      <path d="M35 20.5h28m3 0h28m3 0h28" data-look="synced" />
      <rect x={128} width={28} height={21} rx={2} data-look={row < 2 ? 'written' : 'coming'} />
      {row < 2 && <path d="m166 11.5 3.5 3.5 6.5-7.5" data-look="good" />}
    </g>
  ));

const Majorities = () => (
  <>
    <path d="M47 39v18" data-look="faint" />
    <path d="m99 7-6 14 9 13-9 14 9 13-9 14 6 25" data-look="bad" />
    <Store x={25} y={9} name="S1" look="leader" />
    <Store x={25} y={60} name="S2" />
    <Store x={125} y={36} name="S3" />
    <Label x={47} y={99} look="good extra">
      {t('{count} of {all}', { count: 2, all: 3 })}
    </Label>
    <Label x={147} y={75} look="bad extra">
      {t('{count} of {all}', { count: 1, all: 3 })}
    </Label>
  </>
);

const RANGES = [
  ['ann', 'bob'],
  ['eve', 'gus'],
  ['joe', 'kim'],
];

const Regions = () => (
  <>
    {RANGES.map((keys, i) => (
      <g key={i} transform={`translate(${4 + i * 60.5} 17)`}>
        <rect width={55} height={62} rx={5} data-look="box light" />
        {keys.map((key, row) => (
          <g key={key} transform={`translate(5 ${5 + row * 27})`}>
            <rect width={45} height={25} rx={2} data-look="cloth" />
            <Label x={22.5} y={12.5} look="key">
              {key}
            </Label>
          </g>
        ))}
      </g>
    ))}
    <path d="M18 95h149m-6-3.5 6 3.5-6 3.5" data-look="quiet" />
    <Label x={9} y={94} look="quiet">
      a
    </Label>
    <Label x={176} y={94} look="quiet">
      z
    </Label>
  </>
);

const Growth = () => (
  <>
    <rect x={53} y={9} width={38} height={23} rx={5} data-look="box light" />
    {/* Untranslated: “PD” is the same in every language. */}
    <Label x={72} y={20.5}>
      PD
    </Label>
    <path d="M96 21h20" data-look="quiet dashed" />
    <path d="M117 40c6-21 37-22 45-1m-7-4.5 7 4.5 2-8" data-look="moves" />
    {['S1', 'S2', 'S3', 'S4'].map((name, i) => (
      <g key={name} transform={`translate(${4 + i * 46.5} 45)`}>
        <rect width={39} height={55} rx={5} data-look="box" />
        <Label x={19.5} y={11.5}>
          {name}
        </Label>
        <rect x={6} y={21} width={27} height={7.5} rx={2} data-look={FIRST_REPLICAS[i]} />
        {name !== 'S4' &&
          [31.5, 42].map((y) => (
            <rect key={y} x={6} y={y} width={27} height={7.5} rx={2} data-look="cloth" />
          ))}
      </g>
    ))}
  </>
);

const FIRST_REPLICAS = ['cloth', 'cloth', 'moving', 'coming'];

const Account = ({ x, name, money }: { x: number; name: string; money: number }) => (
  <g transform={`translate(${x} 28)`}>
    <rect width={64} height={55} rx={5} data-look="box" />
    <Label x={30} y={15} look="key">
      {name}
    </Label>
    <Label x={31} y={36} look="money">
      {money}
    </Label>
    <circle cx={59} r={10} data-look="lock" />
    <path d="M55.5-1h7v5.5h-7zm1.3 0v-1.5a2.2 2.2 0 0 1 4.4 0V-1" data-look="lock" />
  </g>
);

const Transactions = () => (
  <>
    <Account x={4} name="ann" money={70} />
    <Account x={118} name="bob" money={130} />
    <path d="M75 60h36m-6-3.5 6 3.5-6 3.5" />
    <Label x={93} y={46}>
      30
    </Label>
    <Label x={93} y={97} look="quiet extra">
      {t('both or neither')}
    </Label>
  </>
);

// Untranslated: this is a key.
const ACCOUNT = 'ann';

/** Two transactions read one key at the same moment, and each gets the version from its own snapshot. */
const Isolation = () => (
  <>
    <Label x={95} y={10} look="key">
      {ACCOUNT}
    </Label>
    <rect x={65} y={24} width={60} height={37} rx={4} data-look="cloth" />
    <rect x={65} y={65} width={60} height={37} rx={4} data-look="written" />
    <Label x={95} y={42.5} look="money">
      100
    </Label>
    <Label x={95} y={83.5} look="money">
      70
    </Label>
    <path d="M65 42.5c-36 0-42 2-42 24m-4.5-7 4.5 7 4.5-7" data-look="moves" />
    <path d="M125 83.5h17m-7-4.5 7 4.5-7 4.5" data-look="moves" />
    <Store x={1} y={70} name="A" />
    <Store x={145} y={70} name="B" />
  </>
);

const SKETCHES: Readonly<Record<Chapter['id'], () => ReactNode>> = {
  leaders: Leaders,
  log: Log,
  majorities: Majorities,
  regions: Regions,
  growth: Growth,
  transactions: Transactions,
  isolation: Isolation,
};

export function Sketch({ chapter }: { readonly chapter: Chapter['id'] }) {
  const Picture = SKETCHES[chapter];
  return (
    <svg className="sketch" viewBox="0 0 190 112" aria-hidden="true">
      <Picture />
    </svg>
  );
}
