// The assignments that were opened in this browser, in the list of lessons.

import { useState } from 'react';
import { navigate } from '../../navigation/navigate.ts';
import { joined } from './joined.ts';

export function YourAssignments() {
  const [problem, setProblem] = useState('');
  const stored = joined.use(({ entries }) => entries);
  if (stored.length === 0) return null;
  const open = async (body: string) => {
    const done = (await import('./homework-store.ts')).loadHomework(body);
    if (done.ok) navigate({ screen: 'assignment', body });
    else setProblem(done.reason);
  };
  return (
    <section className="course-more" aria-label="Your assignments">
      <h2>Your assignments</h2>
      {stored.map(({ key, value: { title, body } }) => (
        <button key={key} type="button" className="lesson-link" onClick={() => void open(body)}>
          {title}
        </button>
      ))}
      {problem !== '' && <p role="status">{problem}</p>}
    </section>
  );
}
