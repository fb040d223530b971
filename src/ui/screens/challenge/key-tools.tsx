// Renders the buttons that write and read a custom challenge's own keys, and the fields for any other key.

import { Fragment, useMemo, useState, type CSSProperties, type ReactNode } from 'react';
import { bytesOf } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { plainKind } from '../../../projections/explanations/actions/key-kinds.ts';
import { shown } from '../../../projections/state/format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { act } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { useLive, useModel, type Live } from '../../state/cluster/live.ts';
import { ownWrites, type OwnWrite } from './own-keys.ts';

type KeyRequest = Extract<ClientRequest, { type: 'put' | 'get' }>;

/** Sends a request for the kind of key that the same line would mean. */
export function send({ session, source }: Live, client: NodeId, plain: KeyRequest): void {
  const space = plainKind(source.world, plain.key);
  void act(session, {
    type: 'request',
    client,
    request: { ...plain, ...(space === 'txn' && { space }) },
  });
}

/** More writes would crowd the toolbar, and the fields reach the rest. */
const WRITES_MAX = 3;

const CHARACTERS_SHOWN = 16;

interface Props {
  readonly scene: Scene;
  readonly allow: readonly string[];
}

/** The fields start with the challenge's first write, and its buttons follow them. */
export function KeyTools({ scene, allow }: Props): ReactNode {
  const live = useLive();
  const clients = useModel((world) => Object.keys(world.clients), []);
  const own = useMemo(() => ownWrites(scene).slice(0, WRITES_MAX), [scene]);
  const [edits, setEdits] = useState<Partial<OwnWrite>>({});
  const mayWrite = allow.includes('put');
  const mayRead = allow.includes('get');
  if (!mayWrite && !mayRead) return null;
  const typed = { key: 'ann', value: '1', ...own[0], ...edits };
  const writes = [typed, ...own.slice(1)].map(({ key, value }) => ({
    key: bytesOf(key.trim()),
    value: bytesOf(value.trim()),
  }));
  const requests: KeyRequest[] = [
    ...(mayWrite ? writes : []).map((write) => ({ type: 'put', ...write }) as const),
    ...[...new Set(mayRead ? writes.map(({ key }) => key) : [])].map(
      (key) => ({ type: 'get', key }) as const,
    ),
  ];
  const field = (name: keyof OwnWrite, label: string): ReactNode => (
    <label>
      {label}{' '}
      <input
        className="input"
        style={{ '--characters': Math.min(typed[name].length, CHARACTERS_SHOWN) } as CSSProperties}
        value={typed[name]}
        onChange={({ target }) => setEdits({ ...edits, [name]: target.value })}
      />
    </label>
  );
  return (
    <>
      {field('key', t('Key'))}
      {mayWrite && field('value', t('Value'))}
      {clients.map((client) => (
        <Fragment key={client}>
          {requests.map((request, i) => (
            <Button
              key={i}
              icon={request.type === 'put' ? 'send' : 'eye'}
              disabled={request.key === ''}
              onClick={() => send(live, client, request)}
            >
              {clients.length > 1 && `${client}: `}
              {request.type === 'put'
                ? t('Write {key} = {value}', {
                    key: shown(request.key),
                    value: shown(request.value),
                  })
                : t('Read {key}', { key: shown(request.key) })}
            </Button>
          ))}
        </Fragment>
      ))}
    </>
  );
}
