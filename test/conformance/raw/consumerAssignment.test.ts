/**
 * The partitions that the members of a consumer group (KIP-848) receive, and the order in which they receive
 * them. Kafka's results in these cases do not depend on member IDs or topic IDs.
 */
import assert from 'node:assert/strict';
import { consumerGroupDescribeApi } from '../../../src/formats/protocol/messages/consumerGroupDescribe.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { ConsumerMember, type Subscription } from './consumerMember.ts';
import { connectCoordinator, createRawTopic, describeTopic, type RawTopic } from './topics.ts';

describe('assignments of a consumer group', () => {
  const clean = cleanUp();
  const byName = (...topics: RawTopic[]) => ({ subscribedTopicNames: topics.map(({ name }) => name) });
  const byPattern = ({ name }: RawTopic) => ({ subscribedTopicRegex: `${name}.*` });

  it('include the topics of a pattern only after the first heartbeat', async () => {
    const topic = await createRawTopic(clean, 2);
    const { join, settle } = await createGroup(topic);
    const member = await join(byPattern(topic));
    assert.deepEqual([member.epoch, member.partitionsOf(topic)], [1, []]);
    await eventually('the matching topic', async () => {
      await member.heartbeat();
      return member.partitionsOf(topic).length > 0 || undefined;
    });
    assert.deepEqual([member.epoch, member.partitionsOf(topic)], [2, [0, 1]]);
    const second = await join(byPattern(topic));
    await settle(member, second);
    assert.deepEqual([second.epoch, second.partitionsOf(topic)], [3, [1]]);
  });

  it('include a named topic before the topics of a pattern', async () => {
    const [named, matching] = await Promise.all([createRawTopic(clean), createRawTopic(clean)]);
    const { join } = await createGroup(named, matching);
    const member = await join({ ...byName(named), ...byPattern(matching) });
    const firstEpoch = member.epoch;
    assert.deepEqual([member.partitionsOf(named), member.partitionsOf(matching)], [[0], []]);
    await eventually('the matching topic', async () => {
      await member.heartbeat();
      return member.partitionsOf(matching).length > 0 || undefined;
    });
    assert.deepEqual([member.epoch, member.partitionsOf(named)], [firstEpoch + 1, [0]]);
  });

  it('move the highest partitions of each owner to a new member', async () => {
    const topic = await createRawTopic(clean, 6);
    const { join, settle } = await createGroup(topic);
    const members: ConsumerMember[] = [];
    for (const expected of ['0,1,2,3,4,5', '0,1,2 / 3,4,5', '0,1 / 3,4 / 2,5']) {
      members.push(await join(byName(topic)));
      await settle(...members);
      assert.equal(members.map((member) => member.partitionsOf(topic)).join(' / '), expected);
    }
  });

  it('balance members with different subscriptions', async () => {
    const [shared, other] = await Promise.all([createRawTopic(clean, 5), createRawTopic(clean, 2)]);
    const { join, settle } = await createGroup(shared, other);
    const both = await join(byName(shared, other));
    const one = await join(byName(shared));
    await settle(both, one);
    const partitions = [both.partitionsOf(shared), both.partitionsOf(other), one.partitionsOf(shared)];
    assert.equal(partitions.join(' / '), '0,1 / 0,1 / 2,3,4');
  });

  async function createGroup(...topics: readonly RawTopic[]) {
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    for (const { name, partitions } of topics)
      await eventually(`${name} on the coordinator`, () =>
        describeTopic(coordinator, name, partitions.length),
      );
    return {
      async join(subscription: Subscription): Promise<ConsumerMember> {
        const member = new ConsumerMember(coordinator, groupId);
        await member.join(subscription);
        return member;
      },
      /** Sends heartbeats until every member has its target assignment. */
      settle: (...members: readonly ConsumerMember[]) =>
        eventually('a stable group', async () => {
          for (const member of members) await member.heartbeat();
          const { groups } = await coordinator.request(consumerGroupDescribeApi, 1, { groupIds: [groupId] });
          return groups[0]?.groupState === 'Stable' || undefined;
        }),
    };
  }
});
