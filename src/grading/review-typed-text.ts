// Anonymizes the text that a student typed into a run. A key, value or label could be a name, a student number or a joke,
// so the in-class review shows only words that come from the challenge or from Loom.

import { bytesOf } from '../base/bytes.ts';
import { SUGGESTED_KEYS } from '../base/people.ts';
import type { Scene } from '../scenes/scene-format.ts';
import type { Command } from '../sim/command.ts';
import type { TimedCommand } from '../sim/recording.ts';
import { TRAFFIC_KEYS } from '../tikv/client/load.ts';
import { parseNodeId } from '../tikv/ids.ts';
import { SCHEDULER_NAMES, STORE_SCHEDULERS } from '../tikv/pd/schedulers.ts';
import { boundOf, keyOfBound } from '../tikv/raftstore/key-space.ts';

/** These fields of a command hold one of a few fixed words. Any other field may hold typed text. */
const FIXED_FIELDS = new Set(['type', 'kind', 'policy', 'space', 'step', 'rule', 'path', 'limit']);

const LOOM_WORDS = [...SUGGESTED_KEYS, ...SCHEDULER_NAMES, ...STORE_SCHEDULERS, ...TRAFFIC_KEYS];

/** Matches text that cannot identify a student: a transaction label, or a number too short to be a student ID. */
const HARMLESS = /^(?:[A-Z]\d?|-?\d{0,4})$/;

/** The words in a challenge's commands and goals. */
function wordsOf({ cluster, setup = [], script, challenge }: Scene): string[] {
  const lines = [
    ...cluster.accounts,
    ...setup,
    ...script.flatMap((step) => [...(step.setup ?? []), ...step.do]),
    ...(challenge?.solution.flat() ?? []),
    ...(challenge?.goals.map(({ when }) => when) ?? []),
  ];
  return lines.flatMap((line) => line.split(/[\s=,'"]+/)).map(bytesOf);
}

/** Replaces typed text with placeholders. Equal strings get the same one, so reads still find the keys that were written. */
export function withoutTypedText(
  scene: Scene,
  given: readonly TimedCommand[],
  scripted: number,
): { readonly commands: readonly TimedCommand[]; readonly hasStandIns: boolean } {
  const known = new Set([...LOOM_WORDS, ...wordsOf(scene)]);
  const standIns = new Map<string, string>();
  const anonymize = (text: string): string => {
    if (known.has(text) || HARMLESS.test(text) || parseNodeId(text) !== null) return text;
    const encoded = keyOfBound(text);
    if (encoded !== null) return boundOf(encoded.space, anonymize(encoded.key));
    const standIn = standIns.get(text) ?? `x${standIns.size + 1}`;
    standIns.set(text, standIn);
    return standIn;
  };
  const replace = (field: string, value: unknown): unknown =>
    typeof value === 'string' && !FIXED_FIELDS.has(field) ? anonymize(value) : value;
  const commands = given.map((timed, i) =>
    // Script commands and setting changes cannot contain text that the student made up.
    i < scripted || ['config-set', 'tune'].includes(timed.command.type)
      ? timed
      : { ...timed, command: JSON.parse(JSON.stringify(timed.command), replace) as Command },
  );
  return { commands, hasStandIns: standIns.size > 0 };
}
