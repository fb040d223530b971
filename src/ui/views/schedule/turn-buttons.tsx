// The buttons that choose which transaction runs its next step. Each has its transaction's remaining steps below it.

import type { CSSProperties, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { nameOfTxn } from '../../../schedules/notation/schedule.ts';
import type { RemainingProgram } from '../../../schedules/pictures/turn-picture.ts';
import { Button } from '../../components/button.tsx';
import type { TableParts } from '../steps/table-parts.ts';

export interface TurnChoice {
  readonly programs: readonly RemainingProgram[];
  /** `who` is the program's index in `programs`. */
  readonly takeTurn: (who: number) => void;
}

/** The height of a button and the two lines under it. */
export const TURN_FOOTER_HEIGHT = 88;

export function turnFooters(
  turns: TurnChoice | undefined,
  txnAt: (client: string) => number,
): TableParts['footer'] {
  if (turns === undefined) return null;
  const { programs } = turns;
  return {
    column: (client, style) => (
      <TurnButton
        key={client}
        turns={turns}
        who={programs.findIndex(({ txn }) => txn === txnAt(client))}
        style={style}
      />
    ),
    adders: null,
    list: (
      <div className="turn-list">
        {programs.map(({ txn }, who) => (
          <TurnButton key={txn} turns={turns} who={who} />
        ))}
      </div>
    ),
  };
}

function labelOf({ txn, steps: [step = ''], state }: RemainingProgram): string {
  const name = nameOfTxn(txn);
  switch (state) {
    case 'ready':
      return t('{name}: {step}', { name, step });
    case 'waiting':
      return t('{name} is waiting', { name });
    case 'failed':
      return t('{name} has failed', { name });
    case 'done':
      return t('{name} is done', { name });
  }
}

interface Props {
  readonly turns: TurnChoice;
  readonly who: number;
  readonly style?: CSSProperties;
}

function TurnButton({ turns: { programs, takeTurn }, who, style }: Props): ReactNode {
  const program = programs[who];
  if (program === undefined) return null;
  const isReady = program.state === 'ready';
  const later = program.steps.slice(Number(isReady));
  return (
    <div className="turn-foot" style={style}>
      {/* Never use `disabled` here, because the button would lose focus. */}
      <Button
        look={isReady ? 'primary' : ''}
        aria-disabled={!isReady}
        data-turn={who}
        onClick={() => isReady && takeTurn(who)}
      >
        {labelOf(program)}
      </Button>
      <p>{later.length > 0 && t('Then: {steps}', { steps: series(later) })}</p>
    </div>
  );
}
