// Computes the event log's layout: which lines pass the filter, which nodes get a column, and where each row's marks go.

import { lineText, type LineFamily, type ListLine } from '../../projections/topics/wording/line.ts';
import { nodeRank, type NodeId, type RegionId } from '../../tikv/ids.ts';

export interface LogFilter {
  /** The event families to show, or null for all. */
  readonly families: readonly LineFamily[] | null;
  /** The node to show, or null for all. */
  readonly node: NodeId | null;
  readonly region: RegionId | null;
  /** The search text as typed. Empty matches everything. */
  readonly text: string;
}

export const EVERYTHING: LogFilter = { families: null, node: null, region: null, text: '' };

const isEverything = ({ families, node, region, text }: LogFilter): boolean =>
  families === null && node === null && region === null && text.trim() === '';

/** Returns a filter for one Region. A client's line has no Region of its own, so it matches any that its operation uses. */
function regionTest(
  lines: readonly ListLine[],
  region: RegionId | null,
): (line: ListLine) => boolean {
  if (region === null) return () => true;
  const ops = new Set(lines.filter((line) => line.opRegions?.includes(region)).map(({ op }) => op));
  return (line) => (line.region === null ? ops.has(line.op) : line.region === region);
}

/** Returns the same array if the filter is empty. */
export function filtered(lines: readonly ListLine[], filter: LogFilter): readonly ListLine[] {
  if (isEverything(filter)) return lines;
  const isOfRegion = regionTest(lines, filter.region);
  const wanted = filter.text.trim().toLowerCase();
  return lines.filter(
    (line) =>
      (filter.families === null || filter.families.includes(line.family)) &&
      (filter.node === null || line.nodes.includes(filter.node)) &&
      isOfRegion(line) &&
      (wanted === '' || lineText(line).toLowerCase().includes(wanted)),
  );
}

/** The Region to show before a line's text, or null if there is none or the text already names it. */
export const regionBefore = ({ region, namesRegion }: ListLine): RegionId | null =>
  namesRegion ? null : region;

/** One column per node, in the same order as in the picture: stores, PD, clients. */
export const logColumnsOf = (nodes: readonly NodeId[]): NodeId[] =>
  nodes.toSorted((a, b) => kindRank(a) - kindRank(b) || nodeRank(a) - nodeRank(b));

function kindRank(node: NodeId): number {
  if (node.startsWith('s')) return 0;
  return node.startsWith('pd') ? 1 : 2;
}

export interface RowMarks {
  /** The column of the acting node, or null if there is none. */
  readonly actor: number | null;
  /** The columns of the other nodes involved. */
  readonly others: readonly number[];
}

export function marksOf(line: ListLine, columns: readonly NodeId[]): RowMarks {
  const indexes = line.nodes.map((node) => columns.indexOf(node)).filter((index) => index >= 0);
  const [actor = null, ...others] = indexes;
  return { actor, others: [...new Set(others)].filter((index) => index !== actor) };
}
