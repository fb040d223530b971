// Lists the protocol rules that a challenge offers. The user may break one of them, and `off` is its id.

import type { Challenge } from '../../../scenes/scene-format.ts';
import { t } from '../../../language/translate.ts';
import { ruleIdOf } from '../../../sim/broken-rules.ts';
import { useSession } from '../../state/cluster/live.ts';
import { act } from '../../actions/tools.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';

export function Rules({ challenge, off }: { challenge: Challenge; off: string | null }) {
  const session = useSession();
  const textOf = useSceneText();
  if (challenge.rules.length === 0) return null;
  const choose = async (id: string | null) => {
    if (off !== null) await act(session, { type: 'mutate', rule: off, on: false });
    if (id !== null && id !== off) await act(session, { type: 'mutate', rule: id, on: true });
  };
  return (
    <fieldset className="break-rules">
      <legend>{t('You may break one rule. Which?')}</legend>
      {challenge.rules.map(({ rule, text }) => {
        const id = ruleIdOf(rule);
        const isOff = id !== null && id === off;
        return (
          <label key={rule} data-off={isOff || undefined}>
            <input type="checkbox" checked={isOff} onChange={() => void choose(id)} />
            <span>{isOff ? <s>{textOf(text)}</s> : textOf(text)}</span>
            {isOff && <b>{t('off (context: a rule)')}</b>}
          </label>
        );
      })}
    </fieldset>
  );
}
