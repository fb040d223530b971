// Fits the conversion of the sample keys to a changed history. Its recorded commands carry the values of the original one,
// and would delete the raw keys even after a commit that failed.

import type { Bytes } from '../../base/bytes.ts';
import { actionAround, isSetup } from '../../sim/mark.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Change } from '../verbs/verb.ts';
import { forkOf, runChanged } from './change.ts';

interface Fitted {
  readonly recording: Recording;
  /** The indexes of the commands that the changed history does without. */
  readonly leftOut: readonly number[];
}

/** The conversion copies what the changed history holds. If it cannot finish there, its whole action is left out. */
export async function fitConversion(
  recording: Recording,
  change: Change,
  onProgress: () => void | Promise<void>,
): Promise<Fitted> {
  const { commands } = recording;
  const fork = forkOf(recording, change);
  const first = commands.findIndex(({ at, mark }) => at >= fork && mark?.role === 'convert');
  if (first < 0) return { recording, leftOut: [] };
  const { from, to } = actionAround(commands, first);
  const action = [...commands.keys()].slice(from, to);
  const tryOut = async (fitted: Fitted): Promise<Trial> => {
    const trial = new Trial(commands[from]?.at ?? 0, commands[to - 1]?.at ?? 0);
    const onRecords = (records: readonly JournalRecord[]): void =>
      records.forEach((record) => trial.take(record));
    await runChanged(fitted.recording, change, fitted.leftOut, { onRecords, onProgress });
    return trial;
  };
  const trial = await tryOut({ recording, leftOut: [] });
  const fitted = withValues(recording, action, trial.values);
  const isSame =
    fitted.leftOut.length === 0 &&
    action.every((i) => fitted.recording.commands[i] === commands[i]);
  return (isSame ? trial : await tryOut(fitted)).isWhole()
    ? fitted
    : { recording, leftOut: action };
}

function withValues(
  recording: Recording,
  action: readonly number[],
  values: ReadonlyMap<Bytes, Bytes>,
): Fitted {
  const leftOut: number[] = [];
  const commands = recording.commands.map((timed, index): TimedCommand => {
    const { command, mark } = timed;
    if (mark?.role !== 'convert' || !action.includes(index)) return timed;
    if (command.type !== 'request' || command.request.type !== 'txn-put') return timed;
    const value = values.get(command.request.key);
    if (value === undefined) leftOut.push(index);
    if (value === undefined || value === command.request.value) return timed;
    return { ...timed, command: { ...command, request: { ...command.request, value } } };
  });
  return { recording: { ...recording, commands }, leftOut };
}

/** Follows the requests of the setup between two instants. */
class Trial {
  values: ReadonlyMap<Bytes, Bytes> = new Map();
  readonly #unfinished = new Map<number | null, ClientRequest['type']>();
  readonly #from: Micros;
  readonly #to: Micros;
  #hasDeleted = false;

  constructor(from: Micros, to: Micros) {
    this.#from = from;
    this.#to = to;
  }

  take({ at, event, mark }: JournalRecord): void {
    const isOwn = at >= this.#from && at <= this.#to && isSetup({ mark });
    if (isOwn && event.type === 'command/given' && event.command.type === 'request')
      this.#unfinished.set(event.op, event.command.request.type);
    if (event.type !== 'client/op-ended' || event.outcome.status !== 'ok') return;
    const { result } = event.outcome;
    const type = this.#unfinished.get(event.op);
    this.#unfinished.delete(event.op);
    if (type === 'batch-get' && 'pairs' in result) this.values = new Map(result.pairs);
    this.#hasDeleted ||= type === 'batch-delete';
  }

  isWhole(): boolean {
    return this.#hasDeleted && this.#unfinished.size === 0;
  }
}
