// Tests that the recordings stored by earlier releases still replay identically.
import { expect, test } from 'vitest';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { OperationHistory, operationHistoryText } from '../../sim/judges/operation-history.ts';
import { rebase } from '../../sim/rebase.ts';
import { accepted, RELEASES, storedBy } from './testdata.ts';

// Loom never reads operation histories back, but other programs do, so their fields must stay the same.
test.each(RELEASES)(
  'the recording from %s replays to the same hash and operation history',
  async (release) => {
    const { samples, expected } = storedBy(release);
    const { recording } = accepted(readRecording(samples['recording.json']));
    const history = new OperationHistory();
    const { hash } = await rebase(recording, null, {
      onRecords: (records) => history.observe(records),
    });
    expect(expected['recording.json']).toMatchObject({ hash });
    expect(JSON.parse(operationHistoryText(history.entries()))).toMatchObject(
      JSON.parse(samples['operation-history.json'] ?? ''),
    );
  },
);
