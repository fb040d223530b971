// The dialog that asks for a condition, and runs time until it holds.

import { useId, useState, type FormEvent } from 'react';
import { parseExpression } from '../../../base/expression-parser.ts';
import { JournalTail } from '../../../lab/conditions/journal-tail.ts';
import { vocabularyOf } from '../../../lab/conditions/vocabulary.ts';
import { t } from '../../../language/translate.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { mistakeWords } from '../../../projections/topics/wording/expression-mistake-words.ts';
import { runUntil, useRunUntil } from '../../actions/run-to-event.ts';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useLive } from '../../state/cluster/live.ts';

// Untranslated: these are expressions.
const EXAMPLES: readonly string[] = [
  "leader('r1') != null",
  "region('r1').term >= 8",
  "seen('raft/append-rejected')",
  'now >= 20000',
];

/** The names that a condition may use. An empty cluster is enough, because the dialog only validates the expression. */
const vocabulary = vocabularyOf({ world: newWorld(), journal: new JournalTail(), now: () => 0 });

function problemOf(text: string): string | null {
  if (text.trim() === '') return null;
  const parsed = parseExpression(text, vocabulary);
  if (parsed.ok) return null;
  const { mistake, from } = parsed.problem;
  return t('{mistake} (character {place})', { mistake: mistakeWords(mistake), place: from + 1 });
}

const close = (): void => useRunUntil.setState({ isAsking: false });

export function RunUntil() {
  const live = useLive();
  const text = useRunUntil(({ condition }) => condition);
  const setText = (condition: string): void => useRunUntil.setState({ condition });
  const [examples] = useState(() => EXAMPLES.filter((example) => problemOf(example) === null));
  const problem = problemOf(text);
  const isReady = problem === null && text.trim() !== '';
  const aboutId = useId();
  const run = (event: FormEvent): void => {
    event.preventDefault();
    if (!isReady) return;
    close();
    void runUntil(live, text.trim());
  };
  return (
    <Modal onClose={close} title={t('Run until this is true')} className="dialog-narrow">
      <form onSubmit={run}>
        <div className="until-line">
          <input
            className="input"
            value={text}
            spellCheck={false}
            autoComplete="off"
            aria-label={t('Condition')}
            aria-invalid={problem !== null}
            aria-describedby={aboutId}
            onChange={(event) => setText(event.target.value)}
          />
          <Button type="submit" look="primary" disabled={!isReady}>
            {t('Run')}
          </Button>
        </div>
        <p id={aboutId} className={problem === null ? 'until-about' : 'until-about until-wrong'}>
          {problem ?? t('Time stops right after the event that makes it true.')}
        </p>
        <ul className="until-examples" aria-label={t('Examples')}>
          {examples.map((example) => (
            <li key={example}>
              <Button look="text" onClick={() => setText(example)}>
                {example}
              </Button>
            </li>
          ))}
        </ul>
      </form>
    </Modal>
  );
}
