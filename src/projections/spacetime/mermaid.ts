// A range of the space-time diagram as a Mermaid sequence diagram.

import { PD_NODE, type Micros } from '../../tikv/ids.ts';
import { clock, commas, duration, nameAmong, plural } from '../state/format.ts';
import type { Span } from '../why/search.ts';
import { lanesOf, regionsOf, type Diagram, type Item } from './diagram.ts';
import { excerptOf } from './excerpt.ts';
import { silencesOf } from './time-axis.ts';

/** Mermaid refuses a text of more than 50,000 characters, and a slide is full long before that. */
const MOST_IN_MERMAID = 240;
const LONGEST_TEXT = 60;
const LONGEST_ESCAPED = 150;

/** Anything that could be syntax, markup or a formula becomes an entity, so keys and values stay text. */
function escaped(text: string): string {
  let result = '';
  let length = 0;
  for (const char of text) {
    if (length++ === LONGEST_TEXT || result.length >= LONGEST_ESCAPED) return `${result}…`;
    const visible = /\p{Cc}/u.test(char) ? '\ufffd' : char;
    result += /[\p{L}\p{N} ,.?=()'’…-]/u.test(visible) ? visible : `#${visible.codePointAt(0)};`;
  }
  return result;
}

function lineOf(item: Item, { to }: Span, everyone: string, namesRegions: boolean): string {
  const region = namesRegions && item.region !== null ? `R${item.region} ` : '';
  const text = `${region}${escaped(item.label)}`;
  if (item.type === 'mark') return `Note over ${item.lane ?? everyone}: ${text}`;
  const stroke = item.kind.endsWith('answer') ? '--' : '-';
  if (item.end === null || item.end.at > to)
    return `${item.from}${stroke})${item.to}: ${text} (in flight)`;
  return item.end.lost
    ? `${item.from}${stroke}x${item.to}: ${text} (lost)`
    : `${item.from}${stroke}>>${item.to}: ${text}`;
}

/** Messages are in the order of their sends. */
export function mermaidOf(diagram: Diagram, range: Span): string {
  const { span, items, omitted } = excerptOf(diagram, range, MOST_IN_MERMAID);
  const used = lanesOf(items);
  const lanes = used.length > 0 ? used : [PD_NODE];
  const everyone = [...new Set([lanes[0], lanes.at(-1)])].join(',');
  const namesRegions = regionsOf(items).length > 1;
  const lines = lanes.map((node) => `participant ${node} as ${nameAmong(lanes, node)}`);
  const note = (text: string): void => void lines.push(`Note over ${everyone}: ${text}`);
  const silences = silencesOf(items, span);
  const noteSilencesBefore = (at: Micros): void => {
    while (silences[0] !== undefined && silences[0].to <= at) {
      const silence = silences.shift()!;
      const beats = diagram.heartbeatsIn(silence);
      const length = duration(silence.to - silence.from);
      note(
        beats === 0 ? `${length} later` : `${length} later, after ${plural(beats, 'heartbeat')}`,
      );
    }
  };
  const cut = omitted === 0 ? '' : `, without ${commas(omitted)} earlier messages and events`;
  note(`${clock(span.from)} s to ${clock(span.to)} s${cut}`);
  for (const item of items) {
    noteSilencesBefore(item.at);
    lines.push(lineOf(item, span, everyone, namesRegions));
  }
  noteSilencesBefore(span.to);
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
