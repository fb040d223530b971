// Reads and updates the URL of the schedule screen (an interleaving of transaction steps). The URL holds the screen's
// whole state, so every edit changes it.

import { create } from 'zustand';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import { listed } from '../../projections/state/format.ts';
import { exampleNamed, SCHEDULE_EXAMPLES, type ScheduleExample } from '../../schedules/examples.ts';
import { serialForm } from '../../schedules/notation/orders.ts';
import { printSchedule } from '../../schedules/notation/print-schedule.ts';
import { readSchedule } from '../../schedules/notation/read-schedule.ts';
import type { Schedule } from '../../schedules/notation/schedule.ts';
import {
  readScheduleLink,
  SCHEDULE_MARK,
  scheduleFragment,
  type WrittenPlan,
} from '../../schedules/schedule-link.ts';
import { MODES } from '../../sim/mark.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import { navigate, pageSearch, replaceRoute, useNavigation } from '../navigation/navigate.ts';
import type { RouteTo } from '../navigation/route.ts';
import { readTypedAddress } from '../../schedules/notation/typed-address.ts';

export type ScheduleRoute = RouteTo<'schedule'>;

/** The URL's `source` value for an empty schedule. */
export const BLANK = 'new';

/** The engine edition that the page's URL asks for, or else the newest. */
export function pageEdition(): number {
  const requested = Number(new URLSearchParams(pageSearch()).get('edition'));
  return Number.isInteger(requested) && requested >= FIRST_EDITION && requested < NEWEST_EDITION
    ? requested
    : NEWEST_EDITION;
}

/** Reads the schedule's unvalidated text and mode from the route. An empty source means the first example. */
export function writtenAt({ source, typed, mode: requested }: ScheduleRoute): Read<WrittenPlan> {
  const mode = MODES.find((each) => each === requested);
  if (requested !== undefined && mode === undefined)
    return refuse(
      t('`{word}` is not a mode. Use {modes}.', { word: requested, modes: listed(MODES, 'or') }),
    );
  if (source.startsWith(SCHEDULE_MARK)) {
    const read = readScheduleLink(source);
    return read.ok && mode !== undefined ? { ...read, mode } : read;
  }
  const example = source === '' ? SCHEDULE_EXAMPLES[0] : exampleNamed(source);
  const decoded = typed === undefined ? null : readTypedAddress(typed);
  if (decoded?.ok === false) return decoded;
  const text = source === BLANK ? '' : (example?.text ?? decoded?.text ?? source);
  return { ok: true, text, mode: mode ?? 'optimistic', edition: pageEdition() };
}

/** Returns the route fields for a schedule. An unmodified example is referred to by name, to keep the URL short. */
export function placeOfSchedule(
  written: WrittenPlan,
): Pick<ScheduleRoute, 'source' | 'typed' | 'mode'> {
  const { text, mode, edition, without, path } = written;
  const name = text === '' ? BLANK : SCHEDULE_EXAMPLES.find((each) => each.text === text)?.id;
  return name === undefined || (without ?? path) !== undefined || edition !== pageEdition()
    ? { source: scheduleFragment(written), typed: undefined, mode: undefined }
    : { source: name, typed: undefined, mode: mode === 'optimistic' ? undefined : mode };
}

/** Opens a schedule from another screen. */
export const openSchedule = (
  written: Pick<WrittenPlan, 'text' | 'mode' | 'path'>,
  rest: Pick<ScheduleRoute, 'crashes'> = {},
): void =>
  navigate({
    screen: 'schedule',
    ...placeOfSchedule({ edition: pageEdition(), ...written }),
    ...rest,
  });

const programsText = (schedule: Schedule): string => printSchedule(serialForm(schedule));

const EXAMPLES_BY_PROGRAMS: ReadonlyMap<string, ScheduleExample> = new Map(
  SCHEDULE_EXAMPLES.flatMap((example) => {
    const read = readSchedule(example.text);
    return read.ok ? [[programsText(read.schedule), example]] : [];
  }),
);

/** Finds the example with the same transactions, regardless of how their steps are interleaved. */
export const exampleOf = (schedule: Schedule): ScheduleExample | undefined =>
  EXAMPLES_BY_PROGRAMS.get(programsText(schedule));

const UNDOS_MAX = 100;

interface Undos {
  readonly visit: string;
  readonly earlier: readonly WrittenPlan[];
  /** The gesture, such as one drag, that made the latest change. */
  readonly gesture: unknown;
}

export const useScheduleUndos = create<Undos>()(() => ({ visit: '', earlier: [], gesture: null }));

function openNow(): { readonly route: ScheduleRoute; readonly written: WrittenPlan } | null {
  const { route } = useNavigation.getState();
  if (route.screen !== 'schedule') return null;
  const read = writtenAt(route);
  const written: WrittenPlan = read.ok
    ? read
    : { text: '', mode: 'optimistic', edition: pageEdition() };
  return { route, written };
}

/** Changes the open schedule. Undo reverts all the changes of one `gesture` at once. */
export function changeSchedule(change: Partial<WrittenPlan>, gesture: unknown = {}): void {
  const open = openNow();
  if (open === null) return;
  const { route, written } = open;
  const place = placeOfSchedule({ ...written, ...change });
  if (place.source === route.source && place.mode === route.mode) return;
  const { visit } = useNavigation.getState();
  const undos = useScheduleUndos.getState();
  const earlier = undos.visit === visit ? undos.earlier : [];
  if (gesture !== undos.gesture || earlier.length === 0)
    useScheduleUndos.setState({ visit, gesture, earlier: [...earlier, written].slice(-UNDOS_MAX) });
  replaceRoute({ ...route, ...place, crash: undefined });
}

/** Shows a text that the user has just typed or chosen. An older link's edition must not decide what that text means. */
export const enterSchedule = (change: Partial<WrittenPlan>, gesture?: unknown): void =>
  changeSchedule({ edition: pageEdition(), ...change }, gesture);

export const showSchedule = (schedule: Schedule, gesture?: unknown): void =>
  changeSchedule({ text: schedule.steps.length === 0 ? '' : printSchedule(schedule) }, gesture);

export function undoScheduleChange(): void {
  const open = openNow();
  const { visit, earlier } = useScheduleUndos.getState();
  const last = earlier.at(-1);
  if (open === null || last === undefined || visit !== useNavigation.getState().visit) return;
  useScheduleUndos.setState({ earlier: earlier.slice(0, -1), gesture: null });
  replaceRoute({ ...open.route, ...placeOfSchedule(last), crash: undefined });
}
