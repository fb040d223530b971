// Renders the output of the `help` command. Clicking an example puts it into the prompt.

import type { ReactNode } from 'react';
import {
  exampleNow,
  advisedGroups,
  lineAdvice,
  whatOf,
  type NamedVerb,
} from '../../../lab/console/all.ts';
import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { useLive } from '../../state/cluster/live.ts';

interface Props {
  readonly onFill: (line: string) => void;
}

export function HelpVerb({ verb, onFill }: Props & { readonly verb: NamedVerb }): ReactNode {
  const { source } = useLive();
  const { usage, aliases, before = [] } = verb;
  return (
    <div className="palette-result palette-help">
      <code>{usage}</code>
      <p>{whatOf(verb)}</p>
      {aliases.length > 0 && <p>{t('Also: {aliases}', { aliases: series(aliases) })}</p>}
      <p className="palette-examples">
        {[...before, exampleNow(verb, source.world)].map((line) => (
          <button key={line} type="button" onClick={() => onFill(line)}>
            {line}
          </button>
        ))}
      </p>
    </div>
  );
}

export function HelpGroups({ onFill }: Props): ReactNode {
  const { source } = useLive();
  return (
    <div className="palette-result palette-help">
      {advisedGroups().map(({ title, verbs }) => (
        <div key={title()} className="palette-verbs">
          <h3>{title()}</h3>
          <p className="palette-examples">
            {verbs.map((verb) => (
              <button
                key={verb.word}
                type="button"
                title={verb.what()}
                onClick={() => onFill(exampleNow(verb, source.world))}
              >
                {verb.word}
              </button>
            ))}
          </p>
        </div>
      ))}
      {lineAdvice().map((advice) => (
        <p key={advice}>{advice}</p>
      ))}
    </div>
  );
}
