// Pictures of facts that are counted or chosen: a vote, two terms, and how many voters have answered.

import { t } from '../../../language/translate.ts';
import { Card, Controls, numberOf, type PictureProps } from './fact-controls.tsx';

interface PickProps {
  readonly word: string;
  readonly values: readonly (number | null)[];
  readonly look: (value: number | null) => 'chosen' | 'committed' | 'none';
  readonly label: (value: number | null) => string;
  readonly onPick: (value: number | null) => void;
}

/** A row of cells, of which a click picks one. */
function Pick({ word, values, look, label, onPick }: PickProps) {
  return (
    <div className="rule-pick">
      {values.map((value) => (
        <button
          key={value}
          type="button"
          className="rule-cell"
          data-look={look(value)}
          aria-pressed={look(value) === 'chosen'}
          title={label(value)}
          onClick={() => onPick(value)}
        >
          <span>{value === null ? t('nobody') : word}</span> <strong>{value ?? '–'}</strong>
        </button>
      ))}
    </div>
  );
}

/** The small cases' values, moved up far enough to include those that a reproduction brought. */
function valuesFor({ exercise, facts }: PictureProps, names: readonly string[], most: number) {
  const small = exercise.facts.find(({ name }) => name === names[0])?.values ?? [];
  const shown = names.map((name) => facts[name]).filter((value) => typeof value === 'number');
  const others = small.filter((value) => typeof value === 'number');
  return [...new Set([...shown, ...others])].slice(0, most).toSorted((a, b) => a - b);
}

export function Ballot(props: PictureProps) {
  const { facts, set, children } = props;
  const ids = valuesFor(props, ['candidate', 'votedFor'], 5);
  const row = (name: string, values: readonly (number | null)[]) => (
    <Pick
      word={t('replica')}
      values={values}
      look={(value) => (value === facts[name] ? 'chosen' : 'none')}
      label={(value) => t('Set {name} to {value}', { name, value: String(value) })}
      onPick={(value) => set({ [name]: value })}
    />
  );
  return (
    <>
      <Card name={t('Candidate')} note={t('asks in this term')} theirs>
        {row('candidate', ids)}
        <Controls names={['candidate', 'longerLog']} of={props} />
      </Card>
      {children}
      <Card name={t('You')} note={t('have voted for')}>
        {row('votedFor', [...ids, null])}
        <Controls names={['votedFor']} of={props} />
      </Card>
    </>
  );
}

export function TwoTerms(props: PictureProps) {
  const { facts, set, children } = props;
  const terms = valuesFor(props, ['senderTerm', 'myTerm'], 9);
  const row = (name: string) => (
    <>
      <Pick
        word={t('term')}
        values={terms}
        look={(term) => {
          if (term === facts[name]) return 'chosen';
          return (term ?? 0) < numberOf(facts, name) ? 'committed' : 'none';
        }}
        label={(term) => t('Set {name} to {value}', { name, value: String(term) })}
        onPick={(term) => set({ [name]: term })}
      />
      <Controls names={[name]} of={props} />
    </>
  );
  return (
    <>
      <Card name={t('Sender')} note={t('thinks it leads')} theirs>
        {row('senderTerm')}
      </Card>
      {children}
      <Card name={t('You')} note={t('are a follower')}>
        {row('myTerm')}
      </Card>
    </>
  );
}

const QUORUMS = {
  copies: {
    count: 'copies',
    term: 'entryTerm',
    note: () => t('that have the entry'),
    cell: () => t('the entry'),
  },
  acks: {
    count: 'acks',
    term: 'committedTerm',
    note: () => t('that confirmed you'),
    cell: () => t('committed'),
  },
} as const;

export function Quorum({ picture, ...props }: PictureProps & { picture: keyof typeof QUORUMS }) {
  const { facts, set, children } = props;
  const { count, term, note, cell } = QUORUMS[picture];
  const have = numberOf(facts, count);
  return (
    <>
      <Card name={t('Voters')} note={note()} theirs>
        <Pick
          word={t('voter')}
          values={Array.from({ length: numberOf(facts, 'voters') }, (_, i) => i + 1)}
          look={(voter) => ((voter ?? 0) <= have ? 'chosen' : 'none')}
          label={(voter) => t('Set {name} to {value}', { name: count, value: String(voter) })}
          onPick={(voter) => set({ [count]: voter === have && have > 1 ? have - 1 : voter })}
        />
        <Controls names={[count, 'voters']} of={props} />
      </Card>
      {children}
      <Card name={t('You')} note={t('lead in term {term}', { term: numberOf(facts, 'myTerm') })}>
        <div className="rule-pick" data-wide>
          <span className="rule-cell" data-marked>
            <span>{cell()}</span> <strong>{t('term {term}', { term: facts[term] ?? '' })}</strong>
          </span>
          {facts[term] !== facts['myTerm'] && (
            <span className="rule-cell" data-look="open">
              <span>{t('you were elected in')}</span>{' '}
              <strong>{t('term {term}', { term: numberOf(facts, 'myTerm') })}</strong>
            </span>
          )}
        </div>
        <Controls names={[term, 'myTerm']} of={props} />
      </Card>
    </>
  );
}
