// Compares the playground's protobuf field tables with the `.proto` files that TiKV's Go client is built from.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import protobuf from 'protobufjs';
import { EMPTY, PD_SERVICES, STORE_SERVICES, TIKV_CALLS } from '../../cli/playground/services.ts';
import {
  ENUMS,
  fieldsOf,
  MESSAGES,
  type WireField,
  type MessageName,
} from '../../cli/playground/wire/codec.ts';

const normalized = (name: string): string => name.replaceAll('_', '').toLowerCase();

const SCALARS: Readonly<Record<string, RegExp>> = {
  bool: /^bool$/,
  bytes: /^bytes$/,
  string: /^string$/,
  uint: /^uint(?:32|64)$/,
  int: /^int(?:32|64)$/,
  id: /^uint64$/,
  ts: /^uint64$/,
};

export function readProtos(folders: readonly string[]): protobuf.Root {
  const root = new protobuf.Root();
  for (const folder of folders)
    for (const file of readdirSync(folder).filter((name) => name.endsWith('.proto')))
      protobuf.parse(readFileSync(join(folder, file), 'utf8'), root, { keepCase: true });
  return root;
}

/** Starts from each gRPC method and follows its fields, so that each message is compared with the type actually used there. */
export function compareFields(root: protobuf.Root): { fields: number; problems: string[] } {
  const problems: string[] = [];
  const seen = new Set<string>();
  let fields = 0;

  function compareKind(place: string, { kind, isList }: WireField, theirs: protobuf.Field): void {
    if (kind === 'hint' || kind === 'lacked') return;
    if (isList !== (theirs.repeated || theirs.map)) problems.push(`${place}: a list in only one`);
    if (kind === 'encoded') return;
    const type = theirs.resolve().resolvedType;
    if (theirs instanceof protobuf.MapField) {
      const entry = fieldsOf(kind as MessageName);
      seen.add(kind);
      if (entry.map(({ number }) => number).join() !== '1,2') problems.push(`${place}: not a map`);
      compareMessage(entry[1]?.kind as MessageName, type as protobuf.Type);
    } else if (type instanceof protobuf.Type && kind in MESSAGES)
      compareMessage(kind as MessageName, type);
    else if (type instanceof protobuf.Enum && kind in ENUMS) {
      for (const [number, name] of ENUMS[kind as keyof typeof ENUMS].entries())
        if (normalized(type.valuesById[number] ?? '') !== normalized(name))
          problems.push(`${place}: ${number} is not ${name}`);
    } else if (SCALARS[kind]?.test(theirs.type) !== true)
      problems.push(`${place}: ${theirs.type}, not ${kind}`);
  }

  function compareMessage(name: MessageName, type: protobuf.Type): void {
    if (seen.has(`${name} ${type.fullName}`)) return;
    seen.add(name).add(`${name} ${type.fullName}`);
    for (const field of fieldsOf(name)) {
      const theirs = type.fieldsById[field.number];
      const place = `${name}.${field.name}`;
      fields += 1;
      if (theirs !== undefined && normalized(theirs.name) === normalized(field.name))
        compareKind(place, field, theirs);
      else problems.push(`${place}: field ${field.number} of ${type.fullName} is ${theirs?.name}`);
    }
  }

  const batchOf = (side: string) => root.lookupType(`tikvpb.BatchCommands${side}.${side}`);
  const BATCHES = {
    request: 'tikvpb.BatchCommandsRequest',
    response: 'tikvpb.BatchCommandsResponse',
  } as const;
  for (const name of Object.values(BATCHES)) compareMessage(name, root.lookupType(name));
  for (const { batch, request, response } of [...Object.values(TIKV_CALLS), EMPTY]) {
    if (batch === undefined) continue;
    for (const [side, name] of [
      ['Request', request],
      ['Response', response],
    ] as const) {
      const type = batchOf(side).fieldsById[batch]?.resolve().resolvedType;
      if (name === null) continue;
      if (type instanceof protobuf.Type && type.fullName.endsWith(`.${name}`))
        compareMessage(name, type);
      else problems.push(`command ${batch} of a batch is ${type?.name}, not ${name}`);
    }
  }
  for (const [service, methods] of Object.entries({ ...PD_SERVICES, ...STORE_SERVICES })) {
    // Skip the health check, because gRPC's Go module has no `.proto` file for it. The Go client test covers its two
    // fields.
    if (service.startsWith('grpc.health')) continue;
    for (const [rpc, { request, response, isStream = false }] of Object.entries(methods)) {
      const theirs = root.lookupService(service).methods[rpc];
      if (theirs === undefined || (theirs.requestStream ?? false) !== isStream) {
        problems.push(`${service}/${rpc} is not such a method`);
        continue;
      }
      const typeOf = (name: string) => root.lookupService(service).lookupType(name);
      if (request !== null) compareMessage(request, typeOf(theirs.requestType));
      compareMessage(response, typeOf(theirs.responseType));
    }
  }
  const unused = Object.keys(MESSAGES).filter(
    (name) => !seen.has(name) && !name.startsWith('HealthCheck'),
  );
  return { fields, problems: [...problems, ...unused.map((name) => `${name} is never used`)] };
}
