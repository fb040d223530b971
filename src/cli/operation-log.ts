// Formats the outcome of each client operation as one line of terminal output.

import type { Operation } from '../projections/state/clients.ts';
import { operation } from '../projections/topics/cluster/selectors.ts';
import { endedWords } from '../projections/topics/clients/outcome-words.ts';
import { requestWords } from '../projections/topics/clients/request-words.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { ClusterLab } from '../lab/lab.ts';

/** Records operations as they end, because the cluster state keeps only each client's most recent operations. */
export class OperationLog {
  readonly #ended = new Map<number, string>();

  /** Call this right after the record has been applied to the cluster state. */
  take({ world }: ClusterLab, { id, event }: JournalRecord): void {
    if (event.type === 'client/op-ended') this.#note(world.clients[id.node]?.ended.slice(-1));
    else if ('node' in event) this.#note(world.clients[event.node]?.ended);
  }

  #note(operations: readonly Operation[] = []): void {
    for (const each of operations) this.#ended.set(each.op, operationLine(each));
  }

  lines({ world }: ClusterLab): string[] {
    const lines: string[] = [];
    for (let op = 1; ; op++) {
      const found = operation(world, op);
      const line = found === null ? this.#ended.get(op) : operationLine(found);
      if (line === undefined) return lines;
      lines.push(line);
    }
  }
}

export function operationLine(found: Operation): string {
  const { op, client, request, outcome, abandoned } = found;
  const unanswered = abandoned ? 'then lost its power' : 'and has no answer yet';
  const words =
    outcome === null
      ? `${client} asked to ${requestWords(request)}, ${unanswered}`
      : endedWords(client, { ...found, outcome });
  return `operation ${op}: ${words}.`;
}
