// Now beside Versions, below its headline: what the read adds up to, and what is worth a look.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { counted } from '../../../projections/state/format.ts';
import { totalAt, type Total } from '../../../projections/topics/bank/accounts.ts';
import { timestampAt } from '../../../projections/state/mvcc.ts';
import { keysWord, tsWord } from '../../../projections/topics/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import { Icon } from '../../components/icon.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { versionsShape } from './versions-model.ts';
import { readingOf } from './versions-layout.ts';
import { setVersions, useVersions } from '../../state/selection/versions-store.ts';
import { worthALook, type Finding } from './worth-a-look.ts';

function panelModel(world: World, chosen: number | null) {
  const shape = versionsShape(world);
  const { read } = readingOf(shape, chosen);
  const total = totalAt(world, timestampAt(world.transactions, read) ?? 0);
  return {
    isEmpty: shape.keys.length === 0,
    read,
    total: total === null ? null : totalWords(world, total),
    findings: worthALook(world),
  };
}

/** The picture may have other keys with balances, so the sum says which ones it counts. */
const NAMED_MAX = 4;

function totalWords(world: World, total: Total): { sum: string; why: string } {
  const { accounts, sum, same, isPartial } = total;
  return {
    sum:
      accounts.length <= NAMED_MAX
        ? t('{keys} add up to {sum}.', { keys: keysWord(accounts), sum })
        : t('The {accounts} accounts that transfers connect add up to {sum}.', {
            accounts: counted(accounts.length),
            sum,
          }),
    why: isPartial
      ? t('This read sees only half a transfer, because a rule was switched off.')
      : same === null
        ? t(
            'A transfer commits both of its keys at one timestamp, so no read sees only half a transfer.',
          )
        : t(
            'They do at every timestamp from {ts} on, because a transfer commits both of its keys at once.',
            { ts: tsWord(world, same) },
          ),
  };
}

export function VersionsPanel(): ReactNode {
  const chosen = useVersions(({ read }) => read);
  const { isEmpty, read, total, findings } = useModel(
    (world) => panelModel(world, chosen),
    [chosen],
  );
  if (isEmpty) return null;
  return (
    <section className="chronicle-panel" aria-label={t('Read at {read}', { read })}>
      {total === null ? (
        <p className="job-note">
          {t(
            'A snapshot has the newest version of each key that was committed by {read}. Drag the line to read at another timestamp.',
            { read },
          )}
        </p>
      ) : (
        <p className="chronicle-total">
          <strong>{total.sum}</strong> {total.why}
        </p>
      )}
      {findings.length > 0 && (
        <div>
          <h3 className="job-label">{t('Worth a look')}</h3>
          <ul>
            {findings.map((finding) => (
              <Entry key={finding.id} finding={finding} />
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}

const SIGNS = {
  conflict: ['close', 'fault'],
  skew: ['branch', 'ink'],
  lock: ['lock', 'lock'],
  collected: ['trash', 'muted'],
} as const;

function Entry({ finding }: { finding: Finding }) {
  const { kind, title, text, at, key } = finding;
  const [icon, tone] = SIGNS[kind];
  return (
    <li>
      <button
        type="button"
        className="chronicle-finding"
        onClick={() => setVersions({ sought: { at, key } })}
      >
        <span data-tone={tone}>
          <Icon name={icon} />
        </span>
        <span>
          <strong>{title}</strong>
          {text}
        </span>
      </button>
    </li>
  );
}
