/** Tests logins that Amazon MSK rejects because of its limit on new connections per second. */
import assert from 'node:assert/strict';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { localError } from '../../../../src/client/errors.ts';
import type { SaslOptions } from '../../../../src/client/model.ts';
import { probeConnection } from '../../../../src/client/probeConnection.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../../src/formats/protocol/messages/saslHandshake.ts';
import { cleanUp } from '../../../conformance/support.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const keys = { accessKeyId: 'AKIDEXAMPLE', secretAccessKey: 'secret' };
const iam: SaslOptions = { mechanism: 'AWS_MSK_IAM', region: 'eu-west-1', keys };
const token: SaslOptions = { mechanism: 'OAUTHBEARER', token: 'signed' };

describe('"Too many connects"', () => {
  const clock = useFakeClock();
  const clean = cleanUp();

  async function connect(sasl: SaslOptions, rejections: number, errorMessage = '[4f1c]: Too many connects') {
    const loginTimesMs: number[] = [];
    const broker = await FakeBroker.start(
      handleApi(saslHandshakeApi, 1, () => ({ errorCode: 0, mechanisms: [sasl.mechanism] })),
      handleApi(saslAuthenticateApi, 1, () => {
        const isRejected = loginTimesMs.push(Date.now()) <= rejections;
        const errorCode = isRejected ? errorCodes.SASL_AUTHENTICATION_FAILED : 0;
        return { errorCode, errorMessage, authBytes: Buffer.alloc(0), sessionLifetimeMs: 0 };
      }),
    );
    const profile = { id: 'x', name: 'x', bootstrapServers: [broker.address], security: { sasl } };
    const pool = new ConnectionPool(profile, { clientId: 'test' });
    clean.defer(() => pool.close().then(() => broker.close()));
    const request = () => pool.request(metadataApi, 'any', { topics: null, allowAutoTopicCreation: false });
    return { profile, pool, request, loginTimesMs };
  }

  async function settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => {
      isSettled = true;
    });
    await clock.advanceUntil(() => isSettled);
    return await promise;
  }

  for (const sasl of [iam, token]) {
    it(`retries an ${sasl.mechanism} login after a second, once for all waiting requests`, async () => {
      const { request, loginTimesMs } = await connect(sasl, 1);
      await settle(Promise.all([request(), request(), request()]));
      const [first = 0, second = 0] = loginTimesMs;
      assert.equal(loginTimesMs.length, 2);
      assert.ok(second - first >= 1_000);
    });
  }

  it('reports the limit instead of wrong credentials after five attempts', async () => {
    const { profile, request, loginTimesMs } = await connect(iam, Number.POSITIVE_INFINITY);
    const message = /limits new connections per second.*Too many connects.*Try again/;
    await assert.rejects(settle(request()), { name: 'TOO_MANY_CONNECTS', retriable: true, message });
    assert.equal(loginTimesMs.length, 5);
    const [finding] = await settle(
      probeConnection(profile, { lookup: async () => undefined, timeoutMs: 30_000 }),
    );
    assert.ok(finding?.kind === 'kafka');
    assert.match(finding.message, message);
  });

  it('stops waiting when the requests are cancelled', async () => {
    const { pool, request, loginTimesMs } = await connect(iam, 1);
    const rejected = assert.rejects(request(), { name: 'CANCELLED' });
    await clock.advanceUntil(() => loginTimesMs.length === 1);
    await clock.advance(500);
    pool.disconnect(localError('CANCELLED', 'Cancelled.'));
    await rejected;
    await settle(request());
    assert.equal(loginTimesMs.length, 2);
  });

  it('does not retry wrong credentials', async () => {
    const { request, loginTimesMs } = await connect(iam, 1, '[4f1c]: Access denied');
    await assert.rejects(request(), { name: 'AUTHENTICATION' });
    assert.equal(loginTimesMs.length, 1);
  });
});
