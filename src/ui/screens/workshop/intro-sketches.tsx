// The illustrations on a workshop plan's intro slides, in the style of the course map's sketches. Screen readers skip
// them, because the slides' text says the same thing.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Label } from '../course/sketches.tsx';

const STORES = ['S1', 'S2', 'S3'];
const ACCOUNTS = ['ann', 'bob'];

const Frame = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <svg className="sketch" viewBox="0 0 300 230" aria-hidden="true">
    {children}
  </svg>
);

const Machine = ({ x, name }: { readonly x: number; readonly name: string }): ReactNode => (
  <>
    <rect x={x} y={12} width={88} height={32} rx={16} data-look="box" />
    <Label x={x + 44} y={28}>
      {name}
    </Label>
  </>
);

/** Draws the three stores, with `contents` in each. */
const Stores = ({ contents }: { readonly contents: (store: number) => ReactNode }): ReactNode =>
  STORES.map((name, i) => (
    <g key={name} transform={`translate(${2 + i * 102} 96)`}>
      <rect width={92} height={130} rx={6} data-look="box" />
      <Label x={46} y={15}>
        {t('Store {id}', { id: name })}
      </Label>
      {contents(i)}
    </g>
  ));

export const StoresSketch = (): ReactNode => (
  <Frame>
    <Machine x={4} name={t('Client {name}', { name: 'c1' })} />
    <path d="M48 49v42m-3.5-6 3.5 6 3.5-6" />
    <text x={57} y={69} data-look="beside">
      {t('reads and writes')}
    </text>
    <Stores
      contents={() =>
        ACCOUNTS.map((account, row) => <Replica key={account} account={account} row={row} />)
      }
    />
  </Frame>
);

/** Draws two Regions with their leaders on different stores. They have no ids, because each lesson has its own. */
export const RegionsSketch = (): ReactNode => (
  <Frame>
    <Machine x={55} name={t('Client {name}', { name: 'c1' })} />
    {/* Untranslated: “PD” is the same in every language. */}
    <Machine x={208} name="PD" />
    <path d="M203 28h-55m6-3.5-6 3.5 6 3.5" data-look="moves" />
    <Label x={176} y={5} look="moves">
      {t('timestamp')}
    </Label>
    <path d="M86 49 54 91m.9-6.9L54 91l6.4-2.7M112 49l32 42m-.9-6.9.9 6.9-6.4-2.7" />
    <Stores
      contents={(store) =>
        ACCOUNTS.map((account, row) => (
          <Replica key={account} account={account} row={row} isLeader={row === store} />
        ))
      }
    />
  </Frame>
);

interface ReplicaProps {
  readonly account: string;
  readonly row: number;
  /** Without it, the replica shows only its data, for a slide that has yet to introduce Regions. */
  readonly isLeader?: boolean;
}

function Replica({ account, row, isLeader }: ReplicaProps): ReactNode {
  return (
    <g transform={`translate(2.5 ${30 + row * 49})`} data-look={isLeader ? 'on-leader' : undefined}>
      <rect width={87} height={44} rx={3} data-look={isLeader ? 'leader' : 'cloth'} />
      {isLeader !== undefined && (
        <Label x={43.5} y={9}>
          {t('{key}’s Region', { key: account })}
        </Label>
      )}
      <Label x={43.5} y={22} look="key">
        {`${account} = 100`}
      </Label>
      {isLeader !== undefined && (
        <Label x={43.5} y={35} look="role">
          {isLeader ? t('leader') : t('copy (context: of a Region)')}
        </Label>
      )}
    </g>
  );
}
