/**
 * OAUTHBEARER frame by frame: what a broker answers to good and bad tokens. The same against Eddy and Apache
 * Kafka.
 */
import assert from 'node:assert/strict';
import { signToken } from '../../../src/client/auth/signToken.ts';
import { apiVersionsApi } from '../../../src/protocol/messages/apiVersions.ts';
import { metadataApi } from '../../../src/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../../src/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../src/protocol/messages/saslHandshake.ts';
import type { CleanUp } from '../support.ts';
import { connectTo, type RawConnection, software } from './connection.ts';

const refused = 58;
const malformed =
  'Authentication failed during authentication due to invalid credentials with SASL mechanism OAUTHBEARER';
const invalid = '{"status":"invalid_token"}';

/** @param lifetime in milliseconds */
export function unsecuredToken(user: string, lifetime = 60_000): string {
  const now = Date.now();
  const issuedAt = now + Math.min(0, lifetime) - 1_000;
  return signToken({ issuedAt, expiresAt: now + lifetime, others: { sub: user } });
}

/** @param address of a broker that takes tokens without a signature, on a plain socket */
export async function checkBearerLogin(clean: CleanUp, address: string): Promise<void> {
  const begin = async (): Promise<RawConnection> => {
    const connection = await connectTo(clean, address);
    const { errorCode } = await connection.request(saslHandshakeApi, 1, { mechanism: 'OAUTHBEARER' });
    assert.equal(errorCode, 0);
    return connection;
  };
  const say = (connection: RawConnection, text: string) =>
    connection.request(saslAuthenticateApi, 2, { authBytes: Buffer.from(text) });

  const good = await begin();
  const welcome = await say(good, `n,,\x01auth=Bearer ${unsecuredToken('anna')}\x01trace=1\x01\x01`);
  assert.deepEqual([welcome.errorCode, welcome.authBytes.length], [0, 0]);
  assert.ok(welcome.sessionLifetimeMs > 0 && welcome.sessionLifetimeMs <= 61_000);
  const everything = {
    topics: null,
    allowAutoTopicCreation: false,
    includeClusterAuthorizedOperations: false,
    includeTopicAuthorizedOperations: false,
  };
  assert.ok((await good.request(metadataApi, 9, everything)).brokers.length > 0);
  assert.equal((await good.request(apiVersionsApi, 3, software)).errorCode, 0);

  for (const token of [unsecuredToken('anna', -5_000), 'a.b.c', `${unsecuredToken('anna')}signed`]) {
    const bad = await begin();
    const { errorCode, authBytes } = await say(bad, `n,,\x01auth=Bearer ${token}\x01\x01`);
    assert.deepEqual([errorCode, authBytes.toString()], [0, invalid]);
    const end = await say(bad, '\x01');
    assert.deepEqual([end.errorCode, end.errorMessage], [refused, invalid]);
    await bad.closed;
  }
  for (const text of ['\x01', `n,,\x01auth=Bearer ${unsecuredToken('a')}\x01`]) {
    const bad = await begin();
    const { errorCode, errorMessage } = await say(bad, text);
    assert.deepEqual([errorCode, errorMessage], [refused, malformed]);
    await bad.closed;
  }
  const other = await begin();
  const { errorMessage } = await say(other, `n,a=you,\x01auth=Bearer ${unsecuredToken('anna')}\x01\x01`);
  assert.match(errorMessage ?? '', /^Authentication failed: .*\(you\).*principal name \(anna\)$/);
}
