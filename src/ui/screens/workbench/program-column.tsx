// The side panel of the Calls view, which shows an external program's requests. It has the connection status, an
// explanation of one call, and a starter program to copy.

import { useState } from 'react';
import type { PlaygroundConnection } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import type { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import { purposeOf } from '../../../projections/topics/programs/rpc-purposes.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../platform/clipboard.ts';
import { useLive, useSessionState } from '../../state/cluster/live.ts';
import { FIRST_PROGRAMS, type ProgrammingLanguage } from '../../views/calls/first-programs.ts';
import {
  chooseCall,
  replaySlowly,
  slowestCall,
  useCallLog,
  useCallSelection,
} from '../../views/calls/program-store.ts';
import { programWords, type ProgramWords } from '../../views/calls/program-words.ts';
import { Terms } from '../../panels/glossary/term-popover.tsx';

/** In a window shorter than this, the starter program is collapsed under its heading. */
const SNIPPET_MIN_HEIGHT = 1100;

function connectionWords(playground: PlaygroundConnection | null, calls: number): string {
  if (playground === null) return t('A recorded program');
  if (playground.link === 'private') return t('A private copy, without your program');
  if (playground.programs > 0) return t('Your program is connected');
  return calls > 0 ? t('Disconnected. Its calls stay here.') : t('No program is connected');
}

/** Like the call list, this re-renders only when `useCallLog` updates. */
export function ProgramColumn() {
  const live = useLive();
  const { playground } = useSessionState();
  const log = useCallLog();
  const { chosen } = useCallSelection();
  // Untranslated: This is the name of a programming language.
  const [language, setLanguage] = useState<ProgrammingLanguage>('Python');
  const pd = playground?.pd ?? '127.0.0.1:2379';
  const program = FIRST_PROGRAMS[language](pd);
  const name = t('A first program in {language}', { language });
  const copyProgram = () => void copyText(program, name);
  const words = programWords(live, log, chosen);
  const isEmpty = log.calls === 0;
  return (
    <section
      className="program-column"
      aria-label={t('Your program')}
      data-empty={isEmpty || undefined}
    >
      <p
        className="small-heading program-status"
        role="status"
        data-on={(playground?.programs ?? 0) > 0 || undefined}
      >
        {connectionWords(playground, log.calls)}
      </p>
      <h2 className="job-headline">{words.what}</h2>
      <p className="job-text">{words.call === null ? words.then : <Terms>{words.then}</Terms>}</p>
      {isEmpty ? (
        <Button look="primary" className="job-button" icon="twin" onClick={copyProgram}>
          {t('Copy the program')}
        </Button>
      ) : (
        <AboutCall log={log} words={words} />
      )}
      {playground !== null && (
        <details
          className="program-connect"
          open={isEmpty || innerHeight >= SNIPPET_MIN_HEIGHT}
          key={`${isEmpty}`}
        >
          <summary>
            <strong>{t('Connect a program')}</strong>
            <span>{t('PD is at {pd}', { pd })}</span>
          </summary>
          <div className="program-snippet">
            <div className="program-languages">
              {(Object.keys(FIRST_PROGRAMS) as ProgrammingLanguage[]).map((each) => (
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
                {t('Copy')}
              </Button>
            </div>
            <pre tabIndex={0} role="group" aria-label={name}>
              {program}
            </pre>
          </div>
        </details>
      )}
    </section>
  );
}

/** With this many calls or fewer, the slowest is easy to spot, so a call's description has no button for it. */
const FEW_CALLS = 12;

function AboutCall({ log, words: { call, stamp } }: { log: CallLog; words: ProgramWords }) {
  const live = useLive();
  const request = useCallSelection(({ chosen }) => chosen?.request ?? null);
  const showSlowest = (): void => {
    const slowest = slowestCall(log, live.source.liveAt());
    if (slowest !== null) chooseCall(live, slowest);
  };
  if (call === null)
    return (
      <Button look="primary" className="job-button" icon="slow" onClick={showSlowest}>
        {t('Show the slowest call')}
      </Button>
    );
  return (
    <>
      {call.at >= live.source.lookBack.begins() ? (
        <Button
          look="primary"
          className="job-button"
          icon="play"
          onClick={() => replaySlowly(live, call)}
        >
          {t('Replay this {call} slowly', { call: call.name })}
        </Button>
      ) : (
        <p className="program-note">
          {t(
            'This tab no longer has that moment’s events. The saved run does: replay it with “loom run”.',
          )}
        </p>
      )}
      {request !== null && <p className="program-note">{purposeOf(request.exchange)}</p>}
      {call.name === 'commit' && request === null && (
        <p className="program-note">
          {t(
            'Looking for your put calls? The client holds them back until you commit, so they’re in that row.',
          )}
        </p>
      )}
      {call.name === 'begin' && stamp !== null && (
        <p className="program-note">
          {t('Your program sees this start timestamp as {stamp}.', { stamp })}
        </p>
      )}
      {log.calls > FEW_CALLS && (
        <Button look="text" onClick={showSlowest}>
          {t('Show the slowest call')}
        </Button>
      )}
    </>
  );
}
