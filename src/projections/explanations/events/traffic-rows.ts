// Builds the activity list's sentences about traffic: how the user changed the workload, and whether the cluster keeps
// up.

import { t } from '../../../language/translate.ts';
import type { Load, RequestsLoad } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { ItemOf } from '../../state/activity.ts';
import { counted, nodeNames } from '../../state/format.ts';
import { requestsChoiceName } from '../../topics/requests/requests.ts';

/** Describes how the workload changed. It names the change only if exactly one option differs. */
export function changeText(actor: string, earlier: Load | undefined, load: Load): string {
  if (earlier === undefined) return t('{actor} started the traffic.', { actor });
  const old = trafficOptions(earlier);
  const { reads, keys, path } = trafficOptions(load);
  const changes = [
    load.rate > earlier.rate && t('{actor} raised the traffic.', { actor }),
    load.rate < earlier.rate && t('{actor} lowered the traffic.', { actor }),
    reads !== old.reads &&
      t('{actor} switched to {reads, plural, =0 {writes} =100 {reads} other {#% reads}}.', {
        actor,
        reads,
      }),
    keys !== old.keys &&
      t(
        '{actor} {keys, select, growing {switched to growing keys} one {switched to one key} other {scattered the keys}}.',
        { actor, keys },
      ),
    path !== old.path &&
      reads > 0 &&
      t('{actor} sent reads to {path, select, any {followers too} other {leaders only}}.', {
        actor,
        path,
      }),
  ].filter((change) => change !== false);
  const [first, second] = changes;
  return first && !second ? first : t('{actor} changed the traffic.', { actor });
}

export function requestsText(
  actor: string,
  earlier: RequestsLoad | undefined,
  { kind, rate }: RequestsLoad,
): string {
  const choice = requestsChoiceName(kind);
  if (earlier === undefined)
    return t('{actor} turned the requests on: {choice}.', { actor, choice });
  return kind === earlier.kind
    ? t('{actor} set the requests to {rate} a second.', { actor, rate })
    : t('{actor} switched the requests to {choice}.', { actor, choice });
}

export function keepingUpText({ isBehind, full, isAll }: ItemOf<'traffic'>): string {
  const count = full.length;
  if (!isBehind) return t('The cluster keeps up again.');
  if (count === 0) return t('The cluster fell behind.');
  return isAll && count > 2
    ? t('All {number} stores are at their limit.', { number: counted(count) })
    : t('{stores} reached {count, plural, one {its} other {their}} limit.', {
        stores: nodeNames(full),
        count,
      });
}
