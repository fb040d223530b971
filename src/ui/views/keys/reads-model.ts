// What a read of a raw key waits for: the end of each replica's log, the value in its data, and the read's progress.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { isAlive, replicasOf } from '../../../projections/cluster/questions.ts';
import { mapRegions, regionAt } from '../../../projections/cluster/region-map.ts';
import { standingOf, type Standing } from '../../../projections/raft/replica-status.ts';
import type { Operation, Try } from '../../../projections/state/clients.ts';
import { capital, nodeName, shown } from '../../../projections/state/format.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { LogEntry, Replica } from '../../../projections/state/raft.ts';
import { dataAt } from '../../../projections/state/region-data.ts';
import type { World } from '../../../projections/state/world.ts';
import { answerWords } from '../../../projections/clients/outcome-words.ts';
import { regionErrorWords } from '../../../projections/clients/region-error-words.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { entryWord } from '../../../projections/raft/entry-abbreviation.ts';
import type { ProgressStep } from './picture-parts.tsx';

export interface LogCell {
  readonly index: number;
  readonly text: string;
  readonly term: number | null;
  /** `stored`: it is in the log, and this store does not know that it is committed. */
  readonly state: 'applied' | 'committed' | 'stored' | 'held' | 'missing' | 'trimmed';
}

export interface ReadRow {
  readonly store: NodeId;
  readonly status: Standing;
  readonly term: number;
  readonly cells: readonly LogCell[];
  readonly data: string;
  /** The newest call of the read went here. */
  readonly isAsked: boolean;
}

export interface Reads {
  readonly rows: readonly ReadRow[];
  /** The newest operation on a raw key; null: there was none. */
  readonly head: string | null;
  readonly steps: readonly ProgressStep[];
  readonly readIndex: number | null;
}

const CELLS = 3;

export function readsOf(world: World): Reads {
  const operation = Object.values(world.clients)
    .flatMap(({ open, ended }) => [...ended.slice(-1), ...open])
    .filter(({ request }) => request.type === 'get' || request.type === 'put')
    .toSorted((a, b) => a.op - b.op)
    .at(-1);
  const key = operation !== undefined && 'key' in operation.request ? operation.request.key : null;
  const replicas = replicasOf(world, regionAt(mapRegions(world), boundOf('raw', key ?? '')) ?? 1);
  const last = Math.max(0, ...replicas.map(({ log }) => log.lastIndex));
  const indexes = Array.from({ length: CELLS }, (_, i) => last - CELLS + 1 + i);
  const first = Math.min(...replicas.map(({ log }) => log.firstIndex));
  const tried = operation?.request.type === 'get' ? operation.tries?.at(-1) : undefined;
  const rows = replicas.map((replica) => ({
    store: replica.store,
    status: standingOf(world, replica),
    term: replica.term,
    cells: indexes.filter((index) => index >= first).map((index) => cellOf(world, replica, index)),
    data: key === null ? t('empty') : dataWords(world, replica, key),
    isAsked: tried?.store === replica.store,
  }));
  if (operation === undefined || key === null)
    return { rows, head: null, steps: [], readIndex: null };
  const { client, request, outcome } = operation;
  const asked = replicas.find(({ store }) => store === tried?.store);
  const steps = tried && asked ? stepsOf(world, operation, tried, asked) : [];
  const answer = outcome === null ? null : answerWords(outcome, operation.setback);
  if (answer !== null)
    steps.push({
      text: t('{client} gets its answer: {answer}', { client, answer }),
      state: outcome?.status === 'ok' ? 'done' : 'failed',
    });
  const head =
    request.type === 'put'
      ? t('{client} writes {key} = {value}', {
          client,
          key: shown(key),
          value: shown(request.value),
        })
      : tried
        ? t('{client} reads {key} from {store}', {
            client,
            key: shown(key),
            store: nodeName(tried.store),
          })
        : t('{client} reads {key}', { client, key: shown(key) });
  return { rows, head, steps, readIndex: tried?.readIndex ?? null };
}

function cellOf(world: World, replica: Replica, index: number): LogCell {
  const { log, store, region, commit, applied, persistedIndex } = replica;
  const entry = isAlive(world, store) || index <= persistedIndex ? entryAt(log, index) : null;
  if (entry !== null) {
    const state = index <= applied ? 'applied' : index <= commit ? 'committed' : 'stored';
    return { index, text: entryText(entry), term: entry.term, state };
  }
  const isHeld = world.flights.some(
    ({ to, heldAt, message }) =>
      heldAt !== null &&
      to === store &&
      message.type === 'raft' &&
      message.regionId === region &&
      message.message.msgType === 'MsgAppend' &&
      message.message.entries.some((each) => each.index === index),
  );
  const state =
    index < log.firstKept ? 'trimmed' : isHeld && isAlive(world, store) ? 'held' : 'missing';
  return { index, text: '', term: null, state };
}

function entryText({ content }: LogEntry): string {
  if (content.type === 'put') return `${shown(content.key)} = ${shown(content.value)}`;
  return content.type === 'empty' ? t('empty') : entryWord(content);
}

/** The world keeps only the newest data, so the value on a replica that lags is read from its log. */
function dataWords(world: World, { region, applied, log }: Replica, key: Bytes): string {
  const words = (value: Bytes | null) =>
    value === null ? t('no {key}', { key: shown(key) }) : `${shown(key)} = ${shown(value)}`;
  const state = world.regions[region];
  if (state !== undefined && state.applied === applied) return words(dataAt(state, key));
  const content = log.entries.findLast(
    (each) => each.index <= applied && 'key' in each.content && each.content.key === key,
  )?.content;
  if (content?.type === 'put') return words(content.value);
  return content?.type === 'delete' ? words(null) : t('as of entry {applied}', { applied });
}

const step = (text: string, isDone: boolean): ProgressStep => ({
  text,
  state: isDone ? 'done' : 'waiting',
});

function stepsOf(
  world: World,
  { client, tries = [] }: Operation,
  tried: Try,
  replica: Replica,
): ProgressStep[] {
  const { failure, readIndex, round, isReplicaRead } = tried;
  const name = nodeName(replica.store);
  const steps: ProgressStep[] = [];
  if (replica.role === 'leader') {
    const { term, commit, log } = replica;
    const isOwn = (entryAt(log, commit)?.term ?? term) === term;
    steps.push(
      step(
        isOwn
          ? t('{name} has committed an entry of its term, {term}', { name, term })
          : t('{name} has not yet committed any entry of its term, {term}', { name, term }),
        isOwn,
      ),
    );
    if (isOwn && failure === undefined)
      steps.push(
        step(
          readIndex === undefined
            ? t('{name} must make sure that it still leads', { name })
            : t('{name} has made sure that it still leads', { name }),
          readIndex !== undefined,
        ),
      );
  } else if (isReplicaRead && (round !== undefined || readIndex !== undefined)) {
    steps.push(
      step(
        readIndex === undefined
          ? t('{name} asks the leader for a read index', { name })
          : t('{name} asks the leader for a read index, and gets {readIndex}', { name, readIndex }),
        readIndex !== undefined,
      ),
    );
    const isComing = world.flights.some(
      ({ kind, to }) => kind === 'read-index-answer' && to === replica.store,
    );
    const { applied } = replica;
    if (readIndex !== undefined && applied >= readIndex)
      steps.push(step(t('{name} has applied entry {readIndex}', { name, readIndex }), true));
    else if (readIndex !== undefined && !isComing)
      steps.push(
        step(
          t('{name} has applied up to {applied}, and waits for entry {readIndex}', {
            name,
            applied,
            readIndex,
          }),
          false,
        ),
      );
  }
  const failed = failure === undefined && readIndex === undefined ? tries.at(-2) : tried;
  const error = failed?.failure;
  if (failed === undefined || error === undefined) return steps;
  const who = nodeName(failed.store);
  const what =
    error.type === 'unreachable' || error.type === 'timed-out'
      ? t('{who} did not answer', { who })
      : t('{who} rejected the read: {regionError}', { who, regionError: regionErrorWords(error) });
  const refusal = {
    text: t('{what}. {client} tries again', { what: capital(what), client }),
    state: 'failed',
  } as const;
  return failed === tried && steps[0]?.state !== 'done' ? [...steps, refusal] : [refusal, ...steps];
}
