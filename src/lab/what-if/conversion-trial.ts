// Observes a dry run of a “What if” history, to see how the sample keys (the page's starter data) were converted from
// raw to transactional, and which writes used the wrong kind of key.

import type { Bytes } from '../../base/bytes.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { worldOnDisks } from '../../projections/fold/world-on-disks.ts';
import type { World } from '../../projections/state/world.ts';
import { actionAround, isSetup } from '../../sim/mark.ts';
import type { RebaseOptions } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import {
  spaceOfRequest,
  type ClientOutcome,
  type ClientRequest,
} from '../../tikv/client/request.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { clientsOfLoad } from '../../sim/commands/clients.ts';

interface Operation {
  /** The index of the recorded command that started this operation. */
  readonly index: number;
  readonly client: string;
  /** The request as the client interpreted it. For example, a `put` in a transaction is a `txn-put`. */
  readonly request: ClientRequest;
  /** The journal record numbers at which the operation started and ended. */
  readonly started: number;
  ended: number;
  outcome: ClientOutcome | null;
}

/** A write to a sample key in the wrong key space. */
export interface StrayWrite {
  readonly index: number;
  readonly key: Bytes;
  readonly space: KeySpace;
}

export const samplesIn = ({ commands }: Recording): Bytes[] =>
  commands.flatMap(({ command, mark }) =>
    mark?.role === 'sample' && command.type === 'request' && 'key' in command.request
      ? command.request.key
      : [],
  );

export class ConversionTrial {
  readonly #recording: Recording;
  readonly #samples: readonly Bytes[];
  readonly #world: World;
  readonly #operations = new Map<string, Operation>();
  /** Maps each operation number, and each client's latest workload, to the index of the command that started it. */
  readonly #origins = new Map<number | string, number>();
  /** The index of the recorded command that is being issued, or -1. */
  #issuing = -1;

  readonly listeners: RebaseOptions = {
    onGiving: (index) => void (this.#issuing = index ?? -1),
    onRecords: (records) => records.forEach((record) => this.#observe(record)),
  };

  constructor(recording: Recording) {
    this.#recording = recording;
    this.#samples = samplesIn(recording);
    this.#world = worldOnDisks(recording.base);
  }

  #observe(record: JournalRecord): void {
    foldRecord(this.#world, record);
    const { event } = record;
    const client = record.id.node;
    if (event.type === 'command/given') {
      const origins = event.command.type === 'load' ? clientsOfLoad(event.command) : [event.op];
      for (const origin of origins) if (origin !== null) this.#origins.set(origin, this.#issuing);
    } else if (event.type === 'client/op-started') {
      const { op, request } = event;
      const index = this.#origins.get(isLoadOp(op) ? client : op) ?? -1;
      const open = { started: record.n, ended: Infinity, outcome: null };
      this.#operations.set(`${client} ${op}`, { index, client, request, ...open });
    } else if (event.type === 'client/op-ended') {
      const operation = this.#operations.get(`${client} ${event.op}`);
      if (operation) Object.assign(operation, { ended: record.n, outcome: event.outcome });
    }
  }

  #isSetup({ index }: Operation): boolean {
    return isSetup(this.#recording.commands[index] ?? {});
  }

  /** Returns the setup operations of the action that contains the command at `index`. */
  #setupOf(index: number): Operation[] {
    const { from, to } = actionAround(this.#recording.commands, index);
    return [...this.#operations.values()].filter(
      (each) => each.index >= from && each.index < to && this.#isSetup(each),
    );
  }

  /** Returns the raw pairs that the conversion at `index` must copy. It skips keys that are already converted. */
  valuesFor(index: number): (readonly [Bytes, Bytes])[] {
    const setup = this.#setupOf(index);
    const pairsReadBy = (type: ClientRequest['type']) => {
      const outcome = setup.find(({ request }) => request.type === type)?.outcome;
      return outcome?.status === 'ok' && 'pairs' in outcome.result ? outcome.result.pairs : [];
    };
    const txn = pairsReadBy('read');
    return pairsReadBy('batch-get').filter(([key]) => !txn.some(([other]) => other === key));
  }

  /** Checks that the conversion at `index` succeeded, from reading the raw keys to deleting them. */
  isConversionComplete(index: number): boolean {
    const setup = this.#setupOf(index);
    return (
      setup[0]?.request.type === 'batch-get' &&
      setup.some(({ request }) => request.type === 'batch-delete') &&
      setup.every(({ outcome }) => outcome?.status === 'ok')
    );
  }

  /** Finds transactional writes begun before a key's raw copy was deleted, and raw writes that were not copied. */
  strays(): StrayWrite[] {
    const operations = [...this.#operations.values()];
    return this.#samples.flatMap((key) => {
      const writes = operations.filter(({ request }) => writesTo(request, key));
      const deletion = writes.find(
        (each) => this.#isSetup(each) && each.request.type === 'batch-delete',
      );
      const conversionRead = deletion && this.#setupOf(deletion.index)[0];
      const isStray = (write: Operation): boolean =>
        spaceOfRequest(write.request) === 'txn'
          ? write.started < (deletion?.started ?? Infinity)
          : conversionRead !== undefined && this.#isMissedBy(conversionRead, write, key);
      return writes
        .filter((write) => !this.#isSetup(write) && isStray(write))
        .map(({ index, request }) => ({ index, key, space: spaceOfRequest(request) }));
    });
  }

  /** Checks whether a raw write landed too late to be seen by the read that converts the key to transactional. */
  #isMissedBy(read: Operation, write: Operation, key: Bytes): boolean {
    if (write.started > read.started) return true;
    if (write.outcome?.status === 'failed') return false;
    if (write.outcome?.status === 'ok')
      return write.ended > (write.client === read.client ? read.ended : read.started);
    // The write's outcome is unknown, so infer that it arrived late if the raw key still exists.
    return Object.values(this.#world.regions).some(({ data }) =>
      data.some(([each]) => each === key),
    );
  }
}

function writesTo(request: ClientRequest, key: Bytes): boolean {
  if (request.type === 'move') return request.from === key || request.to === key;
  if (request.type === 'batch-put') return request.pairs.some(([each]) => each === key);
  if (request.type === 'batch-delete') return request.keys.includes(key);
  if (request.type === 'delete-range')
    return request.from <= key && (request.to === '' || key < request.to);
  return 'key' in request && request.key === key && !['get', 'txn-get'].includes(request.type);
}
