/** Tests connections through a gateway that silently drops idle ones, as Azure does after 240 seconds. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, globalAgent } from 'node:http';
import { type AddressInfo, Socket } from 'node:net';
import { mock } from 'node:test';
import { fetchToken } from '../../../../src/client/auth/tokenEndpoint.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { sendRegistryRequest } from '../../../../src/client/schemas/registryHttp.ts';
import { initProducerIdApi } from '../../../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { decodeRecords } from '../../../../src/formats/protocol/records.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const gatewayIdleMs = 240_000;

describe('idle connections', () => {
  const clean = cleanUp();
  afterEach(() => mock.reset());

  async function connect() {
    const appended: string[] = [];
    const broker = await FakeBroker.start(
      handleApi(initProducerIdApi, 1, () => ({ errorCode: 0, producerId: 7, producerEpoch: 0 })),
      handleApi(produceApi, 8, ({ topicData }) => {
        const records = topicData[0]?.partitionData[0]?.records ?? Buffer.alloc(0);
        const baseOffset = appended.length;
        for (const { value } of decodeRecords(records)) appended.push(String(value));
        const partitionResponses = [{ index: 0, errorCode: 0, baseOffset }];
        return { responses: [{ name: 't', topicId: '', partitionResponses }] };
      }),
    );
    const client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
    clean.defer(() => client.close().then(() => broker.close()));
    const publish = (value: string) =>
      client.produce([{ topic: 't', value: Buffer.from(value) }], { signal: AbortSignal.timeout(10_000) });
    return { broker, appended, publish };
  }

  it('publishes exactly once on a new connection after the old one was dropped', async () => {
    const { broker, appended, publish } = await connect();
    await publish('a');
    broker.silenceConnections();
    mock.timers.enable({ apis: ['Date'], now: Date.now() + gatewayIdleMs });
    await publish('b');
    assert.deepEqual(appended, ['a', 'b']);
  });

  it('keeps a connection that is in use, and starts TCP keep-alive long before a gateway drops it', async () => {
    const setKeepAlive = mock.method(Socket.prototype, 'setKeepAlive');
    const { publish } = await connect();
    mock.timers.enable({ apis: ['Date'], now: Date.now() });
    for (const value of ['a', 'b', 'c']) {
      await publish(value);
      mock.timers.tick(gatewayIdleMs / 2);
    }
    assert.deepEqual(
      setKeepAlive.mock.calls.map((call) => call.arguments),
      [[true, 60_000]],
    );
  });

  it('limits the idle time of connections to a registry and a token endpoint', async () => {
    // Without a timeout, the server sends no Keep-Alive header that could shorten the client's limit.
    const server = createServer({ keepAliveTimeout: 0 }, (_, response) =>
      response.end('{"access_token":"t"}'),
    );
    clean.defer(async () => server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const url = `http://127.0.0.1:${port}`;
    for (const send of [
      () => sendRegistryRequest({ url }, 'GET', '/subjects'),
      () => fetchToken({ mechanism: 'OAUTHBEARER', tokenEndpoint: url, clientId: 'c', clientSecret: 's' }),
    ]) {
      await send();
      const name = globalAgent.getName({ host: '127.0.0.1', port });
      const socket = await eventually('the connection is idle', () => globalAgent.freeSockets[name]?.[0]);
      assert.equal(socket.timeout, 5_000);
      await once(socket.destroy(), 'close');
    }
  });
});
