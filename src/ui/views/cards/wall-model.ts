// What cards show on the wall: the newest writes, or, once there are several Regions, which of them each store has and leads.

import type { ReactNode } from 'react';
import { fittingLength, lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { lastIndexOf } from '../../../projections/raft/entry.ts';
import { hasEntry } from '../../../projections/raft/writes.ts';
import { isAlive } from '../../../projections/cluster/questions.ts';
import type { LogEntry } from '../../../projections/state/raft.ts';
import { mapRegions } from '../../../projections/cluster/region-map.ts';
import { operationStatus } from '../../../projections/clients/operation-status.ts';
import { series, shown } from '../../../projections/state/format.ts';
import { endedHeadline } from '../../../projections/clients/outcome-words.ts';
import { requestWords } from '../../../projections/clients/request-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { named } from '../../../projections/views/names.ts';
import { sentence } from '../../components/sentence.tsx';
import type { TellerModel } from '../../state/cluster/bank-model.ts';
import { cardsModel, isOpen, type CardsModel, type EntryRow } from './card-model.ts';

/** More are counted. */
const REGIONS_SHOWN = 3;
const ENTRIES_SHOWN = 3;
/** Characters of a key or value that fit a box. */
const LONGEST = 5;

/** The end of a long key tells more than its beginning. */
const short = (text: string): string =>
  lengthInLetters(text) <= LONGEST
    ? text
    : `…${text.slice(-fittingLength(text, LONGEST - 1, 'end'))}`;

function wallModel(world: World, now: Micros, focus: RegionId): CardsModel {
  const model = cardsModel(world, now, focus);
  const regions = mapRegions(world);
  if (regions.length < 2) return model;
  const cards = model.cards.map((card) => {
    const runs = isAlive(world, card.node);
    const replicas = regions.map(({ id }) => world.replicas[card.node]?.[id]);
    const leads = replicas.map((replica) => runs && replica?.role === 'leader');
    const [held, led] = [replicas, leads].map((each) => each.filter(Boolean).length);
    const writes = regions.map(({ id }, i) => ({
      key: t('Region'),
      value: `${id}`,
      age: i,
      has: leads[i] ? ('leads' as const) : replicas[i] ? ('yes' as const) : ('no' as const),
    }));
    const counts = [
      { key: t('has'), value: `${held}`, has: 'yes' as const, age: 0 },
      {
        key: t('leads'),
        value: `${led}`,
        has: led ? ('leads' as const) : ('yes' as const),
        age: 1,
      },
    ];
    return {
      ...card,
      // Of several Regions it may lead some and follow others.
      look: runs ? ('follower' as const) : card.look,
      word: runs && !card.paused ? '' : card.word,
      writes: regions.length > REGIONS_SHOWN ? counts : writes,
      otherKeys: null,
      dial: null,
      ariaLabel: t('{store}: has {count, plural, one {# Region} other {# Regions}}, leads {led}', {
        store: runs ? card.name : series([card.name, card.word]),
        count: held ?? 0,
        led: led ?? 0,
      }),
    };
  });
  return {
    ...model,
    cards,
    title: t('{count, plural, one {# Region} other {# Regions}}', { count: regions.length }),
    sentences: [],
  };
}

const whatOf = ({ content }: LogEntry): string =>
  content.type === 'put'
    ? `${short(shown(content.key))} ${short(shown(content.value))}`
    : content.type;

const rowWords = ({ index, term, what, has }: EntryRow): string =>
  isOpen({ has })
    ? t('entry {index} of term {term}: {what} (not committed)', { index, term, what })
    : t('entry {index} of term {term}: {what}', { index, term, what });

/** Each store's term and the end of its own log. */
function logsModel(world: World, now: Micros, focus: RegionId): CardsModel {
  const model = wallModel(world, now, focus);
  if (mapRegions(world).length > 1) return model;
  const cards = model.cards.map((card) => {
    const replica = world.replicas[card.node]?.[focus];
    if (replica === undefined) return card;
    const rows = replica.log.entries
      .filter(({ index }) => index <= lastIndexOf(world, replica))
      .slice(-ENTRIES_SHOWN)
      .map((entry) => ({
        index: entry.index,
        term: entry.term,
        what: whatOf(entry),
        has: hasEntry(world, replica, entry),
      }));
    const log = { term: replica.term, rows };
    // After a snapshot a store has data and no entries.
    if (rows.length === 0) return { ...card, log };
    return {
      ...card,
      log,
      writes: [],
      otherKeys: 0,
      ariaLabel: series([
        card.name,
        card.word,
        t('term {term}', { term: log.term }),
        ...rows.map(rowWords),
      ]),
    };
  });
  return { ...model, cards };
}

/** A lesson that was written for the Ring speaks of terms and entries; the others speak of keys. */
export const wallModelOf = (scene: Scene | null) =>
  scene === null || named(scene.picture).isPlain ? wallModel : logsModel;

/** Below the cards: each client's newest request, and what dashes mean while there are any. */
export function footOf(world: World, { cards }: CardsModel) {
  const clients = Object.values(world.clients).flatMap(({ node, open, ended, load }) => {
    if (!isAlive(world, node)) return t('{node} is down', { node });
    if (load !== null) return t('{node} keeps sending requests', { node });
    const last = open.at(-1) ?? ended.at(-1);
    if (last === undefined) return [];
    const status = operationStatus(last);
    if (status.kind === 'abandoned') return [];
    return 'outcome' in status
      ? endedHeadline(node, { ...last, outcome: status.outcome })
      : t('{node} is trying to {request}', { node, request: requestWords(last.request) });
  });
  const dashes = cards.some(({ writes, log }) => [...writes, ...(log?.rows ?? [])].some(isOpen));
  return { clients: clients.join(' · '), dashes };
}

/** A client in one line, where `rest` wraps all but its name. Nobody is invited to act: a wall and paper have no buttons. */
export function tellerLine(
  { client, dead, tone, words, isRead }: TellerModel,
  rest: (content: ReactNode) => ReactNode = (content) => content,
): ReactNode {
  if (dead) return sentence('<strong>{client}</strong><rest> is dead</rest>', { client, rest });
  if (tone === 'quiet')
    return sentence('<strong>{client}</strong><rest> is ready</rest>', { client, rest });
  return isRead
    ? sentence('<strong>{client}</strong><rest> {words}</rest>', { client, words, rest })
    : sentence('<strong>{client}</strong><rest>: transaction {words}</rest>', {
        client,
        words,
        rest,
      });
}
