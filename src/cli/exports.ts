// The files that `loom run` writes for other tools: a Mermaid sequence diagram and a Perfetto trace.

import { closeSync, writeFileSync } from 'node:fs';
import { Diagram } from '../projections/pictures/spacetime/diagram.ts';
import { mermaidOf } from '../projections/pictures/spacetime/mermaid.ts';
import { TraceWriter } from '../projections/pictures/spacetime/perfetto.ts';
import type { World } from '../projections/state/world.ts';
import type { Interval } from '../projections/topics/journal/search.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Micros } from '../tikv/ids.ts';
import { usageError } from './exit-error.ts';
import { openForWriting, writeOut } from './write-file.ts';

interface ExportOptions {
  readonly mermaid?: string | undefined;
  readonly perfetto?: string | undefined;
  readonly range?: string | undefined;
}

const SECONDS = String.raw`(\d*\.?\d+)?s?`;
const RANGE = new RegExp(`^${SECONDS}\\.\\.${SECONDS}$`);

function readRange({ range, mermaid }: ExportOptions): Interval {
  if (range === undefined) return { from: 0, to: Infinity };
  if (mermaid === undefined) throw usageError('--range needs --mermaid FILE.');
  const match = RANGE.exec(range);
  const from = Math.round(Number(match?.[1] ?? 0) * 1e6);
  const to = Math.round(Number(match?.[2] ?? Infinity) * 1e6);
  if (match === null || from >= to)
    throw usageError(
      `--range must be two times in seconds, the earlier first, such as 3..4.5, not ${range}.`,
    );
  return { from, to };
}

/** Writes the trace as the records arrive, and the diagram at the end. */
export class Exports {
  readonly #range: Interval;
  readonly #mermaid: { readonly file: string; readonly diagram: Diagram } | null = null;
  readonly #perfetto: { readonly file: number; readonly trace: TraceWriter } | null = null;
  #reached: Micros = 0;

  constructor(options: ExportOptions) {
    const { from, to } = (this.#range = readRange(options));
    if (options.mermaid !== undefined) {
      const diagram = new Diagram(({ at }) => from <= at && at <= to);
      this.#mermaid = { file: options.mermaid, diagram };
    }
    if (options.perfetto !== undefined) {
      const file = openForWriting(options.perfetto);
      this.#perfetto = { file, trace: new TraceWriter((text) => writeFileSync(file, text)) };
    }
  }

  take(records: readonly JournalRecord[], world: World): void {
    this.#mermaid?.diagram.take(records, world);
    this.#perfetto?.trace.take(records, world);
    this.#reached = records.at(-1)?.at ?? this.#reached;
  }

  /** Completes the files, even after a failed run. */
  end(): void {
    const from = Math.min(this.#range.from, this.#reached);
    const to = Math.min(this.#range.to, this.#reached);
    if (this.#perfetto !== null) {
      this.#perfetto.trace.end(this.#reached);
      closeSync(this.#perfetto.file);
    }
    if (this.#mermaid !== null)
      writeOut(this.#mermaid.file, mermaidOf(this.#mermaid.diagram, { from, to }));
  }
}
