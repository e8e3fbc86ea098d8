/** Tests that only a group that consumes gets a consumer's status. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { toGroupState } from '../../../../src/client/diagnosis/remoteState.ts';
import { checkAssignment } from '../../../../src/cluster/diagnosis/progress/findObstacle.ts';
import { groupNode } from '../../../../src/views/sidebar/groupItems.ts';
import { OtherKafka } from '../../client/diagnosis/otherKafka.ts';

describe('An election group', () => {
  for (const [protocolType, state] of [
    ['connect', 'Stable'],
    ['sr', 'Empty'],
  ] as const)
    it(`of type ${protocolType} has no status while it is ${state}`, async () => {
      const kafka = Object.assign(new OtherKafka(), { state });
      const consumer = { ...(await kafka.describeGroup()), protocolType: '' };
      const election = { ...consumer, groupId: 'workers', protocolType, partitions: [] };
      const { groups } = await kafka.reader.poll([election, consumer]);
      assert.deepEqual(
        groups.map(({ groupId }) => groupId),
        [consumer.groupId],
      );
      assert.match(checkAssignment(toGroupState(election)) ?? '', /consumes no messages/);
      assert.match(groupNode(election, englishFormatter).view.description ?? '', /^election group/);
    });
});
