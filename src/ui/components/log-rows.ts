// The event log as data: which lines pass the filter, which nodes have a column, and where in a row its marks stand. Pure.

import { lineText, type Family, type Line } from '../../projections/topics/wording/line.ts';
import { nodeRank, type NodeId, type RegionId } from '../../tikv/ids.ts';

export interface LogFilter {
  /** Null: all of them. */
  readonly families: readonly Family[] | null;
  /** Null: all nodes. */
  readonly node: NodeId | null;
  readonly region: RegionId | null;
  /** As typed; without it, everything. */
  readonly text: string;
}

export const EVERYTHING: LogFilter = { families: null, node: null, region: null, text: '' };

const isEverything = ({ families, node, region, text }: LogFilter): boolean =>
  families === null && node === null && region === null && text.trim() === '';

/** A client's line belongs to no single Region, so it passes for each one that its operation needs. */
function regionTest(lines: readonly Line[], region: RegionId | null): (line: Line) => boolean {
  if (region === null) return () => true;
  const ops = new Set(lines.filter((line) => line.opRegions?.includes(region)).map(({ op }) => op));
  return (line) => (line.region === null ? ops.has(line.op) : line.region === region);
}

/** The same lines where the filter lets all of them through. */
export function filtered(lines: readonly Line[], filter: LogFilter): readonly Line[] {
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

/** The Region to be named before a line's words; null: there is none, or the words name it themselves. */
export const regionBefore = ({ region, namesRegion }: Line): RegionId | null =>
  namesRegion ? null : region;

/** One for each node, in the order of the picture: stores, PD, clients. */
export const columnsOf = (nodes: readonly NodeId[]): NodeId[] => {
  const weight = (node: NodeId) => (node.startsWith('s') ? 0 : node.startsWith('pd') ? 1 : 2);
  return nodes.toSorted((a, b) => weight(a) - weight(b) || nodeRank(a) - nodeRank(b));
};

export interface RowMarks {
  /** The column of the one who acts; null: nobody in particular. */
  readonly acts: number | null;
  /** The columns of those whom it is about besides. */
  readonly others: readonly number[];
}

export function marksOf(line: Line, columns: readonly NodeId[]): RowMarks {
  const places = line.nodes.map((node) => columns.indexOf(node)).filter((place) => place >= 0);
  const [acts = null, ...others] = places;
  return { acts, others: [...new Set(others)].filter((place) => place !== acts) };
}

/** Rows to draw of many: the ones in view, and some around. Beyond the end it is the end. */
export function rowsInView(
  scroll: { readonly top: number; readonly height: number },
  rowHeight: number,
  count: number,
): { readonly from: number; readonly to: number } {
  const fit = Math.ceil(scroll.height / rowHeight);
  const first = Math.min(Math.floor(scroll.top / rowHeight), Math.max(0, count - fit));
  return { from: Math.max(0, first - AROUND), to: Math.min(count, first + fit + AROUND) };
}

const AROUND = 8;
