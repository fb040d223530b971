// An interactive picture of timestamps for a rule exercise, with a line of draggable markers for each transaction.

import type { Facts } from '../../../base/flat-rule.ts';
import { canOccur } from '../../../exercises/cases.ts';
import type { ExercisePicture } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import { Card, Controls, Handle, numberOf, type FactPictureProps } from './fact-controls.tsx';

export type TimePicture = Extract<ExercisePicture, 'transactions' | 'lock' | 'own-lock'>;

interface Participant {
  readonly name: string;
  readonly note: string;
  /** The label of each draggable marker, keyed by the name of its timestamp input. */
  readonly marks: Readonly<Record<string, string>>;
  /** The names of other rule inputs that get a control on this card, but no marker. */
  readonly more?: readonly string[];
}

function participants(): Readonly<Record<TimePicture, readonly [Participant, Participant]>> {
  const start = t('start (context: timestamp)');
  const lock = { name: t('The lock'), note: t('on this key'), marks: { lockStart: start } };
  const you = (note: string, marks: Participant['marks']): Participant => ({
    name: t('You'),
    note,
    marks,
  });
  return {
    transactions: [
      {
        name: t('They'),
        note: t('wrote the key'),
        marks: { theirStart: start, theirCommit: t('commit (context: timestamp)') },
      },
      you(t('want to write it'), { myStart: start }),
    ],
    lock: [
      { ...lock, more: ['expired'] },
      you(t('read the key'), { readAt: t('read (context: timestamp)') }),
    ],
    'own-lock': [lock, you(t('want to commit'), { myStart: start })],
  };
}

const TIMES = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** Maps timestamps that are too large for the time line to small ones, preserving their order. */
export function fitToTimeLine(facts: Facts): Facts {
  const times = [...new Set(Object.values(facts).filter((value) => typeof value === 'number'))];
  if (times.every((time) => TIMES.includes(time))) return facts;
  const ranked = times.toSorted((a, b) => a - b);
  return Object.fromEntries(
    Object.entries(facts).map(([name, value]) => [
      name,
      typeof value === 'number' ? 2 * ranked.indexOf(value) + 3 : value,
    ]),
  );
}

export function Timestamps({ picture, ...props }: FactPictureProps & { picture: TimePicture }) {
  const { exercise, facts, children } = props;
  // PD never issues the same timestamp twice, so a marker skips any that is already taken.
  const set = (changed: Facts): void => {
    const [name = '', to = null] = Object.entries(changed)[0] ?? [];
    if (typeof to !== 'number') return props.set(changed);
    const free = [to, to + Math.sign(to - numberOf(facts, name))].find(
      (time) => TIMES.includes(time) && canOccur(exercise, { ...facts, [name]: time }),
    );
    return free === undefined ? undefined : props.set({ [name]: free });
  };
  const [theirs, mine] = participants()[picture].map((participant) => (
    <Card key={participant.name} name={participant.name} note={participant.note}>
      <Line participant={participant} facts={facts} set={set} />
      <Controls
        names={[...Object.keys(participant.marks), ...(participant.more ?? [])]}
        {...props}
        set={set}
      />
    </Card>
  ));
  return (
    <>
      {theirs}
      {children}
      {mine}
    </>
  );
}

interface LineProps extends Pick<FactPictureProps, 'facts' | 'set'> {
  readonly participant: Participant;
}

function Line({ participant, facts, set }: LineProps) {
  const marks = Object.entries(participant.marks).filter(([name]) => facts[name] !== null);
  const [from, to] = marks.map(([name]) => numberOf(facts, name));
  return (
    <div className="rule-time">
      {TIMES.map((time) => (
        <span key={time} style={{ gridColumn: time }} aria-hidden="true">
          {time}
        </span>
      ))}
      {from === undefined && <em>{t('The key has no lock.')}</em>}
      {to !== undefined && <i style={{ gridColumn: `${from} / ${to + 1}` }} />}
      {marks.map(([name, label]) => (
        <Handle
          key={name}
          label={name}
          values={TIMES}
          at={numberOf(facts, name) - 1}
          onMove={(column) => set({ [name]: column + 1 })}
        >
          {label}
        </Handle>
      ))}
    </div>
  );
}
