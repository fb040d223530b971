// Chooses which diagram a lesson generated from a run will show, preferring the view that the author has open.

import type { Bytes } from '../../base/bytes.ts';
import {
  familyOf,
  PICTURES,
  replacesCluster,
  type Picture,
  type ViewName,
} from '../../projections/pictures/views/names.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { mapRegions, regionAt } from '../../projections/topics/cluster/region-map.ts';
import { isPlain } from '../../tikv/client/request.ts';
import type { RunSegment } from './segments.ts';

/** The maximum number of stores that fit as large cards. */
const CARDS_MAX = 5;

/** Uses the open view if lessons support it, and otherwise picks a diagram that suits the run's commands. */
export function pictureFor(
  segments: readonly RunSegment[],
  view: ViewName | undefined,
  isBank: boolean,
): Picture {
  const openView = PICTURES.find((name) => name === view && replacesCluster(name));
  if (openView !== undefined) return openView;
  if (isBank) return 'bank';
  const commands = segments.flatMap((segment) => segment.commands.map(({ command }) => command));
  if (commands.some((each) => each.type === 'load' && each.load.kind === 'traffic')) return 'load';
  const isOnCluster = view !== undefined && familyOf(view) === 'cluster';
  if (!isOnCluster && segments.some(hasStatements)) return 'steps';
  if (segments.some(({ before }) => before.geography.distances.length > 0)) return 'zones';
  const isSmall = segments.every(
    ({ before, outcome }) =>
      Object.keys(before.replicas).length <= CARDS_MAX && outcome.leaders.ofRegions.length <= 1,
  );
  const isSimple = commands.every((each) =>
    each.type === 'request' ? isPlain(each.request) : !['pd', 'join'].includes(each.type),
  );
  return isSmall && isSimple ? 'cards' : 'cluster';
}

/** Whether the user ran a transaction step by step, with buttons or in the console. */
const hasStatements = ({ commands }: RunSegment): boolean =>
  commands.some(
    ({ command, mark }) =>
      command.type === 'request' && command.request.type === 'begin' && mark?.role === undefined,
  );

/** Highlights the Region that contains this key, so that diagrams show it. Empty if there is only one Region. */
export function regionHighlight({ world }: ClusterLab, startKey: Bytes): string[] {
  const regions = mapRegions(world);
  const id = regions.length > 1 ? regionAt(regions, startKey) : null;
  return typeof id === 'number' ? [`region:r${id}`] : [];
}
