// Script templates for an experiment's “Change the setup” form, each with its metrics. They name no specific store, so
// they work on any cluster.

import { FREE_NAME } from '../../experiments/setup/knobs.ts';
import type { KnobRow, MeasureRow } from '../../experiments/setup/setup.ts';
import { t } from '../../language/translate.ts';

export interface Starter {
  readonly title: string;
  /** The steps are YAML, as the form shows them. */
  readonly steps: string;
  readonly measures: readonly [MeasureRow, ...MeasureRow[]];
  /** The axis for the variable that the steps use, if any. */
  readonly axis?: KnobRow;
}

const ELECT = `- until: leader('r1') != null
`;

/** A first write fills the client's Region cache, so that the measured times exclude the Region lookup. */
const WARM_UP = `${ELECT}- do: put ann 0
  until: op(1).ended
- until: 1s
`;

const row = (name: string, label: string, value: string, unit = ''): MeasureRow => ({
  name,
  value,
  label,
  unit,
});

const opMeasures = (label: string): [MeasureRow, ...MeasureRow[]] => [
  row('time', label, 'now - op(2).started', 'ms'),
  row('ok', t('Operations that succeed'), 'op(2).ok == true'),
  row('attempts', t('Requests sent'), 'op(2).attempts'),
];

/** Waits for the operation to succeed, so that a failure counts as a timeout and not as a valid latency. */
const oneOperation = (line: string, before = ''): string => `${WARM_UP}${before}- do: ${line}
  until: op(2).ok == true
  late: measure
`;

const LOSE_MESSAGES = `- bind:
    $others: stores().filter(s => s.id != leader('r1'))
- do: loss {{leader('r1')}} {{$others.map(s => s.id)}} {{${FREE_NAME}}}%
`;

export const starters = (): Starter[] => [
  {
    title: t('The leader dies'),
    steps: `${WARM_UP}- bind: { $killed: now, $term: "region('r1').term" }
- do: kill leader
  until: leader('r1') != null
  late: measure
`,
    measures: [
      row('downtime', t('Time without a leader'), 'now - $killed', 'ms'),
      row('split', t('First election failed'), "region('r1').term > $term + 1"),
    ],
  },
  {
    title: t('A client writes'),
    steps: oneOperation('put ann 1'),
    measures: opMeasures(t('Time for one write')),
  },
  {
    title: t('A client reads'),
    steps: oneOperation('get ann'),
    measures: opMeasures(t('Time for one read')),
  },
  {
    title: t('A client writes as the leader dies'),
    steps: oneOperation('[kill leader, put ann 1]'),
    measures: opMeasures(t('Time for one write')),
  },
  {
    title: t('A client writes while the leader’s links lose messages'),
    steps: `${oneOperation('put ann 1', LOSE_MESSAGES)}  within: 3s\n`,
    measures: opMeasures(t('Time for one write')),
    axis: { knob: FREE_NAME, values: '0, 20, 40, 60', label: t('Messages lost'), unit: '%' },
  },
  {
    title: t('A transaction commits'),
    steps: `${ELECT}- do: [begin, put ann 0, commit]
  until: op(3).ended && quiet()
- do: [begin, put ann 1, put bob 1]
  until: op(6).ended
- do: commit
  until: op(7).ok == true
  late: measure
`,
    measures: [row('time', t('Time for the commit'), 'now - op(7).started', 'ms')],
  },
  {
    title: t('Five seconds of load'),
    steps: `${ELECT}- do: load uniform 20/s
  until: 5s
`,
    measures: [
      row('messages', t('Messages sent'), "count('network/sent')"),
      row(
        'done',
        t('Operations that succeeded'),
        "count('client/op-ended', e => e.outcome.status == 'ok')",
      ),
      row('elections', t('Leaders elected'), "count('raft/became-leader')"),
      row('regions', t('Regions'), 'regions().length'),
    ],
  },
];
