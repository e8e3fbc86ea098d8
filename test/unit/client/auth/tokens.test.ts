/** Tests how a reader behaves when the token endpoint returns no token. */
// @slow

import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { getDenialMemory } from '../../../../src/client/connection/denialMemory.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { saslAuthenticateApi } from '../../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../../src/formats/protocol/messages/saslHandshake.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

/** A token that has already expired, so that each connection requests a new one. */
const expiredToken = `.${Buffer.from('{"exp":0}').toString('base64url')}.`;

describe('reading while the token endpoint fails', () => {
  /** The HTTP statuses to return, in order. The last one repeats. */
  let statuses: number[];
  let tokenRequests: number;
  let endpoint: Server;
  let shouldDisconnect: boolean;
  let broker: FakeBroker;
  let client: ClusterClient;

  beforeEach(async () => {
    tokenRequests = 0;
    shouldDisconnect = false;
    endpoint = createServer((_, response) => {
      tokenRequests++;
      const status = (statuses.length > 1 ? statuses.shift() : statuses[0]) as number;
      response.writeHead(status).end(status === 200 ? `{"access_token":"${expiredToken}"}` : '{}');
    });
    await new Promise<void>((resolve) => endpoint.listen(0, '127.0.0.1', resolve));
    const batch = encodeBatch({ records: [{ timestamp: 0, key: null, value: null, headers: [] }] });
    broker = await FakeBroker.start(
      handleApi(saslHandshakeApi, 1, () => ({ errorCode: 0, mechanisms: ['OAUTHBEARER'] })),
      handleApi(saslAuthenticateApi, 1, () => ({
        errorCode: 0,
        errorMessage: null,
        authBytes: Buffer.alloc(0),
      })),
      handleApi(fetchApi, 11, ({ topics }) => {
        if (shouldDisconnect) {
          shouldDisconnect = false;
          throw new Error('hangs up');
        }
        const records = topics[0]?.partitions[0]?.fetchOffset === 0 ? batch : null;
        const partitions = [
          { partitionIndex: 0, errorCode: 0, highWatermark: 1, abortedTransactions: null, records },
        ];
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    const sasl = {
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: `http://127.0.0.1:${(endpoint.address() as AddressInfo).port}/token`,
      clientId: 'me',
      clientSecret: 's',
    } as const;
    client = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers: [broker.address], security: { sasl } },
    });
  });

  afterEach(async () => {
    await client.close();
    broker.close();
    endpoint.close();
  });

  /** Reads until the reader receives a record, recovers or stops. Returns the reported events. */
  async function read(offset = 0): Promise<readonly string[]> {
    const events: string[] = [];
    const reader = await client.read(
      { ranges: [{ topic: 't', partition: 0, offset }] },
      {
        onRecords: () => {
          events.push('a record');
          void reader.close();
        },
        onRecovered: () => {
          events.push('recovered');
          void reader.close();
        },
        onError: ({ message }) => events.push(message),
      },
    );
    await reader.done;
    return events;
  }

  it('reports an outage and continues when the endpoint recovers', async () => {
    statuses = [503, 200];
    const events = await read();
    assert.equal(events[0], 'The token endpoint returned no token: HTTP 503');
    assert.equal(events.at(-1), 'a record');
  });

  it('continues after an outage during a reconnect', async () => {
    statuses = [200, 503, 200];
    shouldDisconnect = true;
    const events = await read();
    assert.equal(events[1], 'The token endpoint returned no token: HTTP 503');
    assert.equal(events.at(-1), 'a record');
  });

  it('reports the recovery even if there are no new records', async () => {
    statuses = [200, 503, 200];
    shouldDisconnect = true;
    const events = await read(1);
    assert.deepEqual(
      [events[1], events.at(-1)],
      ['The token endpoint returned no token: HTTP 503', 'recovered'],
    );
  });

  it('retries at most once per second', async () => {
    statuses = [503, 503, 200];
    const startMs = Date.now();
    await read();
    assert.equal(tokenRequests, 3);
    assert.ok(Date.now() - startMs >= 1_900);
  });

  for (const [status, isPaused] of [
    [400, true],
    [401, true],
    [403, false],
    [503, false],
  ] as const) {
    it(`${isPaused ? 'pauses' : 'continues'} background logins after HTTP ${status}`, async () => {
      statuses = [status];
      await assert.rejects(client.metadata(), { name: 'AUTHENTICATION' });
      assert.equal(getDenialMemory(client.profile).loginRejection !== undefined, isPaused);
    });
  }

  it('stops if the endpoint rejects the client', async () => {
    statuses = [401];
    assert.deepEqual(await read(), [
      'The token endpoint returned no token: HTTP 401 (check the client ID, secret and scope)',
    ]);
  });
});
