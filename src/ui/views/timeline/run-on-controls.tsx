// Next and previous event worth seeing, with a menu of which; a field for a condition that time runs to.

import { DropdownMenu, Popover } from 'radix-ui';
import { useId, useState, type FormEvent } from 'react';
import { mistakeWords } from '../../../projections/wording/expression-mistake-words.ts';
import { Button } from '../../kit/button.tsx';
import { parseExpression } from '../../../base/expression-parser.ts';
import { JournalTail } from '../../../lab/conditions/journal-tail.ts';
import { vocabularyOf } from '../../../lab/conditions/vocabulary.ts';
import { INTERESTS } from '../../../projections/cluster/interest.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { interestMeaning, interestName } from '../../../projections/cluster/interest-words.ts';
import { Icon } from '../../kit/icon.tsx';
import { Menu } from '../../kit/menu.tsx';
import { useLive } from '../../world/live.ts';
import {
  kindWords,
  lookAtPrevious,
  runToNext,
  runUntil,
  toggleKind,
  useRunOn,
} from '../../actions/run-on.ts';

export function RunOnControls({ short }: { short: boolean }) {
  const live = useLive();
  const { kinds, running } = useRunOn();
  const words = kindWords(kinds);
  if (running !== null)
    return (
      <div className="run-on" role="status">
        <span className="run-on-words ellipsis">running to {running}</span>
        <Button look="small" onClick={() => live.session.cancel()}>
          Stop
        </Button>
      </div>
    );
  return (
    <div className="run-on" role="group" aria-label="Go to an event">
      {!short && (
        <Button
          look="bare"
          icon="previous"
          iconSize={18}
          hint={`Go back to the previous ${words}`}
          shortcut="Shift N"
          onClick={() => lookAtPrevious(live)}
        />
      )}
      <Button
        look="bare"
        icon="next"
        iconSize={18}
        hint={`Run to the next ${words}`}
        shortcut="N"
        onClick={() => void runToNext(live)}
      />
      {!short && <Kinds words={words} />}
      {!short && <Until />}
    </div>
  );
}

function Kinds({ words }: { words: string }) {
  const kinds = useRunOn((state) => state.kinds);
  return (
    <Menu
      side="top"
      opener={
        <Button look="text" className="run-on-kinds" aria-label={`What to look for: ${words}`}>
          {kinds.length > 1 && kinds.length < INTERESTS.length ? `${kinds.length} kinds` : words}
          <Icon name="down" />
        </Button>
      }
    >
      {INTERESTS.map(({ id }) => (
        <DropdownMenu.CheckboxItem
          key={id}
          className="menu-item"
          checked={kinds.includes(id)}
          onCheckedChange={() => toggleKind(id)}
          onSelect={(event) => event.preventDefault()}
        >
          <span className="menu-check">{kinds.includes(id) && <Icon name="check" />}</span>
          {interestName(id)}
          <span className="menu-aside">{interestMeaning(id)}</span>
        </DropdownMenu.CheckboxItem>
      ))}
    </Menu>
  );
}

const EXAMPLES: readonly string[] = [
  "leader('r1') != null",
  "region('r1').term >= 8",
  "seen('raft/append-rejected')",
  'now >= 20000',
];

/** Only names are looked up here: the lab has the values. */
const vocabulary = vocabularyOf({ world: newWorld(), journal: new JournalTail(), now: () => 0 });

export function problemOf(text: string): string | null {
  if (text.trim() === '') return null;
  const parsed = parseExpression(text, vocabulary);
  return parsed.ok
    ? null
    : `${mistakeWords(parsed.problem.mistake)} (character ${parsed.problem.from + 1})`;
}

function Until() {
  const live = useLive();
  const [open, setOpen] = useState(false);
  const [text, setText] = useState('');
  const [known] = useState(() => EXAMPLES.filter((example) => problemOf(example) === null));
  const problem = problemOf(text);
  const about = useId();
  const run = (event: FormEvent) => {
    event.preventDefault();
    if (text.trim() === '' || problem !== null) return;
    setOpen(false);
    void runUntil(live, text.trim());
  };
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger className="text-button">until …</Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="popover" align="start" side="top" sideOffset={8}>
          <form className="until-form" onSubmit={run}>
            <label className="panel-heading" htmlFor={`${about}-field`}>
              Run until this is true
            </label>
            <div className="until-line">
              <input
                id={`${about}-field`}
                className="input"
                value={text}
                spellCheck={false}
                autoComplete="off"
                aria-invalid={problem !== null}
                aria-describedby={about}
                onChange={(event) => setText(event.target.value)}
              />
              <Button
                type="submit"
                look="primary"
                disabled={problem !== null || text.trim() === ''}
              >
                Run
              </Button>
            </div>
            <p id={about} className={problem === null ? 'until-about' : 'until-about until-wrong'}>
              {problem ?? 'Time stops right after the event that makes it true.'}
            </p>
            <ul className="until-examples" aria-label="Examples">
              {known.map((example) => (
                <li key={example}>
                  <Button look="text" onClick={() => setText(example)}>
                    {example}
                  </Button>
                </li>
              ))}
            </ul>
          </form>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
