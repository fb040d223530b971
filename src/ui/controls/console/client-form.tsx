// What a client asks for: a verb, its words, Send. The answer is shown at the client in the ring and in the line below.

import { Fragment, useEffect, useState, type FormEvent } from 'react';
import { listed, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { by } from '../../../lab/commands/clients.ts';
import { nextClient } from '../../../sim/commands/nodes.ts';
import { Button } from '../../kit/button.tsx';
import { Choice } from '../../kit/choice.tsx';
import { PathSelect, USUAL } from '../raft/path-select.tsx';
import { useLive, useModel } from '../../world/live.ts';
import { showNotice } from '../../platform/notices.ts';
import { act, runLine } from '../../actions/tools.ts';
import { useViewer, type ViewerState } from '../../viewer/viewer-store.ts';
import { accountsToOpen, openingLines, requestLine, type Verb } from './request-line.ts';

/** An input: its name, its label, what it says while it is empty, and a word before it. */
type Input = readonly [name: string, label: string, hint: string, before?: string];

const KEY: Input = ['key', 'Key', 'key'];
const RANGE: readonly Input[] = [
  ['key', 'From key', 'from'],
  ['to', 'To key, not included', 'to'],
];
const KEYS: Input = ['keys', 'Keys, separated by spaces', 'a b c'];
const CONDITION = 'Only if the value is (empty: no such key)';

/** Each verb with what it does, and its inputs in order. */
const VERBS: readonly (readonly [Verb, string, readonly Input[]])[] = [
  ['put', 'write a value', [KEY, ['value', 'Value', 'value']]],
  ['get', 'read a value', [KEY]],
  ['delete', 'remove a key', [KEY]],
  ['scan', 'read a range', RANGE],
  [
    'cas',
    'compare and swap',
    [KEY, ['previous', CONDITION, 'was'], ['value', 'New value', 'becomes']],
  ],
  [
    'move',
    'move money in a transaction',
    [
      ['amount', 'Amount', 'amount'],
      ['payer', 'From account', 'from', 'from'],
      ['payee', 'To account', 'to', 'to'],
    ],
  ],
  ['begin', 'start a transaction for the next requests', []],
  ['commit', 'commit the open transaction', []],
  ['rollback', 'discard the open transaction', []],
  ['scan back', 'read a range from its end', RANGE],
  ['scan keys', 'list the keys of a range', RANGE],
  [
    'batch-put',
    'write several values',
    [['pairs', 'Keys and values, separated by spaces', 'a 1 b 2']],
  ],
  ['batch-get', 'read several values', [KEYS]],
  ['batch-delete', 'remove several keys', [KEYS]],
  ['delete-range', 'remove a range', RANGE],
];

const AT_FIRST = { key: 'a', value: '1', amount: '30', payer: 'ann', payee: 'bob' };

const makeClients = (world: World): string[] => Object.keys(world.clients);

/** The id of the first input: key W goes there. */
export const FIRST_INPUT = 'client-key';

/** Begins anew with the two accounts of a transfer that somebody puts together on the stage. */
export function ClientForm({ stacked = false }: { stacked?: boolean }) {
  const draft = useViewer((viewer) => viewer.draft);
  const key = draft === null ? '' : `${draft.from} ${draft.to} ${draft.asks}`;
  return <RequestForm key={key} stacked={stacked} draft={draft} />;
}

interface RequestFormProps {
  readonly stacked: boolean;
  readonly draft: ViewerState['draft'];
}

function RequestForm({ stacked, draft }: RequestFormProps) {
  const { session, source } = useLive();
  const clients = useModel(makeClients);
  const [client, setClient] = useState('c1');
  const [verb, setVerb] = useState<Verb>(draft === null ? 'put' : 'move');
  const [words, setWords] = useState<Record<string, string>>(() =>
    draft === null ? AT_FIRST : { ...AT_FIRST, payer: shown(draft.from), payee: shown(draft.to) },
  );
  const [path, setPath] = useState(USUAL);
  const [, , inputs = []] = VERBS.find(([each]) => each === verb) ?? [];
  // The amount is what is left to say.
  const asks = draft?.asks ?? false;
  useEffect(() => {
    const input = asks ? document.getElementById(FIRST_INPUT) : null;
    if (input instanceof HTMLInputElement) input.select();
  }, [asks]);
  const next = nextClient(clients);
  const more = next === null ? [] : [[next, next, 'joins when you send'] as const];
  const send = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const line = requestLine(verb, words, path);
    if (line === null)
      return event.currentTarget.querySelector<HTMLElement>('input:placeholder-shown')?.focus();
    if (client === next) await act(session, { type: 'join', node: client, labels: [] });
    if (verb === 'put') setWords((old) => ({ ...old, value: nextValue(old['value'] ?? '') }));
    const opened = verb === 'move' ? accountsToOpen(source.world, client, words) : [];
    for (const each of [...openingLines(opened), line])
      if (!(await runLine(session, `${by(client)}${each}`)).answer.ok) return undefined;
    if (opened.length > 0) {
      const balances = listed(opened.map(([key, value]) => `${shown(key)} = ${value}`));
      const text = `${client} first opens the accounts in a transaction: ${balances}. Transactions do not see raw keys.`;
      showNotice({ text });
    }
  };
  return (
    <form
      className={stacked ? 'client-form client-stacked' : 'client-form'}
      aria-label={`Client ${client}`}
      onSubmit={(event) => void send(event)}
    >
      <Choice
        label="Client"
        className="client-choice"
        value={client}
        options={[...clients.map((each) => [each, each, ''] as const), ...more]}
        onChoose={setClient}
      />
      <Choice
        label="Operation"
        value={verb}
        options={VERBS.map(([each, means]) => [each, each, means])}
        onChoose={setVerb}
      />
      {inputs.map(([name, label, hint, before], i) => (
        <Fragment key={name}>
          {before !== undefined && <span className="client-word">{before}</span>}
          <input
            {...(i === 0 ? { id: FIRST_INPUT } : {})}
            className="input client-input"
            name={name}
            aria-label={label}
            title={label}
            placeholder={hint}
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            maxLength={64}
            value={words[name] ?? ''}
            onChange={({ target }) => setWords((old) => ({ ...old, [name]: target.value }))}
          />
        </Fragment>
      ))}
      {(verb === 'get' || verb.startsWith('scan')) && <PathSelect path={path} onChoose={setPath} />}
      <Button icon="send" type="submit" look="primary">
        Send
      </Button>
    </form>
  );
}

/** The next number after a number: so that one can press Send again and see the value change. */
const nextValue = (value: string): string =>
  /^\d{1,9}$/.test(value) ? String(Number(value) + 1) : value;
