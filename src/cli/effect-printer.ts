// Prints the immediate effects of a script's commands as they happen, below the script line that advanced time.
// It also says how each request ended, which Regions a split made, and when a store has caught up, which is the last
// effect of a repair.

import { Consequences } from '../projections/explanations/triggers/consequences.ts';
import { listRecord, newEventList } from '../projections/explanations/events/event-list.ts';
import { explanationOf, itemText } from '../projections/explanations/events/activity-words.ts';
import { paragraph } from '../language/translate.ts';
import { isLoadOp } from '../tikv/client/load-runner.ts';
import type { Micros } from '../tikv/ids.ts';
import { withPlainSpaces } from './program.ts';
import { clock } from '../projections/state/format.ts';
import { lineText } from '../projections/topics/wording/line.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import { faultOf } from '../sim/commands/all.ts';
import { isSetup } from '../sim/mark.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { ClusterLab } from '../lab/lab.ts';
import type { RunAnswer } from '../lab/verbs/answers.ts';
import { RecordNumbers } from '../projections/explanations/triggers/record-numbers.ts';

type IssuedLine = Pick<Extract<RunAnswer, { kind: 'command' }>, 'record' | 'line' | 'op'>;

interface TrackedCommand {
  readonly record: number;
  readonly line: string;
  readonly effects: Consequences;
  /** Whether to print the command's own event. It adds detail to what was typed, except for client operations. */
  readonly printsOwnEvent: boolean;
  /** The number of lines printed so far. */
  printed: number;
}

interface Effect {
  /** The number of its journal record. */
  readonly n: number;
  readonly at: Micros;
  readonly text: string;
}

export class EffectPrinter {
  readonly #list = newEventList();
  readonly #numbers = new RecordNumbers();
  #tracked: TrackedCommand[] = [];
  /** The line of each operation whose end has not been printed. */
  readonly #sources = new Map<number, string>();
  /** The ends of requests, which can come too late to be among their first effects. */
  readonly #ends = new Map<number, Effect>();
  /** The faults and repairs that the current action has issued so far. */
  #action: { readonly record: number; readonly line: string }[] = [];
  /** Splits and catch-ups before this record have been printed. */
  #printedUntil = 0;

  /** Call this before the record is applied to the cluster state, because event lines describe the state before the event. */
  take({ world }: ClusterLab, record: JournalRecord): void {
    this.#numbers.take(record);
    listRecord(this.#list, world, record);
    const { n, at, event } = record;
    if (event.type === 'command/given') {
      if (record.mark?.continues !== true) this.#action = [];
      if (faultOf(event.command) !== null && !isSetup(record))
        this.#action.push({ record: n, line: printCommand(event.command) });
    }
    if (event.type !== 'client/op-ended') return;
    const line = this.#list.lines.at(-1);
    // The line for a commit or rollback comes from the end of its transaction, which is the record before.
    const first = ['commit', 'rollback', 'move'].includes(event.request.type) ? n - 1 : n;
    if (line !== undefined && line.n >= first && !isLoadOp(event.op))
      this.#ends.set(event.op, { n: line.n, at, text: lineText(line) });
  }

  /** Starts tracking the faults and repairs that came before the last command of a line such as `restart all`, and returns their lines. */
  issuedWith(last: IssuedLine): string[] {
    const earlier = this.#action.filter(({ record }) => record < last.record);
    for (const each of earlier) this.follow({ ...each, op: null });
    return earlier.map(({ line }) => line);
  }

  /** Starts tracking this command's effects. */
  follow({ record, line, op }: IssuedLine): void {
    if (op !== null) this.#sources.set(op, line);
    this.#tracked.push({
      record,
      line,
      printsOwnEvent: op === null,
      effects: new Consequences(record),
      printed: 0,
    });
  }

  /** Returns the new effects since the last call, in journal order. */
  news(lab: ClusterLab): string[] {
    const effects = this.#commandEffects(lab);
    const ends = this.#takeEnds().filter(({ n }) => effects.every((each) => each.n !== n));
    return [...effects, ...ends, ...this.#outcomes(lab)]
      .toSorted((a, b) => a.n - b.n)
      .map(({ at, text }) => `           ${clock(at)}  ${text}`);
  }

  #takeEnds(): Effect[] {
    const ends = [...this.#ends].flatMap(([op, end]) => {
      const source = this.#sources.get(op);
      this.#sources.delete(op);
      return source === undefined ? [] : { ...end, text: `${end.text}  (${source})` };
    });
    this.#ends.clear();
    return ends;
  }

  #outcomes({ world }: ClusterLab): Effect[] {
    const fresh = world.history.filter(
      ({ type, record }) =>
        (type === 'caught-up' || type === 'splits') && record >= this.#printedUntil,
    );
    this.#printedUntil = world.records;
    return fresh.map((item) => ({
      n: item.record,
      at: item.at,
      text: withPlainSpaces(paragraph([itemText(item), explanationOf(world, item)])),
    }));
  }

  #commandEffects({ journal }: ClusterLab): Effect[] {
    const [oldest] = this.#tracked;
    if (oldest === undefined) return [];
    const context = {
      lines: this.#list.lines,
      numbers: this.#numbers,
      kept: journal.since(oldest.record),
    };
    const found = this.#tracked.flatMap((command) => {
      command.effects.scan(context);
      const { commandLine, lines } = command.effects;
      const all = command.printsOwnEvent && commandLine !== null ? [commandLine, ...lines] : lines;
      const fresh = all.slice(command.printed);
      command.printed += fresh.length;
      return fresh.map((line) => ({ line, source: command.line }));
    });
    this.#tracked = this.#tracked.filter(({ effects }) => !effects.done);
    return found.map(({ line, source }) => {
      // A line about a lost message already names the command, so avoid repeating it.
      const text = lineText(line).replace(` (${source})`, '');
      return { n: line.n, at: line.at, text: `${text}  (${source})` };
    });
  }
}
