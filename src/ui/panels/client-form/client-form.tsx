// Renders the form for sending a client request. The response appears on the client's card and in the narration panel.

import { useEffect, useRef, type FormEvent } from 'react';
import { create } from 'zustand';
import { clientPrefix } from '../../../lab/commands/clients.ts';
import { t } from '../../../language/translate.ts';
import { plainKind } from '../../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../../projections/explanations/actions/obstacles.ts';
import { valueIn } from '../../../projections/topics/clients/other-key-space.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { runLine } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { Choice } from '../../components/choice.tsx';
import { useFormRequest } from '../../state/selection/entities.ts';
import { useViewer, type ViewerState } from '../../state/selection/viewer-store.ts';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { operations } from './operations.ts';
import { PathSelect, useStores, DEFAULT_PATH } from './path-select.tsx';
import { fieldText, NEAREST, requestLine, type FormVerb } from './request-line.ts';
import { openForm } from '../../actions/apply-tool.ts';
import type { World } from '../../../projections/state/world.ts';
import { inNextTask } from '../../clock/timers.ts';
import { mayAdvise } from '../../../projections/topics/wording/advice.ts';

interface FormValues {
  readonly verb: FormVerb;
  /** The text in each field, by field name. */
  readonly words: Readonly<Record<string, string>>;
  /** The console option for the read path. */
  readonly path: string;
}

type Draft = ViewerState['draft'];

/** Keeps the typed values while the form is closed. They are valid for only one cluster and one pair of accounts. */
const useFormValues = create<{
  cluster: string | undefined;
  draft: Draft;
  filled: FormValues | null;
}>()(() => ({ cluster: undefined, draft: null, filled: null }));

const DEFAULTS = { key: 'eve', value: '50', amount: '30', payer: 'ann', payee: 'bob', age: '3s' };

const isStaleRead = (verb: FormVerb): boolean => verb.startsWith('read');

const clientsOf = ({ clients }: World): NodeId[] => Object.keys(clients);

const allowedOps = (): ReturnType<typeof operations> =>
  operations().filter(({ verb }) => mayAdvise(verb.split(' ')[0] ?? ''));

function initialValues(draft: Draft): FormValues {
  if (draft === null)
    return { verb: allowedOps()[0]?.verb ?? 'put', words: DEFAULTS, path: DEFAULT_PATH };
  const words = { ...DEFAULTS, payer: fieldText(draft.from), payee: fieldText(draft.to) };
  return { verb: 'move', words, path: DEFAULT_PATH };
}

export function ClientForm({ client }: { readonly client: NodeId }) {
  const { session, source } = useLive();
  const form = useRef<HTMLFormElement>(null);
  const ownCluster = useSessionState().cluster?.id;
  const cluster = useScene(({ scene }) => scene?.id) ?? ownCluster;
  const draft = useViewer((viewer) => viewer.draft);
  const saved = useFormValues((state) =>
    state.cluster === cluster && state.draft === draft ? state.filled : null,
  );
  const filled = saved ?? initialValues(draft);
  const update = (change: Partial<FormValues>): void =>
    useFormValues.setState({ cluster, draft, filled: { ...filled, ...change } });
  const { verb, words, path } = filled;
  // Other controls can ask the form to take the focus (`isWanted`), switch verbs, or prefill a key and value (`pair`).
  const { isWanted, verb: wantedVerb, pair } = useFormRequest();
  useEffect(() => {
    if (wantedVerb === undefined) return;
    useFormRequest.setState({ verb: undefined });
    const prefilled = pair && { key: fieldText(pair.key), value: fieldText(pair.value) };
    update({ verb: wantedVerb, words: { ...words, ...prefilled } });
  });
  useEffect(() => {
    if (!isWanted) return undefined;
    // Wait for the menu or palette that opened the form to restore its focus first.
    return inNextTask(() => {
      // Untranslated: this is a selector.
      const first = form.current?.querySelector<HTMLElement>(
        pair ? '[name="value"], [name="age"]' : '.client-field input, [type="submit"]',
      );
      first?.focus();
      if (first instanceof HTMLInputElement) first.select();
      useFormRequest.setState({ isWanted: false });
    });
  }, [isWanted, pair]);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const line = requestLine(verb, words, path);
    if (line === null)
      return form.current?.querySelector<HTMLElement>('input:placeholder-shown')?.focus();
    if (verb === 'put') update({ words: { ...words, value: nextValue(words['value'] ?? '') } });
    useFormRequest.setState({ pair: undefined });
    // Keep the form open until an open transaction ends, because it needs more requests.
    const keepsSelection = isInTransaction(source.world, client);
    // Skip the `try` console command for a raw key, because it would pick a transactional key of the same name.
    const meansRawKey =
      verb === 'put' &&
      pair?.isRaw === true &&
      words['key'] === fieldText(pair.key) &&
      valueIn(source.world, 'raw', pair.key) !== null;
    // Untranslated: it is a part of a console line.
    const flag = meansRawKey && plainKind(source.world, pair.key) === 'txn' ? ' --raw' : '';
    // Untranslated: it is a console line.
    return void runLine(
      session,
      clientPrefix(client) + (meansRawKey ? line + flag : `try ${line}`),
      {
        keepsSelection,
      },
    );
  };
  const choose = (chosen: FormVerb): void => {
    // Switch to an existing key for a stale read, because the default key has no old versions yet.
    const needsExistingKey = isStaleRead(chosen) && words['key'] === DEFAULTS.key;
    update({ verb: chosen, words: needsExistingKey ? { ...words, key: DEFAULTS.payer } : words });
  };
  const stores = useStores();
  const clients = useModel(clientsOf);
  const offeredOps = allowedOps();
  if (offeredOps.length === 0) return null;
  return (
    <form
      ref={form}
      className="client-form"
      aria-label={t('Client {name}', { name: client })}
      onSubmit={submit}
    >
      <Choice
        label={t('Operation')}
        value={verb}
        options={offeredOps.map((each) => [each.verb, each.verb, each.means])}
        onChoose={choose}
      />
      {offeredOps
        .find((each) => each.verb === verb)
        ?.fields.map(({ name, label, example = ' ' }) => (
          <label key={name} className="field client-field">
            {label}
            <input
              className="input"
              name={name}
              placeholder={example}
              autoComplete="off"
              autoCapitalize="off"
              spellCheck={false}
              maxLength={Math.max(64, words[name]?.length ?? 0)}
              value={words[name] ?? ''}
              onChange={({ target }) => update({ words: { ...words, [name]: target.value } })}
            />
          </label>
        ))}
      {(verb === 'get' || verb === 'scan') && (
        <PathSelect path={path} onChoose={(chosen) => update({ path: chosen })} />
      )}
      {isStaleRead(verb) && (
        <>
          <Choice
            label={t('Client')}
            value={client}
            options={clients.map((each) => [each, t('Client {name}', { name: each }), ''])}
            onChoose={(chosen) => openForm(chosen, undefined, pair)}
          />
          <Choice
            label={t('Store')}
            value={words['store'] ?? NEAREST}
            options={stores}
            onChoose={(store) => update({ words: { ...words, store } })}
          />
        </>
      )}
      <Button icon="send" type="submit" look="primary">
        {t('Send')}
      </Button>
    </form>
  );
}

/** Increments a numeric value, so that the user can press Send again and see the value change. */
const nextValue = (value: string): string =>
  /^\d{1,9}$/.test(value) ? String(Number(value) + 1) : value;
