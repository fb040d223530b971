// Exports a range of the space-time diagram as a Mermaid sequence diagram. People put it on slides, so everything except
// Mermaid's keywords is translated.

import { clipped, escapeControls } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { PD_NODE, type Micros } from '../../../tikv/ids.ts';
import { clock, duration, nameAmong } from '../../state/format.ts';
import type { Interval } from '../../topics/journal/search.ts';
import { lanesOf, regionsOf, type Diagram, type DiagramItem } from './diagram.ts';
import { excerptOf } from './excerpt.ts';
import { silencesOf } from './time-axis.ts';

/** The maximum number of items to export. Mermaid rejects text over 50,000 characters, and a slide holds far less. */
const MAX_ITEMS = 240;
const LONGEST_TEXT = 60;
const LONGEST_ESCAPED = 150;

/** Escapes anything that Mermaid could read as syntax, markup or a formula, so that keys and values stay plain text. */
const withEntities = (text: string): string =>
  text.replace(/[^\p{L}\p{N} ,.?=()'’…-]/gu, (char) => `#${char.codePointAt(0)};`);

function escaped(text: string): string {
  const visible = escapeControls(text);
  let limit = LONGEST_TEXT;
  while (withEntities(clipped(visible, limit)).length > LONGEST_ESCAPED) limit--;
  return withEntities(clipped(visible, limit));
}

// Untranslated: this is Mermaid's syntax.
const noteOver = (lanes: string, text: string): string => `Note over ${lanes}: ${text}`;

function lineOf(
  item: DiagramItem,
  { to }: Interval,
  allLanes: string,
  namesRegions: boolean,
): string {
  const region = namesRegions && item.region !== null ? `R${item.region} ` : '';
  const text = `${region}${escaped(item.label)}`;
  if (item.type === 'mark') return noteOver(item.lane ?? allLanes, text);
  const stroke = item.kind.endsWith('answer') ? '--' : '-';
  const arrow = (head: string, label: string): string =>
    `${item.from}${stroke}${head}${item.to}: ${label}`;
  if (item.end === null || item.end.at > to)
    return arrow(')', t('{label} (in flight)', { label: text }));
  return item.end.lost ? arrow('x', t('{label} (lost)', { label: text })) : arrow('>>', text);
}

/** Returns the Mermaid source for a time range of the diagram. Messages are listed in sending order. */
export function mermaidOf(diagram: Diagram, range: Interval): string {
  const { span, items, omitted } = excerptOf(diagram, range, MAX_ITEMS);
  const used = lanesOf(items);
  const lanes = used.length > 0 ? used : [PD_NODE];
  const allLanes = [...new Set([lanes[0], lanes.at(-1)])].join(',');
  const namesRegions = regionsOf(items).length > 1;
  // Untranslated: this is Mermaid's syntax.
  const lines = lanes.map((node) => `participant ${node} as ${nameAmong(lanes, node)}`);
  const note = (text: string): void => void lines.push(noteOver(allLanes, text));
  const silences = silencesOf(items, span);
  const noteSilencesBefore = (at: Micros): void => {
    while (silences[0] !== undefined && silences[0].to <= at) {
      const silence = silences.shift()!;
      const beats = diagram.heartbeatsIn(silence);
      const time = duration(silence.to - silence.from);
      note(
        beats === 0
          ? t('{time} later', { time })
          : t(
              '{time} later, after {beats, plural, one {# routine message} other {# routine messages}}',
              { time, beats },
            ),
      );
    }
  };
  const from = clock(span.from);
  const to = clock(span.to);
  note(
    omitted === 0
      ? t('{from} s to {to} s', { from, to })
      : t('{from} s to {to} s, without {omitted, number} earlier messages and events', {
          from,
          to,
          omitted,
        }),
  );
  for (const item of items) {
    noteSilencesBefore(item.at);
    lines.push(lineOf(item, span, allLanes, namesRegions));
  }
  noteSilencesBefore(span.to);
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
