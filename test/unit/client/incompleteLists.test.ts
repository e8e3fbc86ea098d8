/** Tests the results that depend on a list from which the cluster may have omitted entries. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { describeGaps } from '../../../src/client/diagnosis/describeGaps.ts';
import { loadRemoteState } from '../../../src/client/diagnosis/remoteState.ts';
import { RecordDecoder } from '../../../src/client/formats/recordDecoder.ts';
import { traceValue } from '../../../src/client/trace/traceValue.ts';
import { pickGroupTopic } from '../../../src/views/dashboard/groups/groupTarget.ts';
import { FakeCluster } from '../views/dashboard/fakeCluster.ts';
import { record } from '../views/dashboard/messages/recordFixtures.ts';

describe('results from an incomplete list', () => {
  let cluster: FakeCluster;
  let service: ClusterService;

  beforeEach(async () => {
    cluster = new FakeCluster();
    cluster.topics.set('orders', [0]);
    await cluster.add([record(0, { value: 'parcel-7' })]);
    service = cluster.connection.service as ClusterService;
  });

  for (const [completeness, value, topics, expected] of [
    ['complete', 'parcel-8', ['*'], []],
    ['filtered', 'parcel-7', ['*'], ['hidden']],
    ['filtered', 'parcel-8', ['orders'], []],
    ['filtered', 'parcel-7', ['pay*'], ['notVisible', 'hidden']],
    ['unavailable', 'parcel-7', ['*'], []],
    ['unavailable', 'parcel-8', ['*'], ['unconfirmed']],
  ] as const) {
    it(`a trace of ${value} in ${topics} has the gaps [${expected}] if the list is ${completeness}`, async () => {
      cluster.completeness = completeness;
      const createDecoder = () => new RecordDecoder({ registry: undefined, choices: {}, l10n });
      const { gaps } = await traceValue(service, { value, topics }, { createDecoder });
      assert.deepEqual(
        gaps.map(({ reason }) => reason),
        expected,
      );
    });
  }

  it('a diagnosis has a note if a broker did not list its groups', async () => {
    const state = await loadRemoteState({ ...service, isGroupListPartial: true });
    const report = { ...state, findings: [], unavailableRules: [], isPaused: false, isPolled: true };
    assert.match(describeGaps(report, '').join(), /^the list of groups may be incomplete/);
  });

  it('a group without visible offsets is not reported as having none', async () => {
    cluster.completeness = 'filtered';
    const texts: string[] = [];
    const host = { l10n, notify: (_severity: string, text: string) => texts.push(text) };
    await pickGroupTopic(host as never, service, { groupId: 'mail', partitions: [], type: 'classic' }, '');
    assert.deepEqual(texts, ['mail has no offsets in visible topics.']);
  });
});
