// Reads a scene's console line before the scene runs, with stand-ins for whatever only the run can tell.

import { readLine, type LineRead } from '../lab/console/console.ts';
import type { ConsoleNames } from '../lab/syntax/line-args.ts';
import type { NodeId } from '../tikv/ids.ts';

/** Regions can appear while a scene runs, so a scene may name any of these. PD's ids begin above 1,000. */
const REGIONS = Array.from({ length: 3000 }, (_, i) => i + 1);
/** Sample values for an expression in a line. The real value is known only when the scene runs. */
const STAND_INS = ['s1', 's1#1', 'c1', '1'];

/** `onExpression` gets each expression in braces that the line contains. */
export function readAhead(
  text: string,
  nodes: readonly NodeId[],
  onExpression?: (expression: string) => void,
): LineRead {
  const readAs = (standIn: string): LineRead => {
    const value: ConsoleNames['value'] = (expression) => {
      onExpression?.(expression);
      return { text: standIn };
    };
    // The timestamps that PD will issue are not known until the scene is played.
    const timestamp = (position: number): number => position;
    // The same goes for the nodes of a zone.
    const zones = () =>
      new Map([...text.matchAll(/zone=([^\s|,]+)/g)].map(([, zone = '']) => [zone, nodes]));
    return readLine(text, { nodes, regions: REGIONS, value, timestamp, zones });
  };
  const [first = readAs('s1'), ...others] = STAND_INS.map(readAs);
  return first.ok ? first : (others.find((other) => other.ok) ?? first);
}
