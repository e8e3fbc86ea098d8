/** Tests how Eddy's client manages ACLs on Apache Kafka. */
import assert from 'node:assert/strict';
import type { KafkaError } from '../../../src/client/errors.ts';
import { cleanUp, expectFailure, unique } from '../../conformance/support.ts';
import { allow, createClient, plainLogin } from './securedKafka.ts';

describe('ACLs on Apache Kafka', () => {
  const clean = cleanUp();

  it('are listed by resource, and require Describe permission on the cluster', async () => {
    const topic = unique('guarded');
    await allow('alice', 'READ', { topic });
    await allow('bob', 'DESCRIBE_CONFIGS', { topic });
    const listed = await createClient(clean).admin.describeAcls();
    const topicAcls = listed?.find(({ name }) => name === topic);
    const rule = { host: '*', isDenied: false };
    assert.deepEqual(
      {
        ...topicAcls,
        rules: topicAcls?.rules.toSorted((left, right) => (left.principal < right.principal ? -1 : 1)),
      },
      {
        type: 'topic',
        name: topic,
        isPrefix: false,
        rules: [
          { ...rule, principal: 'User:alice', operation: 'Read' },
          { ...rule, principal: 'User:bob', operation: 'DescribeConfigs' },
        ],
      },
    );
    const error = (await expectFailure(
      createClient(clean, plainLogin('nobody')).admin.describeAcls(),
    )) as KafkaError;
    assert.match(error.message, /^No Describe permission on the cluster/);
  });

  it("are created and deleted by Eddy's client", async () => {
    const { admin } = createClient(clean);
    const name = unique('guarded');
    const binding = { name, isPrefix: true, principal: 'User:alice', host: '*' } as const;
    const listRules = async () =>
      (await admin.describeAcls())?.find((resource) => resource.name === name)?.rules;
    await admin.createAcls({ ...binding, type: 'group', isDenied: false }, ['Read', 'Describe']);
    await admin.createAcls({ ...binding, type: 'group', isDenied: true }, ['Delete']);
    assert.equal((await listRules())?.length, 3);
    await admin.deleteAcls({ ...binding, type: 'group', isDenied: false });
    const denied = { principal: 'User:alice', host: '*', operation: 'Delete', isDenied: true };
    assert.deepEqual(await listRules(), [denied]);
  });
});
