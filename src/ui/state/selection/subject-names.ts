// Names a selection or a subject of “Why?” for a link, as in `op-4` or `vote-s2-r1`, and finds it again in the linked run.
// These names are in people's links, so none may change.

import type { WhySubject } from '../../../projections/explanations/why/answer/subject.ts';
import type { CatchUpNeed } from '../../../projections/state/activity.ts';
import type { World } from '../../../projections/state/world.ts';
import { operation } from '../../../projections/topics/cluster/selectors.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { keyEntity } from './entities.ts';
import type { Selection } from './viewer-store.ts';
import { targetOf, type WhyTarget } from './why-store.ts';

function nameOfSubject(subject: WhySubject): string {
  switch (subject.type) {
    case 'store':
    case 'vote':
    case 'safe-ts':
      return `${subject.type}-${subject.store}-r${subject.region}`;
    case 'catch-up': {
      const need = subject.need === undefined ? '' : `-${subject.need.record}`;
      return `catch-up-${subject.store}-r${subject.region}${need}`;
    }
    case 'out':
      return `out-${subject.stores.join('.')}${subject.stopped === null ? '' : `-r${subject.stopped}`}`;
    case 'tie':
      return `tie-r${subject.region}-${subject.term}`;
    case 'nothing-lost':
    case 'route':
      return `${subject.type}-r${subject.region}`;
    case 'region':
      return `leader-r${subject.region}`;
    case 'entry':
      return `entry-${subject.index}-r${subject.region}`;
    case 'member':
      return `member-${subject.member}`;
    case 'client':
      return `client-${subject.client}`;
    case 'transaction':
      return `txn-${subject.name}`;
    case 'message':
      return `message-${subject.sent.node}#${subject.sent.n}`;
    case 'event':
      return nameOfTarget(targetOf(subject));
    case 'traffic':
    case 'operation':
    case 'key':
    case 'link':
      return nameOfTarget(subject);
  }
}

function nameOfTarget(target: WhyTarget): string {
  switch (target.type) {
    case 'subject':
      return nameOfSubject(target.subject);
    case 'traffic':
      return 'traffic';
    case 'node':
      return `node-${target.node}`;
    case 'message':
      return `message-${target.id}`;
    case 'entry':
      return `entry-${target.index}`;
    case 'key':
      return `${target.space ?? 'key'}-${target.key}`;
    case 'transaction':
      return `start-ts-${target.startTs}`;
    case 'dying':
      return `dying-${target.client}`;
    case 'event':
      return `event-${target.key}`;
    case 'operation':
      return `op-${target.op}`;
    case 'region':
      return `region-r${target.region}`;
    case 'link':
      return `${target.both ? 'links' : 'link'}-${target.from}-${target.to}`;
  }
}

/** A target that was chosen in a list starts with the number of that line's record. The line's words stay out of the link. */
export const nameOf = (target: WhyTarget): string =>
  (target.via === undefined ? '' : `line-${target.via.n}-`) + nameOfTarget(target);

/** The fields of a name, by the placeholders of its form. */
interface Fields {
  readonly node: NodeId;
  readonly other: NodeId;
  readonly nodes: readonly NodeId[];
  readonly region: number;
  readonly number: number;
  readonly text: string;
}

const PLACEHOLDERS: Readonly<Record<string, string>> = {
  NODE: String.raw`(?<node>[a-z]+\d+)`,
  OTHER: String.raw`(?<other>[a-z]+\d+)`,
  NODES: String.raw`(?<nodes>[a-z\d.]+)`,
  REGION: String.raw`r(?<region>\d{1,9})`,
  NUMBER: String.raw`(?<number>\d{1,16})`,
  BYTES: String.raw`(?<text>[\x00-\xff]*)`,
  TEXT: '(?<text>.{1,80})',
};

const about = (subject: WhySubject): WhyTarget => ({ type: 'subject', subject });

function needAt(world: World, record: number): CatchUpNeed | undefined {
  const known = [...world.returning, ...world.history.filter((item) => item.type === 'caught-up')];
  return [...world.snapshotNeeds, ...known.map(({ need }) => need)].find(
    (need) => need?.record === record,
  );
}

const FORMS: Readonly<Record<string, (fields: Fields, world: World) => WhyTarget | null>> = {
  traffic: () => ({ type: 'traffic' }),
  'node-NODE': ({ node }) => ({ type: 'node', node }),
  'message-TEXT': ({ text }) => ({ type: 'message', id: text }),
  'entry-NUMBER': ({ number }) => ({ type: 'entry', index: number }),
  'key-BYTES': ({ text }) => keyEntity(text),
  'raw-BYTES': ({ text }) => keyEntity(text, 'raw'),
  'start-ts-NUMBER': ({ number }) => ({ type: 'transaction', startTs: number }),
  'dying-NODE': ({ node }) => ({ type: 'dying', client: node }),
  'event-TEXT': ({ text }, world) =>
    Number.parseInt(text) < world.records ? { type: 'event', key: text } : null,
  'op-NUMBER': ({ number }, world) => operation(world, number) && { type: 'operation', op: number },
  'region-REGION': ({ region }) => ({ type: 'region', region }),
  'link-NODE-OTHER': ({ node, other }) => ({ type: 'link', from: node, to: other }),
  'links-NODE-OTHER': ({ node, other }) => ({ type: 'link', from: node, to: other, both: true }),
  'store-NODE-REGION': ({ node, region }) => about({ type: 'store', store: node, region }),
  'vote-NODE-REGION': ({ node, region }) => about({ type: 'vote', store: node, region }),
  'safe-ts-NODE-REGION': ({ node, region }) => about({ type: 'safe-ts', store: node, region }),
  'catch-up-NODE-REGION': ({ node, region }) => about({ type: 'catch-up', store: node, region }),
  'catch-up-NODE-REGION-NUMBER': ({ node, region, number }, world) =>
    about({ type: 'catch-up', store: node, region, need: needAt(world, number) }),
  'out-NODES': ({ nodes }) => about({ type: 'out', stores: nodes, stopped: null }),
  'out-NODES-REGION': ({ nodes, region }) => about({ type: 'out', stores: nodes, stopped: region }),
  'tie-REGION-NUMBER': ({ region, number }) => about({ type: 'tie', region, term: number }),
  'nothing-lost-REGION': ({ region }) => about({ type: 'nothing-lost', region }),
  'route-REGION': ({ region }) => about({ type: 'route', region }),
  'leader-REGION': ({ region }) => about({ type: 'region', region }),
  'entry-NUMBER-REGION': ({ number, region }) => about({ type: 'entry', index: number, region }),
  'member-NODE': ({ node }) => about({ type: 'member', member: node }),
  'client-NODE': ({ node }) => about({ type: 'client', client: node }),
  'txn-TEXT': ({ text }) => about({ type: 'transaction', name: text }),
};

function findTarget(name: string, world: World): WhyTarget | null {
  for (const [form, build] of Object.entries(FORMS)) {
    const pattern = form.replaceAll(/[A-Z]+/g, (placeholder) => PLACEHOLDERS[placeholder] ?? '');
    const match = new RegExp(`^${pattern}$`).exec(name);
    if (match === null) continue;
    const { node = '', other = '', nodes: listed, region, number, text = '' } = match.groups ?? {};
    const nodes = listed?.split('.') ?? [node, other].filter(Boolean);
    if (!nodes.every((each) => Object.hasOwn(world.nodes, each))) return null;
    return build(
      { node, other, nodes, region: Number(region), number: Number(number), text },
      world,
    );
  }
  return null;
}

export const isSelection = (target: WhyTarget): target is Selection =>
  target.type !== 'traffic' && target.type !== 'subject';

/** Returns null if the name is malformed or the run lacks its subject. `wordsOf` finds the words of a record's line. */
export function targetNamed(
  name: string,
  world: World,
  wordsOf: (n: number, selection: Selection) => string | undefined,
): WhyTarget | null {
  const [, line, rest = name] = /^line-(\d{1,15})-(.*)$/s.exec(name) ?? [];
  const target = findTarget(rest, world);
  if (target === null || line === undefined || !isSelection(target)) return target;
  const text = wordsOf(Number(line), target);
  return text === undefined ? null : { ...target, via: { n: Number(line), text } };
}
