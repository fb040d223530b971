// Keeps a changed history (“What if”, undo or a new seed) consistent with Loom's conversion of the sample keys from raw
// to transactional. A recording hard-codes the converted values and whether each write is raw, and a change can
// invalidate both. So this file recomputes the values, and switches a put or delete that moves across the conversion to
// the other kind. It drops any other write of the wrong kind, and any transfer whose keys cannot be converted. Reads
// are unchanged.

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import {
  toRawRequest,
  writeInTransaction,
} from '../../projections/explanations/actions/request-offer.ts';
import { shown } from '../../projections/state/format.ts';
import { SETUP_TXN } from '../../projections/state/samples.ts';
import { actionAround, userCommandIndexes, type Mark } from '../../sim/mark.ts';
import { rebase, type RebaseOptions } from '../../sim/rebase.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { actionAt, actionLine, actionsIn, changedCommand } from './change.ts';
import type { RecordedAction, Replacements } from './change.ts';
import { samplesIn, ConversionTrial, type StrayWrite } from './conversion-trial.ts';
import { linePrinterOf, type LinePrinter } from './recorded-lines.ts';

/** Describes how a history departs from its recording: through a “What if” change, an undo or another seed. */
interface Variation {
  /** Checks whether the command at `index` comes after the histories diverge, and so may be replaced. */
  readonly isReplaceable: (index: number) => boolean;
  /** The recording index of the action that the change applies to, if any. */
  readonly moved?: number;
  /** Runs the changed history from the beginning, and reports commands by their index in the recording. */
  readonly run: (replaced: Replacements, options: RebaseOptions) => Promise<unknown>;
  readonly onProgress?: () => void | Promise<void>;
}

interface Repairs {
  readonly replaced: Replacements;
  /** Maps each dropped action's index to the write that caused it, or to null if its key conversion could not finish. */
  readonly leftOut: ReadonlyMap<number, StrayWrite | null>;
}

/**
 * Repairs a changed history so that each key conversion copies the right values, or is dropped with its action. A moved
 * write is switched between raw and transactional if possible, and other writes of the wrong kind are dropped.
 */
export async function fitConversion(recording: Recording, variation: Variation): Promise<Repairs> {
  const { run, onProgress = () => undefined } = variation;
  const repairer = new ConversionRepairer(recording, variation);
  if (!repairer.isNeeded()) return repairer;
  let originalStrays: readonly StrayWrite[] | undefined;
  // Dry-run again after each repair, because a repair changes the rest of the run.
  for (;;) {
    const trial = new ConversionTrial(recording);
    await run(repairer.replaced, { ...trial.listeners, onProgress });
    const found = trial.strays();
    // Ignore wrong-kind writes that the original run also has: the user may have mixed the two kinds on purpose.
    if (found.length > 0 && originalStrays === undefined) {
      const original = new ConversionTrial(recording);
      await rebase(recording, null, { ...original.listeners, onProgress });
      originalStrays = original.strays();
    }
    const strays = found.filter(
      (stray) => !originalStrays?.some((each) => equalPlain(each, stray)),
    );
    if (!repairer.repair(trial, strays)) return repairer;
  }
}

export function leftOutLines(recording: Recording, leftOut: Repairs['leftOut']): string[] {
  const print = linePrinterOf(recording);
  return actionsIn(recording)
    .filter(({ index }) => leftOut.has(index))
    .map((action) => leftOutWords(action, print, leftOut.get(action.index) ?? null));
}

function leftOutWords(
  action: RecordedAction,
  print: LinePrinter,
  stray: StrayWrite | null,
): string {
  const number = action.index + 1;
  const line = actionLine(action, print);
  if (stray === null)
    return t('Command {number} ({line}): Loom could not have made the keys transactional for it.', {
      number,
      line,
    });
  const key = shown(stray.key);
  return stray.space === 'raw'
    ? t(
        'Command {number} ({line}): It would have written {key} as a raw key, but {key} would already have been transactional.',
        { number, line, key },
      )
    : t(
        'Command {number} ({line}): It would have written {key} as a transactional key, but {key} would still have been raw.',
        { number, line, key },
      );
}

const COMMIT: ClientRequest = { type: 'commit', name: null };
/**
 * How many times the copied values may be recomputed. They may never converge, because a delayed read can see later
 * writes.
 */
const COPIES_MAX = 8;

class ConversionRepairer implements Repairs {
  readonly replaced = new Map<number, readonly TimedCommand[]>();
  readonly leftOut = new Map<number, StrayWrite | null>();
  readonly #recording: Recording;
  readonly #variation: Variation;
  /** The first command index of each remaining key conversion after the point where the histories diverge. */
  readonly #conversions: Set<number>;
  /** The mismatch that caused the moved write to be switched between raw and transactional, if any. */
  #switched: StrayWrite | null = null;
  #recomputeCount = 0;

  constructor(recording: Recording, variation: Variation) {
    const { commands } = recording;
    this.#recording = recording;
    this.#variation = variation;
    this.#conversions = new Set(
      commands.flatMap(({ mark }, i) =>
        mark?.role === 'convert' && variation.isReplaceable(i)
          ? actionAround(commands, i).from
          : [],
      ),
    );
  }

  isNeeded(): boolean {
    const isLaterRequest = ({ command }: TimedCommand, index: number): boolean =>
      this.#variation.isReplaceable(index) &&
      (command.type === 'request' || command.type === 'load');
    return samplesIn(this.#recording).length > 0 && this.#recording.commands.some(isLaterRequest);
  }

  /** Repairs only the earliest kind of mismatch, since it may have caused the others. Returns false if none remain. */
  repair(trial: ConversionTrial, strays: readonly StrayWrite[]): boolean {
    const replaceable = strays.filter(({ index }) => this.#variation.isReplaceable(index));
    if (this.#repairWrites(replaceable.filter(({ space }) => space === 'txn'))) return true;
    // If the conversion missed a raw write issued before the histories diverge, that write cannot be changed, so drop
    // the conversion.
    const missedEarlierWrite = strays.some(
      (stray) => stray.space === 'raw' && !replaceable.includes(stray),
    );
    for (const start of this.#conversions) {
      const hasChanged = this.#updateCopiedValues(start, trial.valuesFor(start));
      if (hasChanged && ++this.#recomputeCount <= COPIES_MAX) return true;
      if (!hasChanged && trial.isConversionComplete(start) && !missedEarlierWrite) continue;
      this.#conversions.delete(start);
      for (const index of this.#indexesInAction(start)) this.replaced.set(index, []);
      this.leftOut.set(this.#actionIndex(start), null);
      return true;
    }
    return this.#repairWrites(replaceable);
  }

  #repairWrites(strays: readonly StrayWrite[]): boolean {
    const seen = new Set<number>();
    for (const stray of strays) {
      const actionIndex = this.#actionIndex(stray.index);
      if (seen.has(actionIndex)) continue;
      seen.add(actionIndex);
      for (const index of userCommandIndexes(this.#recording.commands, actionIndex))
        this.replaced.set(index, []);
      const isMoved = actionIndex === this.#variation.moved;
      if (!isMoved) this.leftOut.set(actionIndex, stray);
      else if (!this.#switchSpace(stray)) this.leftOut.set(actionIndex, this.#switched ?? stray);
    }
    return strays.length > 0;
  }

  /** Switches the moved write between raw and transactional. Returns false if it has no equivalent or was already switched. */
  #switchSpace(stray: StrayWrite): boolean {
    const { index, command, mainCommands } = changedCommand(this.#recording, stray);
    if (this.#switched !== null || mainCommands.length > 1 || command.type !== 'request')
      return false;
    const requests =
      stray.space === 'raw'
        ? asTransaction(command.request, samplesIn(this.#recording))
        : asRaw(command.request);
    this.#switched = stray;
    this.replaced.set(
      index,
      requests.map((request, i) => this.#request(index, request, i > 0 ? { continues: true } : {})),
    );
    return requests.length > 0;
  }

  /** Rewrites a key conversion to write `values`. Returns false if no change was needed. */
  #updateCopiedValues(start: number, values: readonly (readonly [Bytes, Bytes])[]): boolean {
    const actionIndexes = this.#indexesInAction(start);
    const indexesOf = (type: ClientRequest['type'], role: Mark['role']): number[] =>
      actionIndexes.filter((index) => requestIn(this.#commandAt(index), role)?.type === type);
    const [deletion] = indexesOf('batch-delete', 'convert');
    const puts = values.map(([key, value]): ClientRequest => ({ type: 'txn-put', key, value }));
    const currentPuts = actionIndexes
      .flatMap((index) => this.replaced.get(index) ?? this.#commandAt(index))
      .map((timed) => requestIn(timed, 'convert'))
      .filter((request) => request?.type === 'txn-put');
    if (deletion === undefined || equalPlain(currentPuts, puts)) return false;
    const [begin] = indexesOf('begin', 'setup');
    const insertAt = begin ?? deletion;
    const toCommand = (request: ClientRequest): TimedCommand =>
      this.#request(insertAt, request, {
        continues: true,
        role: 'key' in request ? 'convert' : 'setup',
      });
    for (const index of indexesOf('txn-put', 'convert')) this.replaced.set(index, []);
    // Add a whole transaction if the original conversion had nothing to copy, and therefore never began one.
    const transaction: ClientRequest[] = [{ type: 'begin', name: SETUP_TXN }, ...puts, COMMIT];
    this.replaced.set(
      insertAt,
      begin === undefined
        ? [...transaction.map(toCommand), this.#commandAt(deletion)]
        : [this.#commandAt(begin), ...puts.map(toCommand)],
    );
    return true;
  }

  /** Builds a request with the same client and time as the command at `index`. */
  #request(index: number, request: ClientRequest, mark: Mark): TimedCommand {
    const timed = this.#commandAt(index);
    const { command } = timed;
    return command.type === 'request'
      ? { ...timed, command: { ...command, request }, mark }
      : timed;
  }

  #commandAt(index: number): TimedCommand {
    return must(this.#recording.commands[index], 'a recorded command');
  }

  #indexesInAction(index: number): number[] {
    const { from, to } = actionAround(this.#recording.commands, index);
    return Array.from({ length: to - from }, (_, i) => from + i);
  }

  /** Returns the index that identifies the action containing this command. */
  #actionIndex(index: number): number {
    return actionAt(this.#recording, index)?.index ?? index;
  }
}

const requestIn = ({ command, mark }: TimedCommand, role: Mark['role']): ClientRequest | null =>
  command.type === 'request' && mark?.role === role ? command.request : null;

/** Converts a raw write to a transaction. Returns an empty list if it has no equivalent or touches keys that stay raw. */
function asTransaction(request: ClientRequest, samples: readonly Bytes[]): ClientRequest[] {
  const writes = singleWrites(request).map(writeInTransaction);
  const sampleWrites = writes.flatMap((write) =>
    write && 'key' in write && samples.includes(write.key) ? write : [],
  );
  return writes.length > 0 && sampleWrites.length === writes.length
    ? [{ type: 'begin', name: null }, ...sampleWrites, COMMIT]
    : [];
}

function singleWrites(request: ClientRequest): Parameters<typeof writeInTransaction>[0][] {
  if (request.type === 'batch-put')
    return request.pairs.map(([key, value]) => ({ type: 'put', key, value }));
  if (request.type === 'batch-delete') return request.keys.map((key) => ({ type: 'delete', key }));
  return request.type === 'put' || request.type === 'delete' || request.type === 'cas'
    ? [request]
    : [];
}

const asRaw = (request: ClientRequest): ClientRequest[] =>
  [toRawRequest(request)].filter((raw) => raw !== request);
