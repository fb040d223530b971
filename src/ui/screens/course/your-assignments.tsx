// Lists the assignments that the user has joined, above the course map.

import { useState } from 'react';
import { inLanguage } from '../../../language/authored.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { assignments } from '../../state/library/joined-assignments.ts';

export function YourAssignments() {
  const [problem, setProblem] = useState('');
  const stored = assignments.use(({ entries }) => entries);
  if (stored.length === 0) return null;
  const open = async (body: string): Promise<void> => {
    const result = (await import('../homework/homework-store.ts')).loadHomework(body);
    if (result.ok) navigate({ screen: 'assignment', body });
    else setProblem(result.reason);
  };
  return (
    <section className="road-assignments" aria-label={t('Your assignments')}>
      <h2>{t('Your assignments')}</h2>
      {stored.map(({ key, value: { title, body } }) => (
        <Button key={key} icon="inbox" onClick={() => void open(body)}>
          <span className="ellipsis">{inLanguage(title)}</span>
        </Button>
      ))}
      {problem !== '' && (
        <p role="status">
          <Ticked>{problem}</Ticked>
        </p>
      )}
    </section>
  );
}
