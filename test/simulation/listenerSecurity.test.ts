/** Tests a cluster whose listeners differ in whether clients log in. */
import assert from 'node:assert/strict';
import { plainMechanism } from '../../src/cluster/broker/sasl/plain.ts';
import { errorCodes } from '../../src/formats/protocol/errors.ts';
import { describeConfigsApi } from '../../src/formats/protocol/messages/describeConfigs.ts';
import { describeDelegationTokenApi } from '../../src/formats/protocol/messages/describeDelegationToken.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../src/formats/protocol/messages/saslHandshake.ts';
import { zeroUuid } from '../../src/formats/protocol/schema.ts';
import { TestClient, TestCluster } from '../unit/cluster/broker/testCluster.ts';

describe('listeners with and without SASL', () => {
  let test: TestCluster;

  before(() => {
    test = TestCluster.started({
      nodes: 1,
      saslMechanisms: [plainMechanism((_user, password) => password === 'secret')],
      authorizer: { superUsers: ['User:admin'], allowsWithoutAcl: false },
      describeListeners: () => [
        { name: 'PLAINTEXT', protocol: 'PLAINTEXT', bound: '127.0.0.1:9092', advertised: '127.0.0.1:9092' },
        { name: 'HOST_1', protocol: 'SASL_PLAINTEXT', bound: '127.0.0.1:9192', advertised: 'proxy:9292' },
      ],
    });
  });

  const handshake = (client: TestClient) => client.request(saslHandshakeApi, { mechanism: 'PLAIN' });

  function logIn(client: TestClient): TestClient {
    handshake(client);
    client.request(saslAuthenticateApi, { authBytes: Buffer.from('\0admin\0secret') });
    return client;
  }

  const describeTopic = (client: TestClient) =>
    client.request(metadataApi, { topics: [{ name: 'orders', topicId: zeroUuid }] }, 9).topics[0]?.errorCode;

  it('requires a login by default', () => {
    const client = test.client(1);
    client.sendRequest(metadataApi, { topics: null });
    assert.match(client.closed ?? '', /not allowed before authentication/);
    assert.equal(describeTopic(logIn(test.client(1))), errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  });

  for (const saslMode of ['off', 'optional'] as const) {
    it(`treats a client without a login as ANONYMOUS if SASL is ${saslMode}`, () => {
      const client = new TestClient(test, 1, { saslMode });
      assert.equal(describeTopic(client), errorCodes.TOPIC_AUTHORIZATION_FAILED);
      const { errorCode } = client.request(describeDelegationTokenApi, { owners: null });
      assert.equal(errorCode, errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
    });
  }

  it('rejects a handshake if SASL is off', () => {
    const client = new TestClient(test, 1, { saslMode: 'off' });
    assert.equal(handshake(client).errorCode, errorCodes.ILLEGAL_SASL_STATE);
  });

  it('accepts an optional login, and no other request while it is incomplete', () => {
    const connect = () => new TestClient(test, 1, { saslMode: 'optional' });
    assert.equal(describeTopic(logIn(connect())), errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    const client = connect();
    handshake(client);
    client.sendRequest(metadataApi, { topics: null });
    assert.match(client.closed ?? '', /not allowed before authentication/);
  });

  it('lists every listener in the broker configs', () => {
    const expected = {
      listeners: 'PLAINTEXT://127.0.0.1:9092,HOST_1://127.0.0.1:9192',
      'advertised.listeners': 'PLAINTEXT://127.0.0.1:9092,HOST_1://proxy:9292',
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,HOST_1:SASL_PLAINTEXT',
    };
    const { results } = logIn(test.client(1)).request(describeConfigsApi, {
      resources: [{ resourceType: 4, resourceName: '1', configurationKeys: Object.keys(expected) }],
    });
    const configs = results.flatMap((result) => result.configs.map(({ name, value }) => [name, value]));
    assert.deepEqual(Object.fromEntries(configs), expected);
  });
});
