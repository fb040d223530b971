// Tests PD's settings. Each row has one value that makes PD act, and a nearby value that does not.

import { expect, test } from 'vitest';
import {
  setRoles,
  startPd,
  splitRegions,
  descs,
  IDLE,
  labelled,
} from '../../testing/harness/drivers/pd-setup.ts';
import type { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';

type Setup = (pd: PdHarness) => void;

const extraReplica: Setup = (pd) =>
  setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Voter' }, 1);
const missingReplica: Setup = (pd) => setRoles(pd, { 1: 'Voter', 2: 'Voter' }, 1);
const sharedZone: Setup = (pd) => labelled(pd, 'zone', ['a', 'a', 'b', 'c']);
const deletedStore: Setup = (pd) => void pd.ask({ type: 'delete-store', store: 2 });

const threeSnapshots: Setup = (pd) => {
  pd.snapshots = (store) => (store === 4 ? 3 : 0);
  pd.beat();
  deletedStore(pd);
};

const twoLaggingReplicas: Setup = (pd) => {
  pd.lags = ({ storeId }) => storeId === 3;
  pd.free = (store) => (store === 4 ? 0 : 900_000);
  splitRegions(pd, 2);
  missingReplica(pd);
};

const fourLeaders: Setup = (pd) => {
  splitRegions(pd, 3);
  pd.settings['schedule.leader-schedule-limit'] = 1;
};

/** Each Region has 200 bytes. */
const smallRegions: Setup = (pd) => {
  pd.settings['schedule.max-merge-region-keys'] = 10;
  pd.settings['schedule.split-merge-interval'] = 0;
  splitRegions(pd, 1);
};

test.for<[string, number | boolean, number | boolean, string, Setup]>([
  ['enable-remove-extra-replica', true, false, 'remove-orphan-peer', extraReplica],
  ['enable-make-up-replica', true, false, 'add-rule-peer', missingReplica],
  ['enable-location-replacement', true, false, 'move-to-better-location', sharedZone],
  ['enable-replace-offline-replica', true, false, 'replace-rule-offline-peer', deletedStore],
  ['max-snapshot-count', 3, 2, 'replace-rule-offline-peer', threeSnapshots],
  ['max-pending-peer-count', 2, 1, 'add-rule-peer', twoLaggingReplicas],
  ['leader-tolerance', 3, 4, 'balance-leader-scheduler', fourLeaders],
  ['max-merge-region-size', 200, 199, 'merge-region', smallRegions],
  ['merge-schedule-limit', 2, 0, 'merge-region', smallRegions],
])('with schedule.%s at %s but not %s, PD starts %s', ([name, acts, rests, operator, setup]) => {
  const started = [acts, rests].map((value) => {
    const pd = startPd(4, { ...IDLE, [`schedule.${name}`]: value });
    setup(pd);
    pd.pass(3000);
    return descs(pd)[0];
  });
  expect(started).toEqual([operator, undefined]);
});
