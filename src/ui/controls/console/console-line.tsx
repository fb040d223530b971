// The line under the stage: the command that the last button was, and what came of it. A slash opens it for typing: the same
// language as on the command line and in scenes.

import { useEffect } from 'react';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { useModel } from '../../world/live.ts';
import { useViewer, type SaidLine } from '../../viewer/viewer-store.ts';
import { openConsole } from './console-log.ts';
import { loadEditor, OpenConsole } from './open-console.tsx';
import { outcomeOf } from './operation-words.ts';
import { usePalette } from '../../viewer/palette-store.ts';

export function ConsoleLine() {
  const open = usePalette(({ opened }) => opened !== null);
  const said = useViewer((viewer) => viewer.said);
  useEffect(() => void loadEditor(), []);
  return (
    <div className="console-place">
      <div className="console-line" data-testid="console-line">
        <Icon name="console" />
        {open ? (
          <OpenConsole />
        ) : (
          <output className="console-said">{said && <Said said={said} />}</output>
        )}
        {!open && (
          <Button look="text" className="console-open" onClick={openConsole}>
            Type a command <kbd className="key">/</kbd>
          </Button>
        )}
      </div>
    </div>
  );
}

function Said({ said }: { said: SaidLine }) {
  const { op } = said;
  const ended = useModel((world) => outcomeOf(world, op), [op]);
  return (
    <>
      <code className="console-code">{said.line}</code>
      <span className={said.refused ? 'console-answer console-refused' : 'console-answer'}>
        {ended ?? said.answer}
      </span>
    </>
  );
}
