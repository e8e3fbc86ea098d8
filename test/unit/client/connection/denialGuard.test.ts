/** Tests which requests and logins reach a broker after it has denied them. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { forgetDenials, getDenialMemory } from '../../../../src/client/connection/denialMemory.ts';
import { inBackground } from '../../../../src/client/connection/inBackground.ts';
import { planRead } from '../../../../src/client/consume/readPlan.ts';
import { localError } from '../../../../src/client/errors.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { describeConfigsApi } from '../../../../src/formats/protocol/messages/describeConfigs.ts';
import { describeQuorumApi } from '../../../../src/formats/protocol/messages/describeQuorum.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { listTransactionsApi } from '../../../../src/formats/protocol/messages/listTransactions.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../../src/formats/protocol/messages/saslHandshake.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const describeBit = 1 << 8;

describe('the memory of denials', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  /** The lines that Kafka would write to its security log. */
  let log: string[];
  let isHidden: boolean;
  let isPasswordValid: boolean;
  let listCount: number;
  let clusterId: string;

  function deny(line: string, errorCode: number = errorCodes.TOPIC_AUTHORIZATION_FAILED): number {
    log.push(line);
    return errorCode;
  }

  beforeEach(async () => {
    [log, isHidden, isPasswordValid, listCount] = [[], true, true, 0];
    clusterId = 'shared';
    broker = await FakeBroker.start(
      handleApi(saslHandshakeApi, 1, () => ({ errorCode: 0, mechanisms: ['PLAIN'] })),
      handleApi(saslAuthenticateApi, 0, () => ({
        errorCode: isPasswordValid ? 0 : deny('login', errorCodes.SASL_AUTHENTICATION_FAILED),
        errorMessage: null,
        authBytes: Buffer.alloc(0),
      })),
      handleApi(metadataApi, 12, (request) => {
        if (request.topics === null) listCount += 1;
        const metadata = broker.metadata('t');
        const names = request.topics?.map(({ name }) => name) ?? (isHidden ? ['t'] : ['t', 'hidden']);
        const topics = names.map((name) => ({
          name,
          topicId: zeroUuid,
          errorCode: name === 'hidden' && isHidden ? deny(name) : 0,
          partitions: metadata.topics[0]?.partitions ?? [],
          topicAuthorizedOperations: describeBit,
        }));
        return { ...metadata, clusterId, topics };
      }),
      handleApi(
        describeQuorumApi,
        0,
        () => ({ errorCode: deny('cluster', errorCodes.CLUSTER_AUTHORIZATION_FAILED) }) as never,
      ),
      ...[fetchApi, describeConfigsApi, listTransactionsApi].map((api) =>
        handleApi(api, api.maxVersion, () => ({ errorCode: deny(api.name) }) as never),
      ),
    );
    const security = { sasl: { mechanism: 'PLAIN', username: 'dev', password: 'secret' } } as const;
    client = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers: [broker.address], security },
    });
  });

  afterEach(async () => {
    mock.timers.reset();
    await client.close();
    broker.close();
  });

  const request = () => client.admin.listDeniedTopics(['t', 'hidden']);
  const poll = () => inBackground(request);

  it('repeats a denied background request only after ten minutes', async () => {
    mock.timers.enable({ apis: ['Date'], now: Date.now() });
    await poll();
    mock.timers.tick(599_000);
    assert.deepEqual([await poll(), log.length], [['hidden'], 1]);
    mock.timers.tick(1_000);
    assert.deepEqual([await poll(), log.length], [['hidden'], 2]);
  });

  it('sends a request of the user, and a background request after a refresh', async () => {
    await poll();
    await request();
    forgetDenials(client.profile);
    await poll();
    assert.equal(log.length, 3);
  });

  it('follows a changed ACL of an Eddy cluster immediately', async () => {
    clusterId = 'Eddy-local';
    assert.deepEqual(await poll(), ['hidden']);
    isHidden = false;
    assert.deepEqual(await poll(), []);
  });

  it('forgets a denial when the cluster lists the topic', async () => {
    await poll();
    isHidden = false;
    await inBackground(() => client.metadata());
    assert.deepEqual(await poll(), []);
  });

  it('causes only one denial on the cluster for samples, configs and transactions', async () => {
    await inBackground(async () => {
      await assert.rejects(client.admin.describeQuorum(), { name: 'CLUSTER_AUTHORIZATION_FAILED' });
      await assert.rejects(client.admin.describeOpenTransactions(0), {
        name: 'CLUSTER_AUTHORIZATION_FAILED',
      });
      const errors = [...(await client.admin.describeTopicConfigs(['t'])).errors.values()];
      const ranges = [{ topic: 't', partition: 0, offset: 0, until: 1 }];
      const reading = await client.read(
        { ranges },
        { onRecords() {}, onError: (error) => errors.push(error) },
      );
      await reading.done;
      assert.match(
        errors.join(),
        /No DescribeConfigs permission on topic "t".*No Read permission on topic "t"/,
      );
    });
    assert.deepEqual(log, ['cluster']);
  });

  it('queries neither the other topics nor the quorum for a command that names its topic', async () => {
    client = new ClusterClient({ profile: client.profile, isSingleCommand: true });
    await assert.rejects(planRead(client, { topics: ['hidden'] } as never), /No Describe permission/);
    assert.deepEqual([listCount, log.includes('cluster')], [0, false]);
  });

  it('pauses background logins after a rejected password, until a login of the user succeeds', async () => {
    isPasswordValid = false;
    for (const send of [poll, poll, request, poll])
      await assert.rejects(send(), { name: 'SASL_AUTHENTICATION_FAILED' });
    assert.deepEqual(log, ['login', 'login']);
    isPasswordValid = true;
    await request();
    assert.equal(getDenialMemory(client.profile).loginRejection, undefined);
  });

  it('does not pause logins with a token that renews itself', () => {
    const sasl = { mechanism: 'OAUTHBEARER', tokenEndpoint: '', clientId: '', clientSecret: '' } as const;
    const memory = getDenialMemory({ ...client.profile, security: { sasl } });
    memory.recordLoginFailure(localError('AUTHENTICATION', 'The token has expired.'));
    assert.equal(memory.loginRejection, undefined);
  });
});
