// Exports the journal in Chrome's JSON trace format, for Perfetto and Chrome DevTools. Each node is a process, each
// record a slice, and each delivered message a flow from sender to receiver.
// Untranslated file: a trace is meant for developer tools, and names most of its slices by event type.

import { inEnglish } from '../../../language/translate.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { idText, WORLD } from '../../../sim/record-id.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { earlierMark } from '../../topics/commands/command-words.ts';
import { rpcName } from '../../topics/network/rpc-name.ts';
import { nodeName } from '../../state/format.ts';
import { requestWords } from '../../topics/clients/request-words.ts';
import { laneOf } from './happens-before.ts';

/** All trace events share one category, because Chrome DevTools links a flow to a slice only if their categories match. */
const CATEGORY = 'loom';

interface Place {
  readonly pid: number;
  readonly tid: number;
  readonly ts: Micros;
}

interface Track {
  readonly pid: number;
  /** The end time of the track's last slice. */
  free: Micros;
  /** The open spans, indexed by the key that closes them. */
  readonly open: Map<string, { readonly name: string; readonly id: string }>;
}

/** Writes a trace as a stream, so that a long journal need not be held in memory. */
export class TraceWriter {
  readonly #write: (text: string) => void;
  readonly #tracks = new Map<string, Track>();
  readonly #inFlight = new Map<string, { place: Place; name: string; copies: number }>();
  #pending: string[] = [];
  #separator = '';

  constructor(write: (text: string) => void) {
    this.#write = write;
    write('{"displayTimeUnit":"ms","traceEvents":[\n');
  }

  /** Adds records to the trace. They must already have been applied to `world`. */
  take(records: readonly JournalRecord[], world: World): void {
    for (const record of records) {
      inEnglish(() => this.#take(record, world));
      if (this.#pending.length > 1000) this.#flush();
    }
  }

  /** Finishes the trace, closing any open spans at `at`. */
  end(at: Micros): void {
    for (const track of this.#tracks.values())
      for (const key of track.open.keys()) this.#close(track, key, Math.max(at, track.free));
    this.#flush();
    this.#write('\n]}\n');
  }

  #flush(): void {
    if (this.#pending.length === 0) return;
    this.#write(this.#separator + this.#pending.join(',\n'));
    this.#separator = ',\n';
    this.#pending = [];
  }

  #emit(event: object): void {
    this.#pending.push(JSON.stringify({ cat: CATEGORY, ...event }));
  }

  #trackOf(node: string): Track {
    const known = this.#tracks.get(node);
    if (known !== undefined) return known;
    const pid = this.#tracks.size + 1;
    const args = { name: node === WORLD ? 'Commands and network' : nodeName(node) };
    for (const name of ['process_name', 'thread_name'])
      this.#emit({ cat: '__metadata', ph: 'M', name, pid, tid: pid, ts: 0, args });
    const track: Track = { pid, free: 0, open: new Map() };
    this.#tracks.set(node, track);
    return track;
  }

  #take(record: JournalRecord, world: World): void {
    const { event, n, at, id } = record;
    const sent = 'sent' in event ? this.#inFlight.get(idText(event.sent)) : undefined;
    // Skip a message whose send record has been dropped from the journal.
    if ('sent' in event && sent === undefined) return;
    const track = this.#trackOf(laneOf(record) ?? WORLD);
    // Events take no time, so lay them end to end as 1 µs slices to keep their order visible.
    const ts = Math.max(at, track.free, (sent?.place.ts ?? -1) + 1);
    const place = { pid: track.pid, tid: track.pid, ts };
    track.free = ts + 1;
    const args = { n, at, id: idText(id), event };
    this.#emit({ ph: 'X', name: nameOf(record, world, sent?.name), ...place, dur: 1, args });
    this.#span(track, record, ts);
    if (event.type === 'network/sent')
      this.#inFlight.set(idText(id), { place, name: rpcName(event.message), copies: 1 });
    if (sent === undefined || !('sent' in event)) return;
    if (event.type === 'network/duplicated') sent.copies++;
    if (event.type === 'network/delivered') {
      this.#emit({ ph: 's', name: sent.name, id: n, ...sent.place });
      this.#emit({ ph: 'f', bp: 'e', name: sent.name, id: n, ...place });
    }
    const hasEnded = event.type === 'network/delivered' || event.type === 'network/lost';
    if (hasEnded && --sent.copies === 0) this.#inFlight.delete(idText(event.sent));
  }

  /** Emits spans for the activities that take time: operations, queuing, CPU work, disk writes, leadership and outages. */
  #span(track: Track, { event, n }: JournalRecord, ts: Micros): void {
    const open = (key: string, name: string, since = ts): void => {
      this.#close(track, key, ts);
      const { pid } = track;
      const id = `0x${n.toString(16)}`;
      track.open.set(key, { name, id });
      this.#emit({ ph: 'b', name, id2: { local: id }, pid, tid: pid, ts: since, args: {} });
    };
    const close = (key: string): void => this.#close(track, key, ts);
    switch (event.type) {
      case 'client/op-started':
        return open(`op ${event.op}`, requestWords(event.request));
      case 'client/op-ended':
        return close(`op ${event.op}`);
      case 'cpu/queued':
        return open(`queue ${event.client} ${event.request}`, 'in the queue');
      case 'cpu/served':
        open('processor', 'on the processor', Math.max(0, ts - event.cost));
        close('processor');
        return close(`queue ${event.client} ${event.request}`);
      case 'cpu/dropped':
        return close(`queue ${event.client} ${event.request}`);
      case 'disk/write-started':
        return open(`write ${event.queue} ${event.write}`, `${event.queue} disk write`);
      case 'disk/durable':
        return close(`write ${event.queue} ${event.write}`);
      case 'raft/became-leader':
        return open(`region ${event.region}`, `leads Region ${event.region}`);
      case 'raft/became-follower':
      case 'raftstore/peer-destroyed':
        return close(`region ${event.region}`);
      case 'node/killed':
      case 'node/panicked':
      case 'node/destroyed':
        for (const key of track.open.keys()) close(key);
        return open('outage', 'down');
      case 'node/paused':
        return open('outage', 'paused');
      case 'node/booted':
      case 'node/resumed':
        return close('outage');
      default:
        return undefined;
    }
  }

  #close({ open, pid }: Track, key: string, ts: Micros): void {
    const span = open.get(key);
    if (span === undefined) return;
    open.delete(key);
    this.#emit({ ph: 'e', name: span.name, id2: { local: span.id }, pid, tid: pid, ts, args: {} });
  }
}

/** Returns the name of a record's slice. `message` is the name of the message that was delivered or lost, if any. */
function nameOf({ at, event }: JournalRecord, world: World, message = ''): string {
  if (event.type === 'network/sent') return `send ${rpcName(event.message)}`;
  if (event.type === 'network/delivered') return `receive ${message}`;
  if (event.type === 'network/lost') return `lose ${message}`;
  return event.type === 'command/given' ? earlierMark(world, at, event.command).text : event.type;
}
