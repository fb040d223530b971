// Finds the keys and values that a custom challenge is about. It reads only what a student's copy has too, so the teacher
// sees the student's buttons, and no button can reveal a solution.

import { textOf } from '../../../base/bytes.ts';
import { mainText } from '../../../language/authored.ts';
import { isBalance } from '../../../projections/state/mvcc.ts';
import { readAhead } from '../../../scenes/read-ahead.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { ALL_CLIENTS } from '../../../sim/cluster-config.ts';

export interface OwnWrite {
  readonly key: string;
  readonly value: string;
}

/** Matches `key('cart')`, `versions('cart')`, `lock('cart')` and `o.key == 'cart'`. */
const KEY = /\b(?:(?:key|versions|lock)\(|key\s*==+)\s*(['"])(?<key>.+?)\1/g;
/** Matches a comparison that a written value would satisfy, such as `.value == '2'` or `.value >= 5`. */
const VALUE = /\.value\)?\s*(?:==+|[<>]=)\s*(?:(['"])(?<text>.*?)\1|(?<number>-?\d+))/;
/** Matches `cart = 2` in a sentence. */
const PAIR = /(?<key>[\w:/.-]+)\s*=\s*(?<value>[\w:/-]+(?:\.\w+)*)/g;

/** Returns each key in a condition, with the value that it is compared to before the next key, if any. */
function keysInCondition(when: string): { key: string; value: string | undefined }[] {
  const matches = [...when.matchAll(KEY)];
  return matches.map(({ index, groups }, i) => {
    const compared = VALUE.exec(when.slice(index, matches[i + 1]?.index))?.groups;
    return { key: groups?.['key'] ?? '', value: compared?.['text'] ?? compared?.['number'] };
  });
}

function writesOfScript({ setup = [], script }: Scene): OwnWrite[] {
  return [...setup, ...script.flatMap((step) => [...(step.setup ?? []), ...step.do])].flatMap(
    (line) => {
      const read = readAhead(line, ALL_CLIENTS);
      const action = read.ok ? read.action : null;
      const issued =
        action?.type === 'command' ? action.command : action?.type === 'try' && action.request;
      if (!issued || issued.type !== 'request') return [];
      const { request } = issued;
      return request.type === 'put' || request.type === 'txn-put'
        ? { key: textOf(request.key), value: textOf(request.value) }
        : [];
    },
  );
}

/**
 * Returns the writes to offer, the most useful first: those that the task or a goal spells out, or else a new value for
 * each key that the goals or the script use.
 */
export function ownWrites(scene: Scene): OwnWrite[] {
  const { challenge } = scene;
  if (challenge === null) return [];
  const inGoals = challenge.goals.flatMap(({ when }) => keysInCondition(when));
  const written = writesOfScript(scene).toReversed();
  const keys = [...inGoals, ...written].map(({ key }) => key);
  const inTexts = [challenge.task, ...challenge.goals.map(({ text }) => text)]
    .flatMap((text) => [...mainText(text).matchAll(PAIR)])
    .map(({ groups }) => ({ key: groups?.['key'] ?? '', value: groups?.['value'] ?? '' }))
    // A pair such as `zone=west` is not a write.
    .filter(({ key }) => keys.includes(key));
  const asked = [
    ...inTexts,
    ...inGoals.flatMap(({ key, value }) => (value === undefined ? [] : { key, value })),
  ];
  const guessed = (inGoals.length + asked.length > 0 ? inGoals : written)
    .filter(({ key }) => !asked.some((each) => each.key === key))
    .map(({ key }) => ({
      key,
      value: valueAfter(written.find((each) => each.key === key)?.value),
    }));
  const all = [...asked, ...guessed];
  return all.filter(
    ({ key, value }, i) => all.findIndex((it) => it.key === key && it.value === value) === i,
  );
}

export interface OwnTransfer {
  readonly amount: number;
  readonly from: string;
  readonly to: string;
}

/** Matches `20 from zoe to ann` and `move 20 zoe ann`. */
const TRANSFER =
  /\b(?<amount>[1-9]\d{0,8})\s+(?:from\s+)?(?<from>[\w:/-]+)\s+(?:to\s+)?(?<to>[\w:/-]+)/g;

/** Returns the scene's `accounts`, or else the keys to which its script gives a balance, with those of the goals first. */
export function ownAccounts(scene: Scene): readonly string[] {
  if (scene.cluster.accounts.length > 0) return scene.cluster.accounts;
  const funded = writesOfScript(scene).flatMap(({ key, value }) => (isBalance(value) ? key : []));
  const inGoals = (scene.challenge?.goals ?? []).flatMap(({ when }) => keysInCondition(when));
  return [...new Set([...inGoals.map(({ key }) => key), ...funded])].filter((key) =>
    funded.includes(key),
  );
}

/** Returns the first transfer between two accounts that the task or a goal spells out, or null. */
export function ownTransfer(scene: Scene): OwnTransfer | null {
  const { challenge } = scene;
  if (challenge === null) return null;
  const accounts = ownAccounts(scene);
  // A sentence may capitalize an account's name.
  const accountNamed = (name = ''): string | undefined =>
    accounts.find((key) => key === name) ?? accounts.find((key) => key === name.toLowerCase());
  for (const text of [challenge.task, ...challenge.goals.map((goal) => goal.text)])
    for (const { groups } of mainText(text).matchAll(TRANSFER)) {
      const from = accountNamed(groups?.['from']);
      const to = accountNamed(groups?.['to']);
      if (from !== undefined && to !== undefined && from !== to)
        return { amount: Number(groups?.['amount']), from, to };
    }
  return null;
}

/** Returns a value that differs from the last one, so that the write shows. */
const valueAfter = (last = ''): string => (/^\d{1,9}$/.test(last) ? `${Number(last) + 1}` : '1');
