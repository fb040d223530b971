// Accounts on the wall: what each holds, what waits behind its lock, and how far each client is.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { StateMark } from '../../views/bank/account-card.tsx';
import { bankModel, TONES } from '../../state/cluster/bank-model.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { tellerLine } from '../../views/cards/wall-model.ts';

export function BankWall({ keys }: { keys: readonly Bytes[] }) {
  const model = useStageModel((world, now) => bankModel(world, now, keys, true), [keys]);
  return (
    <div className="bank-wall">
      <ul className="bank-wall-clients" aria-label={t('Clients')}>
        {model.tellers.map((teller) => (
          <li key={teller.client} data-dead={teller.dead || undefined}>
            {tellerLine(teller, (rest) => (
              <span style={{ color: `var(--${TONES[teller.tone]})` }}>{rest}</span>
            ))}
          </li>
        ))}
      </ul>
      <ul className="bank-wall-accounts" aria-label={t('Accounts')}>
        {model.accounts.map(({ key, name, value, waiting, state, role, shortFoot, ariaLabel }) => (
          <li key={key} data-state={state} aria-label={ariaLabel}>
            <strong>{name}</strong>
            <span className="bank-wall-value">
              {value}
              {waiting !== null && <i>→ {waiting}</i>}
            </span>
            <small>
              <StateMark state={state} /> {shortFoot}
            </small>
            <small>{role}</small>
          </li>
        ))}
      </ul>
    </div>
  );
}
