// Describes a reproduction (a shrunken failing run) to the user, as timed console lines and as plain sentences.

import { printCommand } from '../../lab/commands/print-command.ts';
import { t } from '../../language/translate.ts';
import { commandMark, commandText } from '../../projections/topics/commands/command-words.ts';
import { issuedIn } from '../../projections/topics/commands/issued-command.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { capital, clock, nodeName, series } from '../../projections/state/format.ts';
import { newWorld, type World } from '../../projections/state/world.ts';
import { violationHeading } from '../../projections/topics/rules/violation-words.ts';
import { brokenName } from '../../projections/topics/rules/mutation-words.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import type { Perspective } from '../../projections/topics/wording/perspective.ts';
import type { Command } from '../../sim/command.ts';
import { rebase } from '../../sim/rebase.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { ReproducedHarm, Reproduction } from './harm.ts';
import { recordingEnd } from './edits.ts';

export function clusterWords({ seed, cluster }: Recording): string {
  const { stores, clients, settings, broken = [] } = cluster;
  return series([
    t('{stores, plural, one {# store} other {# stores}}', { stores }),
    t('{clients, plural, one {# client} other {# clients}}', { clients }),
    t('seed {seed}', { seed }),
    ...Object.entries(settings).map(([name, value]) => `${name} = ${value}`),
    ...broken.map((rule) => t('{rule} broken', { rule: brokenName(rule) })),
  ]);
}

/** Summarizes the failure in a few words, for people who do not know the invariant's name. */
export function harmHeadline({ id, name }: ReproducedHarm): string {
  if (id === 'history') return t('Clients got answers that contradict each other');
  return id === 'bug'
    ? t('A node reached a state that it cannot handle, and stopped')
    : violationHeading(name);
}

// Untranslated: only the command line prints this.
function harmLine({ id, name, text }: ReproducedHarm): string {
  if (id === 'condition') return `${text} is true`;
  return id.startsWith('inv:') ? `${id} ${name} is broken: ${text}` : text;
}

export function reproductionText({ recording, harm }: Reproduction): string {
  const line = (at: Micros, text: string) => `${clock(at).padStart(9)}  ${text}`;
  return [
    clusterWords(recording),
    ...recording.commands.map(({ at, command }) => line(at, printCommand(command))),
    line(recordingEnd(recording), `# ${harmLine(harm)}`),
  ].join('\n');
}

export interface ReproductionStep {
  readonly at: Micros;
  /** The journal's length after this step. */
  readonly records: number;
  readonly words: string;
  /** The console line. Null for an election, which is listed because most reproductions make no sense without it. */
  readonly line: string | null;
  readonly command: Command['type'] | null;
}

const STORM_PERSPECTIVE: Perspective = { actor: 'storm', isRuleSecret: false };

function stepWords(command: Command, world: World): string {
  if (command.type === 'request')
    return t('{client} asked to {operation}', {
      client: nodeName(command.client),
      operation: requestWords(command.request),
    });
  return (
    commandText(issuedIn(world, command), STORM_PERSPECTIVE) ?? capital(commandMark(command).text)
  );
}

/** Describes each step by running the reproduction, because the wording depends on the cluster's state at the time. */
export async function reproductionSteps({
  recording,
}: Pick<Reproduction, 'recording'>): Promise<ReproductionStep[]> {
  const world = newWorld();
  const steps: ReproductionStep[] = [];
  await rebase(recording, null, {
    onRecords(records) {
      for (const record of records) {
        const { at, id, event } = record;
        const position = { at, records: record.n + 1 };
        if (event.type === 'command/given') {
          const { command } = event;
          const words = stepWords(command, world);
          steps.push({ ...position, words, line: printCommand(command), command: command.type });
        } else if (event.type === 'raft/became-leader') {
          const store = nodeName(id.node);
          const { region, term } = event;
          const words =
            Object.keys(world.regions).length > 1
              ? t('{store} became the leader of Region {region} in term {term}', {
                  store,
                  region,
                  term,
                })
              : t('{store} became the leader in term {term}', { store, term });
          steps.push({ ...position, words, line: null, command: null });
        }
        foldRecord(world, record);
      }
    },
  });
  return steps;
}
