// Draws a grid with a square for each possible crash during a commit: a row per node, and a column per moment.

import { useState, type CSSProperties, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { commitMoment } from '../../../projections/topics/transactions/commit-step-words.ts';
import {
  LEFT_WORDS,
  noCrashWords,
  pointWords,
  victimWords,
} from '../../../schedules/pictures/grid-words.ts';
import type { ScheduleCrash, CrashResult } from '../../../schedules/runs/crashes.ts';
import { openByArrow } from './square-keys.ts';
import type { ScheduleRun } from './use-schedule-run.ts';

/** The style of a square, by how much of the transaction is left after the crash. */
const LEFT_TONES: Readonly<Record<CrashResult['left'], string>> = {
  all: 'right',
  nothing: 'failed',
  half: 'wrong',
};

interface Props {
  readonly crashes: ScheduleRun['crashes'];
  /** Only the crashes that pass this test show their result. By default, all do. */
  readonly isRevealed?: ((crash: ScheduleCrash) => boolean) | undefined;
}

export function CrashRows({ crashes, isRevealed }: Props): ReactNode {
  const { picked, pick, error } = crashes;
  // Keep the last grid, without its results, until the next one's columns are known, so that the table above does not jump.
  const [grid, setGrid] = useState(crashes.grid);
  if (crashes.grid !== grid && (crashes.grid !== null || error !== null)) setGrid(crashes.grid);
  const isOutdated = grid !== crashes.grid;
  if (grid === null || (isOutdated && grid.points.length === 0))
    return error === null && <p className="squares-note">{t('Starting the runs')}</p>;
  const { txn, points, victims, squares } = grid;
  if (points.length === 0) return <p className="squares-note">{noCrashWords(txn)}</p>;
  return (
    <div className="crash-rows" aria-busy={isOutdated}>
      <table
        style={{ '--points': points.length } as CSSProperties}
        role="grid"
        aria-label={t('Every crash')}
        onKeyDown={openByArrow}
      >
        <thead>
          <tr role="row">
            <th>
              <span className="unseen">{t('Who dies')}</span>
            </th>
            {points.map((point, column) => (
              <th
                key={column}
                title={point.type === 'commit' ? commitMoment(point.step) : undefined}
              >
                {pointWords(point)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {victims.map((victim, row) => (
            <tr key={row} role="row">
              <th scope="row">{t('{victim} dies', { victim: victimWords(victim) })}</th>
              {points.map((point, column) => {
                const crash = { txn, point, victim };
                const isHidden = isRevealed?.(crash) === false;
                const result = isHidden || isOutdated ? undefined : squares[row]?.[column];
                const isPicked = picked?.point === point && picked.victim === victim;
                return (
                  <td key={column}>
                    <button
                      type="button"
                      className="square crash-square"
                      data-outcome={result && LEFT_TONES[result.left]}
                      aria-current={isPicked}
                      tabIndex={isPicked || (!picked && row + column === 0) ? 0 : -1}
                      onClick={() => isOutdated || pick(crash)}
                    >
                      {result ? (
                        <b>{LEFT_WORDS[result.left]()}</b>
                      ) : isHidden ? (
                        t('Kill it here')
                      ) : (
                        <span className="unseen">{t('not run yet')}</span>
                      )}{' '}
                      {result?.answer === 'unknown' && (
                        <span>{t('no answer (context: to the client’s commit)')}</span>
                      )}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
