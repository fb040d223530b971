// Parses the arguments that name a zone, such as `zone=west`, alone or in place of a node.

import { paragraph, t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import type { NodeFault } from '../commands/zone-fault.ts';
import { advice } from '../../projections/topics/wording/advice.ts';
import { LABEL } from './pd.ts';
import { anyNode, toAction, type LineAction } from './verb.ts';

export const zonesOf = ({ names }: Args): string[] => [...(names.zones?.().keys() ?? [])];

/** Parses a zone name. `zone=` is optional for an existing zone, unless the name could be mistaken for a node. */
export function zoneNamed(word: string, args: Args): string | null {
  const [, key, value = null] = LABEL.exec(word) ?? [];
  if (key?.toLowerCase() === 'zone') return value;
  if (/^(?:leader|pd|(?:s|c|pd)?\d+)$/i.test(word)) return null;
  return zonesOf(args).find((zone) => zone.toLowerCase() === word.toLowerCase()) ?? null;
}

export function isZoneNext(args: Args): boolean {
  const word = args.peek() ?? '';
  return word === 'zone' || word.includes('=') || zoneNamed(word, args) !== null;
}

export function takeZone(args: Args): string {
  const words = zonesOf(args).map((zone) => `zone=${zone}`);
  const token = args.take('zone', { type: 'words', words });
  const zone = zoneNamed(token.text, args);
  if (zone !== null) return zone;
  throw new LineProblem(
    t('`{word}` is not a zone. Write it like zone=east.', { word: token.text }),
    token,
  );
}

export const emptyZoneWords = (zone: string): string =>
  paragraph([
    t('No node is in zone {zone} yet.', { zone }),
    advice('store', t('To put one there: store label s1 zone={zone}', { zone })),
  ]);

export function noSuchZone(
  zone: string,
  args: Args,
  place: Pick<Token, 'from' | 'to'>,
): LineProblem {
  const zones = zonesOf(args);
  const reason =
    zones.length === 0
      ? emptyZoneWords(zone)
      : t('There is no zone {zone}. Zones: {zones}.', { zone, zones: series(zones) });
  return new LineProblem(reason, place);
}

/** Parses a node or a zone, and then calls `readFault` for the rest of the line. */
export function onNodeOrZone(args: Args, readFault: () => NodeFault): LineAction {
  if (!isZoneNext(args)) {
    const node = anyNode(args);
    return toAction({ ...readFault(), node });
  }
  const place = args.place();
  const zone = takeZone(args);
  if (!zonesOf(args).includes(zone)) throw noSuchZone(zone, args, place);
  return { type: 'try', request: { type: 'zone-fault', zone, fault: readFault() } };
}
