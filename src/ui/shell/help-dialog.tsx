// Help: what is real here, the keys, and where Loom is not as TiKV. Each is a document of its own.

import { Tabs } from 'radix-ui';
import forAuthors from '../../lessons/for-authors.md?raw';
import forTeachers from '../../lessons/for-teachers.md?raw';
import differences from '../../manual/differences.md?raw';
import { LOOM_VERSION } from '../../browser/protocol/version.ts';
import { blocksOf, Markdown, rowsOf } from '../kit/markdown.tsx';
import { Window } from '../kit/window.tsx';
import { TermList } from '../lessons/learn/terms.tsx';
import keys from '../session/keys.md?raw';
import { useOffline } from '../session/offline.ts';
import { setViewer, useViewer } from '../session/viewer-store.ts';
import about from './about.md?raw';
import './help.css';

export function HelpDialog() {
  const open = useViewer((viewer) => viewer.helpOpen);
  return (
    <Window
      title="A whole TiKV cluster in this tab"
      closes="Close help"
      open={open}
      onClose={() => setViewer({ helpOpen: false })}
    >
      <Tabs.Root className="help" defaultValue="about">
        <Tabs.List className="help-tabs" aria-label="Help">
          <Tabs.Trigger value="about">About</Tabs.Trigger>
          <Tabs.Trigger value="words">Words</Tabs.Trigger>
          <Tabs.Trigger value="keys">Keys</Tabs.Trigger>
          <Tabs.Trigger value="teachers">For teachers</Tabs.Trigger>
          <Tabs.Trigger value="authors">For authors</Tabs.Trigger>
          <Tabs.Trigger value="fidelity">Loom and TiKV</Tabs.Trigger>
        </Tabs.List>
        <Tabs.Content value="about">
          <Markdown text={about} />
          <ThisPage />
        </Tabs.Content>
        <Tabs.Content value="words">
          <TermList />
        </Tabs.Content>
        <Tabs.Content value="keys">
          <dl className="help-keys">
            {rowsOf(blocksOf(keys).at(-1) ?? '').map(([key, does]) => (
              <div key={key} className="help-key">
                <dt>
                  <kbd className="key">{key}</kbd>
                </dt>
                <dd>{does}</dd>
              </div>
            ))}
          </dl>
        </Tabs.Content>
        <Tabs.Content value="teachers">
          <Markdown text={forTeachers} />
        </Tabs.Content>
        <Tabs.Content value="authors">
          <Markdown text={forAuthors} />
        </Tabs.Content>
        <Tabs.Content value="fidelity">
          <Markdown text={differences} />
        </Tabs.Content>
      </Tabs.Root>
    </Window>
  );
}

/** What works without a network, and which Loom this is. */
function ThisPage() {
  const works = useOffline((offline) => offline.works);
  return (
    <div className="markdown">
      <h3>This page</h3>
      <p>{OFFLINE[works]}</p>
      <p>
        Loom {LOOM_VERSION}, revision {__BUILD_ID__}. Apache License 2.0.{' '}
        <a href="./licenses.txt">Licenses of the packages in it</a>
      </p>
    </div>
  );
}

const OFFLINE = {
  'not-yet': 'It is still loading what it needs to work without a network.',
  'until-reload':
    'Every lesson works without a network until you load the page again. Over https or on localhost it would also work after that.',
  always: 'Every lesson works without a network, also when you load the page again.',
} as const;
