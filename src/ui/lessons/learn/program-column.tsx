// The words beside a program's calls: whether it is connected, the explanation of one call, and a first program to copy.

import { memo, useState } from 'react';
import type { Following } from '../../../browser/protocol/session-types.ts';
import type { Call } from '../../../projections/programs/call.ts';
import type { CallLog } from '../../../projections/programs/program-calls.ts';
import { t } from '../../../language/translate.ts';
import { plural } from '../../../projections/state/format.ts';
import { explainCall } from '../../../projections/programs/call-explanation.ts';
import { purposeOf } from '../../../projections/programs/wire-words.ts';
import { HistoriesMenu } from '../../controls/histories/histories-menu.tsx';
import { OpenButton } from '../../controls/open-file.tsx';
import { Button } from '../../kit/button.tsx';
import { Icon, type IconName } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { openList } from '../../navigation/navigate.ts';
import { copy } from '../../platform/copy.ts';
import { useLive, useSessionState } from '../../world/live.ts';
import { saveRun } from '../../actions/say-done.ts';
import { FIRST_PROGRAMS, type Language } from '../../views/program/first-programs.ts';
import {
  chooseCall,
  isBusyAt,
  notableCall,
  replaySlowly,
  slowestCall,
  useCallLog,
  useChosen,
} from '../../views/program/program-store.ts';
import { LearnBar } from './learn-bar.tsx';
import { Terms } from './terms.tsx';

/** In a lower window the program folds under its heading. */
const SNIPPET_FROM = 800;

export function ProgramBar() {
  const { session } = useLive();
  const { phone } = useScreenKind();
  return (
    <LearnBar title="Your cluster" share>
      <HistoriesMenu short={phone} />
      {!phone && <OpenButton />}
      {!phone && (
        <Button
          look="plain"
          icon="download"
          hint="Save the run as a file"
          onClick={() => void saveRun(session)}
        >
          Save
        </Button>
      )}
      <Button look="plain" icon="book" onClick={openList}>
        {t('Course')}
      </Button>
    </LearnBar>
  );
}

function connectionWords(playground: Following | null, calls: number): string | null {
  if (playground === null) return 'A recorded program';
  if (playground.link === 'private') return 'A private copy, without your program';
  if (playground.programs > 0) return 'Your program is connected';
  return calls > 0 ? 'Disconnected. Its calls stay here.' : null;
}

export function ProgramColumn() {
  const { playground } = useSessionState();
  const { phone } = useScreenKind();
  const log = useCallLog();
  const [language, setLanguage] = useState<Language>('Python');
  const pd = playground?.pd ?? '127.0.0.1:2379';
  const program = FIRST_PROGRAMS[language](pd);
  const copyProgram = () => void copy({ text: program, title: `A first program in ${language}` });
  const connection = connectionWords(playground, log.calls);
  const isEmpty = log.calls === 0;
  return (
    <section
      className="lesson program-column"
      aria-label="Your program"
      data-empty={isEmpty || undefined}
    >
      <p
        className="program-status"
        role="status"
        data-on={(playground?.programs ?? 0) > 0 || undefined}
      >
        {connection}
      </p>
      {isEmpty ? (
        <div className="lesson-words">
          <h1 className="lesson-head">Run your own program against this cluster.</h1>
          <p className="lesson-say">
            {playground?.link === 'following' || playground?.link === 'connecting' ? (
              `Point TiKV’s official client at ${pd}. Its calls will appear here.`
            ) : (
              <>
                A browser tab can’t accept connections. Run <code>loom playground</code> and open
                the address it prints.
              </>
            )}
          </p>
          <Primary icon="twin" words="Copy the program" onClick={copyProgram} />
        </div>
      ) : phone ? (
        <h1 className="unseen">Your program</h1>
      ) : (
        <ProgramExplanation />
      )}
      {!phone && playground !== null && (
        <details
          className="program-connect"
          open={isEmpty || innerHeight >= SNIPPET_FROM}
          key={`${isEmpty}`}
        >
          <summary>
            <strong>Connect a program</strong>
            <span>
              PD is at <code>{pd}</code>
            </span>
          </summary>
          <div className="program-snippet">
            <div className="program-languages">
              {(Object.keys(FIRST_PROGRAMS) as Language[]).map((each) => (
                <button
                  key={each}
                  type="button"
                  aria-pressed={each === language}
                  onClick={() => setLanguage(each)}
                >
                  {each}
                </button>
              ))}
              <Button look="plain" icon="twin" onClick={copyProgram}>
                Copy
              </Button>
            </div>
            <pre tabIndex={0} role="group" aria-label={`A first program in ${language}`}>
              {program}
            </pre>
          </div>
        </details>
      )}
    </section>
  );
}

const Primary = ({
  icon,
  words,
  onClick,
}: {
  icon: IconName;
  words: string;
  onClick: () => void;
}) => (
  <button type="button" className="big-button big-primary" onClick={onClick}>
    <Icon name={icon} />
    <strong>{words}</strong>
  </button>
);

/** What the chosen call did, or the most notable one. Like the list, it renders only at the pace of `useCallLog`. */
export const ProgramExplanation = memo(function ProgramExplanation() {
  const live = useLive();
  const log = useCallLog();
  const { chosen } = useChosen();
  const now = live.source.liveAt();
  const call = chosen?.call ?? (isBusyAt(log, now) ? null : notableCall(log, now));
  const showSlowest = () => {
    const slowest = slowestCall(log, now);
    if (slowest !== null) chooseCall(live, slowest);
  };
  if (chosen?.call === null && chosen.request !== null)
    return (
      <div className="lesson-words">
        <h1 className="lesson-head">A request outside any call.</h1>
        <p className="lesson-say">
          <Terms>{`${purposeOf(chosen.request.exchange)} Client libraries send some requests on their own.`}</Terms>
        </p>
      </div>
    );
  if (call !== null) return <CallExplanation log={log} call={call} onSlowest={showSlowest} />;
  return (
    <div className="lesson-words">
      <h1 className="lesson-head">Your program is busy.</h1>
      <p className="lesson-say">
        It has made {plural(log.calls, 'call')}. The list shows the newest, and holds still while
        you point at it. Click a store to break it.
      </p>
      <Primary icon="slow" words="Show the slowest call" onClick={showSlowest} />
    </div>
  );
});

function CallExplanation({
  log,
  call,
  onSlowest,
}: {
  log: CallLog;
  call: Call;
  onSlowest: () => void;
}) {
  const live = useLive();
  const request = useChosen(({ chosen }) => chosen?.request ?? null);
  const isRecorded = live.session.state().playground?.link !== 'following';
  const { head, say, stamp } = explainCall(live.source.live, log, call, isRecorded);
  return (
    <div className="lesson-words">
      <h1 className="lesson-head">{head.replace(', ', ',\n')}</h1>
      <p className="lesson-say">
        <Terms>{say}</Terms>
      </p>
      {call.at >= live.source.lookBack.begins() ? (
        <Primary
          icon="play"
          words={`Replay this ${call.name} slowly`}
          onClick={() => replaySlowly(live, call)}
        />
      ) : (
        <p className="program-note">
          This tab no longer has that moment’s events. The saved run does: replay it with{' '}
          <code>loom run</code>.
        </p>
      )}
      {request !== null && <p className="program-note">{purposeOf(request.exchange)}</p>}
      {call.name === 'commit' && request === null && (
        <p className="program-note">
          Looking for your <code>put</code> calls? The client holds them back until you commit, so
          they’re in that row.
        </p>
      )}
      {call.name === 'begin' && stamp !== null && (
        <p className="program-note">
          Your program sees this start timestamp as <code>{stamp}</code>.
        </p>
      )}
      {log.calls > 12 && (
        <button type="button" className="lesson-link" onClick={onSlowest}>
          Show the slowest call
        </button>
      )}
    </div>
  );
}
