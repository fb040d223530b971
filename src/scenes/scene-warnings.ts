// Warnings about steps that succeed, but probably do not mean what their author intended.

import type { FieldPath } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import { spaceOfRequest } from '../tikv/client/request.ts';
import { operation } from '../projections/topics/cluster/selectors.ts';
import { shown } from '../projections/state/format.ts';
import type { World } from '../projections/state/world.ts';
import { hasChoices } from './scene-dialect.ts';
import type { Scene } from './scene-format.ts';

/** One result that `loom check` reports for a scene. */
export interface SceneFinding {
  readonly ok: boolean;
  readonly says: string;
  /** Marks a finding that is not an error but that the author should act on. */
  readonly isAdvice?: true;
  /** The field that the finding is about, if there is a single one. */
  readonly path?: FieldPath;
}

/** Returns the warnings for a scene that ended in `world`. Anything that may be intentional still passes the check. */
export const warningsOf = (scene: Scene, world: World): SceneFinding[] => [
  ...waitsOnBegin(scene, world).map((says) => ({ ok: true, says })),
  ...(hasChoices(scene) ? [] : rawReads(world)).map((says) => ({ ok: false, says })),
];

/** Warns about steps that wait for a `begin`. It ends at once, so the author probably used the wrong number. */
function waitsOnBegin({ script }: Scene, world: World): string[] {
  const waits = script.flatMap(({ until }) => [...(until ?? '').matchAll(/\bop\((\d+)\)\.ended/g)]);
  const numbers = new Set(waits.map(([, number]) => Number(number)));
  return [...numbers]
    .filter((number) => operation(world, number)?.request.type === 'begin')
    .map((number) =>
      t(
        "op({number}) is `begin`, which ends at once. Every line of a client has a number: count them again, or use client('c1').last",
        { number },
      ),
    );
}

/** Warns about raw requests for a transactional key. In `loom/1`, a plain `get` reads a separate raw key. */
function rawReads(world: World): string[] {
  const versions = Object.values(world.transactions.versions).flat();
  return Object.values(world.clients)
    .flatMap((client) => [...client.open, ...client.ended])
    .flatMap(({ client, request }) => {
      if (spaceOfRequest(request) !== 'raw' || !('key' in request)) return [];
      const { key } = request;
      // Skip sample keys, which really were raw until the `try` console command made them transactional.
      if (world.samples.converted.includes(key)) return [];
      if (!versions.some((each) => each.key === key)) return [];
      return t(
        '{client} uses {key} as a raw key, but transactions write {key}, too: these are two different keys. Put {client}: begin before it',
        { client, key: shown(key) },
      );
    });
}
