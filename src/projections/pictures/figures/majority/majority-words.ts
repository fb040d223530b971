// Produces the text on the Majority figure's cards, and the figure's description for screen readers.

import { paragraph, t } from '../../../../language/translate.ts';
import { roleLabel } from '../../../topics/raft/replica-words.ts';
import { nodeName, nodeNames, series, shown } from '../../../state/format.ts';
import type { Hue } from '../kit/figure.ts';
import type { StoreCard } from './majority-cards.ts';
import { exchangeSentence } from './majority-exchange.ts';
import { shows, type MajorityFacts, type LatestRequest } from './majority-facts.ts';
import { outlinesOf, overlapOf } from './majority-outlines.ts';

/** A colored line of text. */
export interface CardRemark {
  readonly text: string;
  readonly hue: Hue;
}

/** A store's status label. A pre-candidate is shown as a candidate, because early lessons do not cover pre-vote. */
export function statusWord(facts: MajorityFacts, { status }: StoreCard): string {
  if (status === 'destroyed') return t('lost');
  if (status === 'tombstone' && shows(facts, 'tombstones')) return t('tombstone');
  if (status === 'tombstone' || status === 'vacant') return t('no replica');
  return roleLabel(status === 'pre-candidate' ? 'candidate' : status);
}

/** Returns a store's most serious problem, apart from its status. */
export function remarkOf(facts: MajorityFacts, card: StoreCard): CardRemark | null {
  const { isCutOff, cannotReach, reaches, check, copy, atPd } = card;
  if (isCutOff) return { text: t('cut off'), hue: 'fault' };
  if (shows(facts, 'pd') && (atPd === 'Disconnected' || atPd === 'Down'))
    return { text: t('PD: {state}', { state: atPd }), hue: 'fault' };
  if (shows(facts, 'values') && copy?.state === 'open')
    return { text: t('not committed'), hue: 'replication' };
  if (card.isInstalling) return { text: t('installs a snapshot'), hue: 'replication' };
  if (shows(facts, 'hashes') && check?.isEqual === false)
    return { text: t('differs from the leader'), hue: 'fault' };
  // With two leaders, every store is cut off from one of them, so it is more useful to list those it can reach.
  const others = facts.cards.filter((other) => other !== card && other.reaches !== null);
  if (facts.leaders.length > 1 && reaches?.length && reaches.length < others.length)
    return { text: t('reaches only {stores}', { stores: nodeNames(reaches) }), hue: 'fault' };
  if (cannotReach !== null && facts.leaders.length <= 1)
    return { text: t('no link to {store}', { store: nodeName(cannotReach) }), hue: 'fault' };
  const hasMissed = shows(facts, 'values') && copy?.state === 'missed';
  return hasMissed ? { text: t('lacks the write'), hue: 'cloth' } : null;
}

/** Returns a card's extra lines, one for each enabled part of the figure. */
export function detailsOf(facts: MajorityFacts, { zone, delay, peer, check }: StoreCard): string[] {
  return [
    shows(facts, 'zones') && (zone === null ? t('no label') : t('zone {zone}', { zone })),
    shows(facts, 'delays') && delay !== null && t('{ms} ms', { ms: Math.round(delay / 1000) }),
    shows(facts, 'peers') && peer !== null && t('peer {peer}', { peer }),
    shows(facts, 'hashes') &&
      check !== null &&
      t('hash {hash}', { hash: (check.hash >>> 0).toString(16).padStart(8, '0') }),
  ].filter((line) => line !== false);
}

/** Returns the text to show in place of the data when a store has none. */
export function placeholderText(facts: MajorityFacts, { status }: StoreCard): string | null {
  if (status === 'destroyed') return t('Its keys are gone.');
  if (status === 'tombstone' && shows(facts, 'tombstones')) return t('Its replica was deleted.');
  if (status === 'empty') return t('no data yet');
  return null;
}

export function requestRemark({ type, status, ...request }: LatestRequest): CardRemark {
  const key = shown(request.key);
  const value = request.value === null ? t('nothing') : shown(request.value);
  const hue = status === 'ok' ? 'commit' : status === 'failed' ? 'fault' : 'lock';
  const text =
    type === 'put'
      ? t(
          '{status, select, ok {Wrote {key} = {value}} open {Waits to write {key} = {value}} failed {Could not write {key} = {value}} other {{key} = {value}: outcome unknown}}',
          { status, key, value },
        )
      : t(
          '{status, select, ok {Read {key} = {value}} open {Waits to read {key}} other {Could not read {key}}}',
          { status, key, value },
        );
  return { text, hue };
}

export function moveRemark({ move }: MajorityFacts): CardRemark {
  if (move === null) return { text: t('Moves no replica'), hue: 'cloth' };
  const from = nodeName(move.from ?? '');
  const to = nodeName(move.to ?? '');
  const hue = 'replication';
  if (move.from === null) return { text: t('Adds a replica on {to}', { to }), hue };
  if (move.to === null) return { text: t('Removes the replica on {from}', { from }), hue };
  return { text: t('Moves a replica from {from} to {to}', { from, to }), hue };
}

/** The heading says which Region this is, and what the numbers on the cards mean. */
export function majorityHeading(facts: MajorityFacts): { title: string; about: string } | null {
  const { region, regions } = facts;
  const title = t('Region {region}', { region });
  if (facts.count === null) return null;
  if (shows(facts, 'at-risk'))
    return {
      title,
      about: t('most at risk, of {regions, plural, one {# Region} other {# Regions}}', { regions }),
    };
  if (shows(facts, 'delays')) return { title, about: t('with each delay from the leader') };
  if (regions > 1) return { title, about: t('one of {regions} Regions', { regions }) };
  return shows(facts, 'region') ? { title, about: '' } : null;
}

/** The number of failures that a group of this many replicas can survive. */
export const spareOf = (replicas: number): number => Math.floor((replicas - 1) / 2);

/** Returns the replica counts to compare side by side: from 1 up to the number of stores, but at least 3 and at most 7. */
export const stackSizes = ({ stores }: MajorityFacts): number[] =>
  Array.from({ length: Math.max(3, Math.min(7, stores)) }, (_, i) => i + 1);

function cardSentence(facts: MajorityFacts, card: StoreCard): string {
  const value = shows(facts, 'values') ? (card.copy?.value ?? null) : null;
  const details = [
    statusWord(facts, card),
    ...detailsOf(facts, card),
    value === null
      ? ''
      : t('{key} = {value}', { key: shown(facts.key ?? ''), value: shown(value) }),
    remarkOf(facts, card)?.text ?? '',
  ];
  return t('{who}: {what}.', { who: nodeName(card.store), what: series(details.filter(Boolean)) });
}

const stacksText = (facts: MajorityFacts): string =>
  paragraph(
    stackSizes(facts).map((replicas) =>
      t(
        '{replicas, plural, one {# replica survives} other {# replicas survive}} {spare, plural, =0 {no failure} one {# failure} other {# failures}}.',
        { replicas, spare: spareOf(replicas) },
      ),
    ),
  );

export function majorityText(facts: MajorityFacts, isSecret: boolean): string[] {
  const { request, exchange } = facts;
  const heading = majorityHeading(facts);
  const both = isSecret ? [] : (overlapOf(facts) ?? []);
  const remarkLine = (who: string, { text }: CardRemark): string =>
    t('{who}: {what}.', { who, what: text });
  return [
    heading && t('The figure shows {region}.', { region: heading.title }),
    ...facts.cards.map((card) => cardSentence(facts, card)),
    ...outlinesOf(facts).map(({ sentence }) => sentence),
    exchange === null || isSecret ? null : exchangeSentence(exchange),
    both.length === 0
      ? null
      : t('{stores} {count, plural, one {is} other {are}} in both groups, so the write survives.', {
          stores: nodeNames(both),
          count: both.length,
        }),
    request !== null && shows(facts, 'client')
      ? remarkLine(nodeName(request.client), requestRemark(request))
      : null,
    shows(facts, 'pd') ? remarkLine(t('PD'), moveRemark(facts)) : null,
    shows(facts, 'stacks') && !isSecret ? stacksText(facts) : null,
  ].filter((line) => line !== null);
}
