// Builds the legend under a rule's code, which says what each name means and which store each peer is on.

import { builtInExercises } from '../../../exercises/catalog.ts';
import { paragraph, t, translatePhrase } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { storeOfPeer } from '../../../projections/topics/cluster/region.ts';
import type { Query } from '../../../projections/topics/journal/search.ts';
import { regionAt } from '../../../projections/topics/raft/past-state.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import {
  factIs,
  type CodePiece,
  type RuleCode,
} from '../../../projections/topics/rules/rule-code.ts';
import type { JournalRecord } from '../../../sim/record.ts';

export interface Meaning {
  readonly name: string;
  readonly about: string;
}

/** Returns a legend entry for each of the rule's inputs, in order of first use. `code` is null for a hidden rule. */
export function meaningsOf(
  pieces: readonly CodePiece[],
  code: RuleCode | null,
  { override }: Decision,
): Meaning[] {
  // A student's answer uses the exercise's names for the rule's inputs, so prefer the exercise's explanations of them.
  const exercise =
    override?.type === 'written'
      ? builtInExercises().find(({ rule }) => rule === override.name)
      : undefined;
  const declared = (code?.facts ?? [])
    .filter(({ comment }) => comment !== '')
    .map(({ name, comment }) => ({
      name,
      about: translatePhrase({ message: comment, values: {} }),
    }));
  const known = [...(exercise?.facts ?? []), ...declared];
  const used = new Set(pieces.map(({ fact }) => fact));
  return [...used].flatMap((fact) => known.find(({ name }) => name === fact) ?? []);
}

/** Returns a legend entry for each shown timestamp that is not a whole number, such as `TS_MAX` or `7½`. */
export function specialValues(pieces: readonly CodePiece[]): Meaning[] {
  const shown = pieces.map(({ text, value }) => value ?? /\bTS_MAX\b/.exec(text)?.[0] ?? '');
  return [...new Set(shown)].flatMap((name) => {
    if (name === 'TS_MAX')
      return { name, about: t('The largest possible timestamp, which is later than all others.') };
    if (!name.endsWith('½')) return [];
    const n = Number.parseInt(name);
    return { name, about: t('A timestamp after {n}, but before the next one from PD.', { n }) };
  });
}

/** Says which store each peer shown in the code is on. Returns an empty string if no peer id is shown. */
export function peerWords(
  pieces: readonly CodePiece[],
  code: RuleCode,
  query: Query,
  record: JournalRecord,
): string {
  const { id, event } = record;
  // A peer may have been removed since the decision, so also search the Region's members as of that time.
  const past =
    'region' in event && typeof event.region === 'number'
      ? regionAt(query, { store: id.node, region: event.region }, record)
      : undefined;
  const regions = [past, ...Object.values(query.world.regions).map(({ region }) => region)];
  const peers = pieces
    .filter(({ fact }) => fact !== null && factIs('isPeer', code, fact))
    .map(({ value }) => Number(value));
  return paragraph(
    [...new Set(peers)].map((peer) => {
      const [store] = regions.flatMap((region) => storeOfPeer(region, peer) ?? []);
      return store === undefined
        ? null
        : t('Peer {peer} is on {store}.', { peer, store: nodeName(store) });
    }),
  );
}
