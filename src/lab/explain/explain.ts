// Implements the console commands that explain a run, such as `why` and `trace`. This code is kept separate because it
// is large and lessons can play without it.

import { paragraph, t } from '../../language/translate.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import type { World } from '../../projections/state/world.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { figureText } from '../../projections/pictures/figures/figure-text.ts';
import { insideOf, insideText } from '../../projections/pictures/inside/inside.ts';
import {
  explainTrace,
  explainedTraceText,
  type TraceSubject,
} from '../../projections/explanations/why/explained-trace.ts';
import { why, whyText } from '../../projections/explanations/why/why.ts';
import { narrateBottleneck } from '../../projections/explanations/narrator/bottlenecks.ts';
import { bottleneckOf } from '../../projections/topics/traffic/bottleneck.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import { trafficText } from '../../projections/topics/traffic/traffic-text.ts';
import { comparisonText } from '../compare/compare-text.ts';
import { compareTransfer, type TransferToCompare } from '../compare/compare.ts';
import { lookInside } from './look-inside.ts';
import { withProgress } from '../core/replay-progress.ts';
import { queryOf } from './why-context.ts';
import { answerWhatIf } from '../what-if/what-if.ts';
import { newestSubject } from '../../projections/topics/trace/newest-subject.ts';
import type { LabCore } from '../core/lab-core.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import { lineRefused } from '../verbs/refusals.ts';
import type { LineAction, QueryResult, WhatIfChange } from '../verbs/verb.ts';

type Question = LineAction & {
  type: 'why' | 'trace' | 'traffic' | 'figure' | 'inside' | 'compare' | 'what-if';
};

/** Builds a query's answer from its text and, optionally, the same result in structured form. */
const textAnswer = (lab: LabCore, text: string, result?: QueryResult): RunAnswer => ({
  ok: true,
  kind: 'text',
  text,
  ...(result && { look: result }),
  at: lab.now(),
});

export async function runExplainAction(lab: LabCore, action: Question): Promise<RunAnswer> {
  switch (action.type) {
    case 'why': {
      const subject = subjectIn(lab.world, action.subject);
      const query = queryOf(lab.world, lab.journal, lab.conductor.now);
      const answer = why({ ...query, firstEdition: lab.conductor.recording().edition }, subject);
      return textAnswer(lab, whyText(answer), { type: 'why', answer });
    }
    case 'trace':
      return trace(lab, action.subject);
    case 'traffic':
      return traffic(lab, action.seconds);
    case 'figure':
      return textAnswer(lab, figureAnswer(lab, action), action);
    case 'inside':
      return inside(lab, action);
    case 'compare':
      return compare(lab, action.transfer);
    case 'what-if':
      return whatIf(lab, action.change);
  }
}

function subjectIn(world: World, subject: WhySubject | null): WhySubject {
  if (subject === null) return newestSubject(world, []) ?? { type: 'client', client: 'c1' };
  // Treat `why traffic` as a question about a key named `traffic` unless a workload is running.
  const isKey = subject.type === 'traffic' && world.traffic.demand.rate === 0;
  return isKey ? { type: 'key', key: 'traffic' } : subject;
}

function trace(lab: LabCore, subject: TraceSubject): RunAnswer {
  const found = explainTrace(queryOf(lab.world, lab.journal, lab.conductor.now), subject);
  if (found !== null)
    return textAnswer(lab, explainedTraceText(found), { type: 'trace', subject, ...found });
  const text =
    subject.type === 'operation'
      ? t('Operation {op} is unknown. It never existed, or it is too old to be kept.', {
          op: subject.op,
        })
      : t('Transaction {txn} is unknown. It never began, or it is too old to be kept.', {
          txn: subject.name,
        });
  return textAnswer(lab, text);
}

function traffic(lab: LabCore, seconds: number): RunAnswer {
  const { world } = lab;
  const measure = measureTraffic(world, seconds);
  const bottleneck = bottleneckOf(world);
  const diagnosis = narrateBottleneck(world, bottleneck);
  const summary = diagnosis && paragraph([diagnosis.what, diagnosis.then]);
  const text = trafficText(world, measure, summary);
  return textAnswer(lab, text, { type: 'traffic', measure, bottleneck });
}

function figureAnswer(lab: LabCore, { name, region }: LineAction & { type: 'figure' }): string {
  const options = { region: region ?? mapRegions(lab.world)[0]?.id ?? 1, show: [], highlight: [] };
  return figureText(name, lab.figureRun(), options, false).join('\n');
}

async function inside(lab: LabCore, action: LineAction & { type: 'inside' }): Promise<RunAnswer> {
  const { world } = lab;
  const hosted = mapRegions(world).find(({ id }) => world.replicas[action.store]?.[id]);
  const result = { ...action, region: action.region ?? hosted?.id ?? 1 };
  const text = insideText(insideOf(world, await lookInside(lab, result)));
  return textAnswer(lab, text, result);
}

async function compare(lab: LabCore, transfer: TransferToCompare): Promise<RunAnswer> {
  const comparison = await compareTransfer(lab.world.settings, transfer);
  if (typeof comparison === 'string') return lab.refuse('cannot-compare', comparison);
  return textAnswer(lab, comparisonText(comparison), { type: 'comparison', comparison });
}

async function whatIf(lab: LabCore, change: WhatIfChange | null): Promise<RunAnswer> {
  const total = lab.conductor.now;
  const answer = await withProgress(lab.watcher(), (report) =>
    answerWhatIf(lab.conductor.recording(), change, (share) =>
      report({ done: share * total, of: total, comparing: true }),
    ),
  );
  if (answer === null) return lab.refuse('canceled', t('You stopped waiting for the comparison.'));
  return answer.ok ? textAnswer(lab, answer.text) : lineRefused(answer, lab.now());
}
