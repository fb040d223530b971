// The side panel's text for a program's calls: how to connect, or what one call did.

import { paragraph, t } from '../../../language/translate.ts';
import type { ApiCall } from '../../../projections/topics/programs/call.ts';
import { explainCall } from '../../../projections/topics/programs/call-explanation.ts';
import type { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import { purposeOf } from '../../../projections/topics/programs/rpc-purposes.ts';
import type { Live } from '../../state/cluster/live.ts';
import { isBusyAt, notableCall, type CallSelection } from './program-store.ts';

export interface ProgramWords {
  readonly what: string;
  readonly then: string;
  /** The call that the text describes: the selected one, or else the most notable. */
  readonly call: ApiCall | null;
  /** The start timestamp as the program sees it, or null if there is none. */
  readonly stamp: ReturnType<typeof explainCall>['stamp'];
}

const NO_CALL = { call: null, stamp: null };

export function programWords(live: Live, log: CallLog, chosen: CallSelection | null): ProgramWords {
  const { playground } = live.session.state();
  if (log.calls === 0) {
    const isLinked = playground?.link === 'following' || playground?.link === 'connecting';
    return {
      ...NO_CALL,
      what: t('Run your own program against this cluster.'),
      then: isLinked
        ? t('Point TiKV’s official client at {pd}. Its calls will appear here.', {
            pd: playground.pd,
          })
        : t(
            'A browser tab can’t accept connections. Run “loom playground” and open the address it prints.',
          ),
    };
  }
  if (chosen?.call === null && chosen.request !== null)
    return {
      ...NO_CALL,
      what: t('A request outside any call.'),
      then: paragraph([
        purposeOf(chosen.request.exchange),
        t('Client libraries send some requests on their own.'),
      ]),
    };
  const now = live.source.liveAt();
  const call = chosen?.call ?? (isBusyAt(log, now) ? null : notableCall(log, now));
  if (call === null)
    return {
      ...NO_CALL,
      what: t('Your program is busy.'),
      then: t(
        'It has made {calls, plural, one {# call} other {# calls}}. The list shows the newest, and holds still while you point at it. Select a store to break it.',
        { calls: log.calls },
      ),
    };
  const isRecorded = playground?.link !== 'following';
  const { head, say, stamp } = explainCall(live.source.live, log, call, isRecorded);
  return { what: head, then: say, call, stamp };
}
