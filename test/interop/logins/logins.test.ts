/** Tests every SASL mechanism of Eddy's client against Apache Kafka. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KafkaError } from '../../../src/client/errors.ts';
import type { SaslOptions } from '../../../src/client/model.ts';
import { checkBearerLogin, unsecuredToken } from '../../conformance/raw/bearerLogin.ts';
import { cleanUp, eventually, expectFailure, unique } from '../../conformance/support.ts';
import {
  allow,
  createClient,
  createScramUser,
  loginAddress,
  plainLogin,
  sessionLifetimeMs,
} from './securedKafka.ts';

describe("authentication of Eddy's client with Apache Kafka", () => {
  const clean = cleanUp();

  const getLoginError = async (sasl: SaslOptions): Promise<KafkaError> =>
    (await expectFailure(createClient(clean, sasl).metadata())) as KafkaError;

  it('PLAIN accepts the correct password, and reports why a wrong one is rejected', async () => {
    assert.equal((await createClient(clean, plainLogin('master')).metadata()).brokers.length, 1);
    const { name, message } = await getLoginError(plainLogin('master', 'wrong'));
    assert.equal(name, 'SASL_AUTHENTICATION_FAILED');
    assert.match(message, /Invalid username or password/);
  });

  for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const) {
    it(`${mechanism} accepts a user name with a comma and an equals sign`, async () => {
      const user = { username: 'a,b=c', password: 'secret,with=signs' };
      await createScramUser(mechanism, user.username, user.password);
      assert.equal((await createClient(clean, { mechanism, ...user }).metadata()).brokers.length, 1);
      const { name, message } = await getLoginError({ mechanism, ...user, password: 'wrong' });
      assert.equal(name, 'SASL_AUTHENTICATION_FAILED');
      assert.match(message, /invalid credentials/);
    });
  }

  it('OAUTHBEARER accepts a valid token, and reports why an expired one is rejected', async () => {
    const bearer = (lifetime: number): SaslOptions => ({
      mechanism: 'OAUTHBEARER',
      token: unsecuredToken('me', lifetime),
    });
    assert.equal((await createClient(clean, bearer(600_000)).metadata()).brokers.length, 1);
    const { name, message } = await getLoginError(bearer(-600_000));
    assert.equal(name, 'AUTHENTICATION');
    assert.equal(message, 'The broker rejected the token: invalid_token.');
  });

  it('OAUTHBEARER responds with the same frames as Eddy', () => checkBearerLogin(clean, loginAddress()));

  it('keeps producing and consuming, also in a group, across re-authentications', async () => {
    const topic = unique('logins');
    const groupId = unique('logins');
    await allow('reader', 'READ', { topic });
    await allow('reader', 'READ', { group: groupId });
    const master = createClient(clean, plainLogin('master'));
    await master.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    const errors: KafkaError[] = [];
    const onError = (error: KafkaError): void => void errors.push(error);
    const reader = createClient(clean, plainLogin('reader'));
    const read = { tail: 0, member: 0 };
    await reader.consume(
      { topics: [topic], from: 'earliest' },
      { onError, onRecord: () => void read.tail++ },
    );
    const joined = { topics: [topic], from: 'earliest', groupId } as const;
    await reader.consume(joined, { onError, onRecord: () => void read.member++ });
    await master.produce([{ topic, value: Buffer.from('first') }]);
    await eventually('the member', () => read.member > 0 || undefined, 30_000);
    // Ignores the errors from before the broker had created the offsets topic and the member had found its
    // coordinator.
    errors.length = 0;
    const end = Date.now() + 2.5 * sessionLifetimeMs;
    let sent = 1;
    for (; Date.now() < end; sent++) {
      await master.produce([{ topic, value: Buffer.from(`${sent}`) }]);
      await sleep(100);
    }
    await sleep(1_000);
    assert.deepEqual([read, errors], [{ tail: sent, member: sent }, []]);
  });
});
