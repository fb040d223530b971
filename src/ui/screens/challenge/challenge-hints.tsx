// A challenge's hints, which are shown one at a time.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { ownedNow, useOwnedName } from '../../state/lesson/task-store.ts';
import { hintsOf, noteHints, useProgress } from '../../state/library/progress.ts';

/** Returns how many hints the user has revealed. The count persists across attempts and reloads. */
export function useHintsRead(id: string, { length }: readonly unknown[]): number {
  const name = useOwnedName(id);
  return useProgress((progress) => Math.min(length, hintsOf(progress, name)));
}

export function Hints({ id, hints }: { id: string; hints: readonly string[] }) {
  const revealed = useHintsRead(id, hints);
  const next = () => noteHints(ownedNow(id), revealed + 1);
  if (hints.length === 0) return null;
  if (revealed === 0)
    return (
      <Button look="link" onClick={next}>
        {t('Show a hint')}
      </Button>
    );
  return (
    <div className="lesson-rule hint" role="status">
      {hints.slice(0, revealed).map((hint, i) => (
        <p key={hint}>
          <strong>{t('Hint {number} of {total}.', { number: i + 1, total: hints.length })}</strong>{' '}
          {hint}
        </p>
      ))}
      {revealed < hints.length && (
        <Button look="link" onClick={next}>
          {t('Next hint')}
        </Button>
      )}
    </div>
  );
}
