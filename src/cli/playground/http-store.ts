// Implements a store's HTTP status API. (TiKV: src/server/status_server/mod.rs)

import { print } from '../../lab/pd-ctl/pd-json.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import { nodeAddress, type ServerCall } from './call.ts';
import type { HttpApi } from './http-server.ts';
import { tikvDuration, tikvSize } from './http-units.ts';

export const STATUS_API: HttpApi = {
  routes: { '/config': configJson, '/status': () => '' },
  help: () => 'Path not found. A store’s status address serves /config and /status.',
};

/** A store's main port serves no HTTP paths, but its error message points to the status port. */
export const GRPC_ONLY: HttpApi = {
  routes: {},
  help: (call) =>
    `This port takes only gRPC. The store’s status address is ${nodeAddress(call, call.node, 'status')}.`,
};

function configJson(call: ServerCall): string {
  return print({
    server: {
      addr: nodeAddress(call, call.node),
      'status-addr': nodeAddress(call, call.node, 'status'),
      ...section(call, 'server.'),
    },
    storage: { 'api-version': 1, 'enable-ttl': false, ...section(call, 'storage.') },
    raftstore: section(call, 'raftstore.'),
    coprocessor: section(call, 'coprocessor.'),
    split: section(call, 'split.'),
    'resolved-ts': section(call, 'resolved-ts.'),
  });
}

function section({ live }: ServerCall, prefix: string): Record<string, unknown> {
  const { settings } = live.lab.world;
  const names = (Object.keys(SETTINGS) as SettingName[]).filter((name) => name.startsWith(prefix));
  return Object.fromEntries(
    names.map((name) => [name.slice(prefix.length), settingJson(name, settings[name])]),
  );
}

function settingJson(name: SettingName, value: number | boolean): unknown {
  const { unit } = SETTINGS[name];
  if (typeof value === 'boolean' || unit === 'count') return value;
  return unit === 'ms' ? tikvDuration(value) : tikvSize(value);
}
