// Interactive pictures for rule exercises about votes, terms and quorums. The student clicks to set the inputs.

import { t } from '../../../language/translate.ts';
import { LogCell, LogStrip } from '../../drawing/log-strip.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import { Card, Controls, numberOf, type FactPictureProps } from './fact-controls.tsx';

interface ValuePickerProps {
  /** The noun shown with each value, such as “replica”. */
  readonly word: string;
  /** Whether to draw the choices as store cards. Set for replicas and voters, but not for terms. */
  readonly isStore?: boolean;
  readonly values: readonly (number | null)[];
  readonly isChosen: (value: number | null) => boolean;
  /** The name of the rule input that a click sets. */
  readonly name: string;
  readonly onPick: (value: number | null) => void;
}

/** Renders a row of buttons for picking one value. */
function ValuePicker({ word, isStore, values, isChosen, name, onPick }: ValuePickerProps) {
  return (
    <div className="rule-pick">
      {values.map((value) => (
        <button
          key={value}
          type="button"
          aria-pressed={isChosen(value)}
          title={t('Set {name} to {value}', { name, value: String(value) })}
          onClick={() => onPick(value)}
        >
          {isStore && value !== null ? (
            <StoreCard look={isChosen(value) ? 'follower' : 'empty'} className="rule-cell">
              <span>{word}</span> <strong>{value}</strong>
            </StoreCard>
          ) : (
            <span className="rule-cell" data-tone={isChosen(value) ? 'election' : undefined}>
              <span>{value === null ? t('nobody') : word}</span> <strong>{value ?? '–'}</strong>
            </span>
          )}
        </button>
      ))}
    </div>
  );
}

/** Returns the values to choose from: the exercise's usual small ones, plus any current value that came from a failing run. */
function valuesFor({ exercise, facts }: FactPictureProps, names: readonly string[], limit: number) {
  const small = exercise.facts.find(({ name }) => name === names[0])?.values ?? [];
  const shown = names.map((name) => facts[name]).filter((value) => typeof value === 'number');
  const others = small.filter((value) => typeof value === 'number');
  return [...new Set([...shown, ...others])].slice(0, limit).toSorted((a, b) => a - b);
}

export function Ballot(props: FactPictureProps) {
  const { facts, set, children } = props;
  const ids = valuesFor(props, ['candidate', 'votedFor'], 5);
  const row = (name: string, values: readonly (number | null)[]) => (
    <ValuePicker
      word={t('replica')}
      values={values}
      isStore
      isChosen={(value) => value === facts[name]}
      name={name}
      onPick={(value) => set({ [name]: value })}
    />
  );
  return (
    <>
      <Card name={t('Candidate')} note={t('asks in this term')} look="candidate">
        {row('candidate', ids)}
        <Controls names={['candidate', 'longerLog']} {...props} />
      </Card>
      {children}
      <Card name={t('You')} note={t('have voted for')}>
        {row('votedFor', [...ids, null])}
        <Controls names={['votedFor']} {...props} />
      </Card>
    </>
  );
}

export function TwoTerms(props: FactPictureProps) {
  const { facts, set, children } = props;
  const terms = valuesFor(props, ['senderTerm', 'myTerm'], 9);
  const row = (name: string) => (
    <>
      <ValuePicker
        word={t('term')}
        values={terms}
        isChosen={(term) => term === facts[name]}
        name={name}
        onPick={(term) => set({ [name]: term })}
      />
      <Controls names={[name]} {...props} />
    </>
  );
  return (
    <>
      <Card name={t('Sender')} note={t('thinks it leads')} look="leader">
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

type QuorumPicture = keyof typeof QUORUMS;

export function Quorum({ picture, ...props }: FactPictureProps & { picture: QuorumPicture }) {
  const { facts, set, children } = props;
  const { count, term, note, cell } = QUORUMS[picture];
  const confirmed = numberOf(facts, count);
  const myTerm = numberOf(facts, 'myTerm');
  return (
    <>
      <Card name={t('Voters')} note={note()}>
        <ValuePicker
          word={t('voter')}
          values={Array.from({ length: numberOf(facts, 'voters') }, (_, i) => i + 1)}
          isStore
          isChosen={(voter) => (voter ?? 0) <= confirmed}
          name={count}
          onPick={(voter) =>
            set({ [count]: voter === confirmed && confirmed > 1 ? confirmed - 1 : voter })
          }
        />
        <Controls names={[count, 'voters']} {...props} />
      </Card>
      {children}
      <Card name={t('You')} note={t('lead in term {term}', { term: myTerm })} look="leader">
        <LogStrip density="large" className="rule-own-log">
          <LogCell
            state="disk"
            tone={facts[term] === facts['myTerm'] ? 'term2' : 'term1'}
            label={t('term {term}', { term: facts[term] ?? '' })}
            note={cell()}
            data-marked
          />
          {facts[term] !== facts['myTerm'] && (
            <LogCell
              state="disk"
              tone="term2"
              label={t('term {term}', { term: myTerm })}
              note={t('empty')}
            />
          )}
        </LogStrip>
        <Controls names={[term, 'myTerm']} {...props} />
      </Card>
    </>
  );
}
