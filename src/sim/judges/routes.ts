// Checks the route-monotonic invariant: PD's Region tree never regresses. The judge mirrors the tree from PD's events.
// After a power loss, a single PD restarts from its disk, which has no terms. In a PD group, each new leader reports
// the tree that it starts with. (PD: pkg/core/region.go check, setRegionLocked)

import { phrase, type Phrase } from '../../base/phrase.ts';
import { PD_NODE, type RegionId } from '../../tikv/ids.ts';
import { regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import { judgeOf, type Finding, type Judge } from './judge.ts';

interface KnownRegion {
  readonly region: Region;
  /** The leader's term, or 0 after PD restarts, because PD keeps terms only in memory. */
  readonly term: number;
  readonly by: RecordId;
}

type Tree = ReadonlyMap<RegionId, KnownRegion>;

/** A Region update that PD has not persisted yet. `write` is its disk write's number, or null if that has not started. */
interface Staged {
  readonly known: KnownRegion;
  readonly write: number | null;
}

export function routeMonotonic(): Judge {
  const memory = {
    tree: new Map() as Tree,
    disk: new Map() as Tree,
    staged: [] as readonly Staged[],
    isGroup: false,
  };
  const learn = (known: KnownRegion): Finding | null => {
    const before = newerThan(memory.tree, known);
    memory.tree = withRegion(memory.tree, known);
    if (!memory.isGroup) memory.staged = [...memory.staged, { known, write: null }];
    return before === undefined ? null : regressionFinding(before, known);
  };
  return judgeOf({
    id: 'inv:route-monotonic',
    name: 'route-monotonic',
    reads: [
      'pd/bootstrapped',
      'pd/region-learned',
      'pd/state-loaded',
      'pd/regions-forgotten',
      'disk/write-started',
      'disk/durable',
      'node/killed',
      'node/panicked',
      'node/destroyed',
    ],
    skipsReplication: true,
    memory,
    find({ event, id }) {
      switch (event.type) {
        case 'pd/bootstrapped':
          return learn({ region: event.region, term: 0, by: id });
        case 'pd/region-learned':
          return learn({ region: event.region, term: event.term, by: id });
        case 'pd/state-loaded':
          memory.isGroup = true;
          memory.tree = new Map(
            event.regions.map(({ region, term }) => [region.id, { region, term, by: id }]),
          );
          return null;
        case 'pd/regions-forgotten': {
          const without = (tree: Tree) =>
            new Map([...tree].filter(([each]) => !event.regions.includes(each)));
          memory.tree = without(memory.tree);
          memory.disk = without(memory.disk);
          memory.staged = memory.staged.filter(
            ({ known }) => !event.regions.includes(known.region.id),
          );
          return null;
        }
        case 'disk/write-started':
          if (id.node === PD_NODE)
            memory.staged = memory.staged.map((each) => withWrite(each, event.write));
          return null;
        case 'disk/durable':
          if (id.node !== PD_NODE) return null;
          for (const { known, write } of memory.staged)
            if (write !== null && write <= event.write)
              memory.disk = withRegion(memory.disk, known);
          memory.staged = memory.staged.filter(
            ({ write }) => write === null || write > event.write,
          );
          return null;
        default:
          if (event.node !== PD_NODE || memory.isGroup) return null;
          if (event.type === 'node/destroyed') memory.disk = new Map();
          memory.tree = new Map(
            [...memory.disk].map(([region, known]) => [region, { ...known, term: 0 }]),
          );
          memory.staged = [];
          return null;
      }
    },
  });
}

const withWrite = (staged: Staged, write: number): Staged =>
  staged.write === null ? { ...staged, write } : staged;

/** Adds a Region to the tree and removes any others that overlap it. */
function withRegion(tree: Tree, known: KnownRegion): Tree {
  const { id } = known.region;
  const others = [...tree].filter(
    ([other, { region }]) => other !== id && !regionsOverlap(region, known.region),
  );
  return new Map([...others, [id, known]]);
}

/** Finds an entry in PD's Region tree that is newer than this update, and so should have blocked it. */
function newerThan(tree: Tree, { region, term }: KnownRegion): KnownRegion | undefined {
  const { version, confVer } = region.epoch;
  return [...tree.values()].find((known) => {
    const { epoch } = known.region;
    if (known.region.id !== region.id)
      return epoch.version > version && regionsOverlap(known.region, region);
    return epoch.version > version || epoch.confVer > confVer || known.term > term;
  });
}

function regressionFinding(before: KnownRegion, now: KnownRegion): Finding {
  return {
    says: phrase('PD replaced {before} with {after}, which is older.', {
      before: describe(before),
      after: describe(now),
    }),
    facts: {
      regions: [before.region.id, now.region.id],
      before: versionsOf(before),
      now: versionsOf(now),
    },
    witnesses: [before.by],
  };
}

const versionsOf = ({ region: { epoch }, term }: KnownRegion) => [
  epoch.version,
  epoch.confVer,
  term,
];

const describe = ({ region: { id, epoch }, term }: KnownRegion): Phrase =>
  phrase('Region {region} in version {version} with conf_ver {confVer} and term {term}', {
    region: id,
    version: epoch.version,
    confVer: epoch.confVer,
    term,
  });
