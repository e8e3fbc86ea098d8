/** Tests the requests that the guard sends for each kind of resource, after a denial. */
import assert from 'node:assert/strict';
import { sendGuarded } from '../../../../src/client/connection/denialGuard.ts';
import { DenialMemory } from '../../../../src/client/connection/denialMemory.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { allApis } from '../../../../src/formats/protocol/messages/all.ts';
import { zeroUuid } from '../../../../src/formats/protocol/schema.ts';

const errorCode = errorCodes.TOPIC_AUTHORIZATION_FAILED;
const partitions = [{ partitionIndex: 0, errorCode }];
const deniedGroups = { groups: [{ groupId: 'a', errorCode }] };
const deniedTopics = { topics: [{ name: 'a', partitions }] };

/** Each case has an API, a function that creates its request for a name, and the denial of the name "a". */
const cases: readonly (readonly [string, (name: string) => object, object])[] = [
  ['DescribeGroups', (name) => ({ groups: [name] }), deniedGroups],
  ['ConsumerGroupDescribe', (name) => ({ groupIds: [name] }), deniedGroups],
  ['ShareGroupDescribe', (name) => ({ groupIds: [name] }), deniedGroups],
  ['StreamsGroupDescribe', (name) => ({ groupIds: [name] }), deniedGroups],
  ['DescribeShareGroupOffsets', (groupId) => ({ groups: [{ groupId }] }), deniedGroups],
  ['OffsetFetch', (groupId) => ({ groups: [{ groupId }] }), deniedGroups],
  ['FindCoordinator', (key) => ({ key, keyType: 0 }), { errorCode }],
  ['ListOffsets', (name) => ({ topics: [{ name, partitions: [{ partitionIndex: 0 }] }] }), deniedTopics],
  ['DescribeProducers', (name) => ({ topics: [{ name, partitionIndexes: [0] }] }), deniedTopics],
  [
    'Fetch',
    (topic) => ({ topics: [{ topic, topicId: zeroUuid, partitions: [{ partition: 0 }] }] }),
    { responses: [{ topic: '', topicId: zeroUuid, partitions }] },
  ],
  [
    'DescribeTransactions',
    (name) => ({ transactionalIds: [name] }),
    { transactionStates: [{ transactionalId: 'a', errorCode }] },
  ],
  [
    'DescribeConfigs',
    (resourceName) => ({ resources: [{ resourceType: 32, resourceName }] }),
    { results: [{ resourceType: 32, resourceName: 'a', errorCode }] },
  ],
];

describe('the denial rules', () => {
  let memory: DenialMemory;
  let sent: object[];

  beforeEach(() => {
    memory = new DenialMemory(undefined);
    sent = [];
  });

  function send(name: string, body: object, response: object, isBackground = true): Promise<object> {
    const api = allApis.find((candidate) => candidate.name === name) ?? assert.fail(name);
    const version = name === 'FindCoordinator' ? 3 : api.maxVersion;
    const connection = {
      version: () => undefined,
      async request(_api: unknown, _version: number, request: object) {
        sent.push(request);
        return response;
      },
    };
    return sendGuarded({ memory, connection: connection as never, api, version, body, isBackground });
  }

  for (const [api, createRequest, denial] of cases) {
    it(`repeats a denied ${api} only for the user`, async () => {
      await send(api, createRequest('a'), denial);
      const response = await send(api, createRequest('a'), {});
      assert.ok(JSON.stringify(response).includes(`"errorCode":${errorCode}`));
      await send(api, createRequest('b'), {});
      await send(api, createRequest('a'), denial, false);
      assert.deepEqual(sent, ['a', 'b', 'a'].map(createRequest));
    });
  }

  it('does not take a denied topic creation for a missing Describe permission', async () => {
    const body = { topics: [{ name: 'a' }], allowAutoTopicCreation: true };
    await send('Metadata', body, { topics: [{ name: 'a', errorCode, partitions: [] }] }, false);
    assert.equal(memory.find({ operation: 'Describe', topic: 'a' }), undefined);
  });

  it('repeats a request after another error', async () => {
    await send('DescribeQuorum', {}, { errorCode: errorCodes.REQUEST_TIMED_OUT });
    await send('DescribeQuorum', {}, {});
    assert.equal(sent.length, 2);
  });

  it('repeats the requests of only the group that the user selects', async () => {
    const groups = ['a', 'b'].map((groupId) => ({ groupId, errorCode }));
    await send('ConsumerGroupDescribe', { groupIds: ['a', 'b'] }, { groups });
    memory.forgetGroup('b');
    await send('ConsumerGroupDescribe', { groupIds: ['a', 'b'] }, {});
    assert.deepEqual(sent.at(-1), { groupIds: ['b'] });
  });
});
