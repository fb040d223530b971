// Parses a console line of a scene (lesson or challenge) without running it, using placeholders for run-time values.

import { readLine, type LineRead } from '../lab/console/console.ts';
import type { ConsoleNames } from '../lab/syntax/console-names.ts';
import type { NodeId } from '../tikv/ids.ts';

/** The Region ids to accept while parsing. Regions can be created at run time, and PD assigns ids above 1,000. */
const REGIONS = Array.from({ length: 3000 }, (_, i) => i + 1);
/** Sample values for an expression in a line. The real value is known only when the scene runs. */
const PLACEHOLDERS = ['s1', 's1#1', 'c1', '1'];

/** Parses a line, trying each placeholder value in turn. Calls `onExpression` for each `{…}` expression in the line. */
export function readAhead(
  text: string,
  nodes: readonly NodeId[],
  onExpression?: (expression: string) => void,
): LineRead {
  const readAs = (placeholder: string): LineRead => {
    const value: ConsoleNames['value'] = (expression) => {
      onExpression?.(expression);
      return { text: placeholder };
    };
    // Accept any timestamp, because those that PD will issue are unknown until the scene is played.
    const timestamp = (position: number): number => position;
    // Treat every zone that the line mentions as containing all nodes, since zone membership is known only at run time.
    const zones = () =>
      new Map([...text.matchAll(/zone=([^\s|,]+)/g)].map(([, zone = '']) => [zone, nodes]));
    return readLine(text, { nodes, regions: REGIONS, value, timestamp, zones });
  };
  const [first = readAs('s1'), ...others] = PLACEHOLDERS.map(readAs);
  return first.ok ? first : (others.find((other) => other.ok) ?? first);
}
