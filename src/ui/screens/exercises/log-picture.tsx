// An interactive picture of two Raft logs for a rule exercise. The student drags the end of a log, or clicks an entry to
// change its term.

import { useState } from 'react';
import { t } from '../../../language/translate.ts';
import { termHue } from '../../../projections/pictures/figures/logs/logs-labels.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { LogCell } from '../../drawing/log-strip.tsx';
import { Card, Handle, Stepper, type FactPictureProps } from './fact-controls.tsx';
import { Tag } from './rule-parts.tsx';
import { ENDS, factsOf, LENGTH, logsOf, withNextTerm } from './two-logs.ts';
import type { LogPicture, Logs, LogSide } from './two-logs.ts';

type Names = Readonly<Record<LogSide, readonly [name: string, note: string, under: string | null]>>;

/** Returns the text of each log's card: its name, its note, and the rule input to show under the marked entry. */
const names = (): Readonly<Record<LogPicture, Names>> => ({
  'two-logs': {
    theirs: [t('Candidate'), t('wants to be leader'), 'term'],
    mine: [t('You'), t('have one vote'), 'myTerm'],
  },
  append: {
    theirs: [t('Leader'), t('sends what follows'), 'prevTerm'],
    mine: [t('You'), t('are a follower'), 'myTermThere'],
  },
  tail: {
    theirs: [t('Message'), t('from the leader'), null],
    mine: [t('You'), t('are a follower'), 'conflict'],
  },
});

const PHONE_COLUMNS = 4;

export function TwoLogs(props: FactPictureProps & { picture: LogPicture }) {
  const { picture, facts, set, children } = props;
  const [logs, setLogs] = useState(() => logsOf(picture, facts));
  const change = (next: Logs): void => {
    setLogs(next);
    set(factsOf(picture, next));
  };
  const shared = { picture, logs, facts, change };
  return (
    <>
      <LogCard side="theirs" {...shared} />
      {children}
      <LogCard side="mine" {...shared} />
    </>
  );
}

interface LogCardProps extends Pick<FactPictureProps, 'facts'> {
  readonly picture: LogPicture;
  readonly side: LogSide;
  readonly logs: Logs;
  readonly change: (logs: Logs) => void;
}

/** Returns the column of the log entry to highlight, which is the entry whose term the rule checks. */
function markedColumn(picture: LogPicture, side: LogSide, { theirs, mine }: Logs): number {
  if (side === 'theirs' || picture === 'append') return theirs.last;
  if (picture === 'two-logs') return mine.last;
  const shared = Math.min(theirs.last, mine.last);
  const differs = mine.terms.findIndex((term, i) => i <= shared && term !== theirs.terms[i]);
  return differs < 0 ? shared : differs;
}

function LogCard({ picture, side, logs, facts, change }: LogCardProps) {
  const { phone } = useScreenKind();
  const [name, note, under] = names()[picture][side];
  const end = ENDS[picture][side];
  const { last, terms } = logs[side];
  const marked = markedColumn(picture, side, logs);
  const moveEnd = (to: number): void => change({ ...logs, [side]: { terms, last: to } });
  const from = phone ? Math.max(0, last - PHONE_COLUMNS + 1) : 0;
  const columns = logs.indexes.slice(from, phone ? from + PHONE_COLUMNS : LENGTH);
  const [endTag, markedTag] = [end, under].map(
    (fact) => fact !== null && <Tag key={fact} name={fact} value={facts[fact]} />,
  );
  const used = [logs.theirs, logs.mine].flatMap((log) => log.terms.slice(0, log.last + 1));
  const coloredTerms = [...new Set(used)].toSorted((a, b) => a - b).slice(-3);
  const isSent = picture === 'append' && side === 'theirs';
  const senderRole = picture === 'two-logs' ? 'candidate' : 'leader';
  const dragHint = phone ? '' : t('drag');
  return (
    <Card name={name} note={note} look={side === 'mine' ? 'follower' : senderRole}>
      <div className="rule-log">
        {columns.map((index, i) => {
          const column = from + i;
          const term = terms[column] ?? 0;
          return (
            <div key={index} className="rule-column" style={{ gridColumn: i + 1 }}>
              <span>{column === last && !phone ? endTag : index}</span>
              {column <= last ? (
                <LogCell
                  state="disk"
                  tone={termHue({ terms: coloredTerms }, term)}
                  label={t('term {term}', { term })}
                  data-marked={column === marked || undefined}
                  aria-label={t('term {term}, entry {index}. Change the term', { term, index })}
                  onClick={() => change(withNextTerm(logs, side, column))}
                />
              ) : (
                <LogCell
                  state="missing"
                  data-under-handle={(column === last + 1 && !phone) || undefined}
                  tone={isSent && column === last + 1 ? 'replication' : undefined}
                  note={column === last + 1 && (isSent ? t('new (context: log entry)') : dragHint)}
                />
              )}
              <span>{column === marked && !phone && markedTag}</span>
            </div>
          );
        })}
        {!phone && <Handle label={end} values={logs.indexes} at={last} onMove={moveEnd} trails />}
      </div>
      {phone && (
        <div className="rule-controls">
          <Stepper
            what={end}
            less={last > 0 ? () => moveEnd(last - 1) : null}
            more={last < LENGTH - 1 ? () => moveEnd(last + 1) : null}
          >
            {endTag}
          </Stepper>
          {markedTag}
        </div>
      )}
    </Card>
  );
}
