/**
 * Checks a broker's raw OAUTHBEARER responses to valid and invalid tokens. Runs against both Eddy and Apache
 * Kafka.
 */
import assert from 'node:assert/strict';
import { signToken } from '../../../src/client/auth/signToken.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../src/formats/protocol/messages/saslHandshake.ts';
import type { CleanUp } from '../support.ts';
import { connectTo, type RawConnection, software } from './connection.ts';

const saslAuthenticationFailed = 58;
const malformed =
  'Authentication failed during authentication due to invalid credentials with SASL mechanism OAUTHBEARER';
const invalid = '{"status":"invalid_token"}';

/** Creates an unsigned token. A negative lifetime creates an expired one. */
export function unsecuredToken(user: string, lifetimeMs = 60_000): string {
  const now = Date.now();
  const issuedAt = now + Math.min(0, lifetimeMs) - 1_000;
  return signToken({ issuedAt, expiresAt: now + lifetimeMs, others: { sub: user } });
}

/** @param address a broker that accepts unsigned tokens without TLS */
export async function checkBearerLogin(clean: CleanUp, address: string): Promise<void> {
  const handshake = async (): Promise<RawConnection> => {
    const connection = await connectTo(clean, address);
    const { errorCode } = await connection.request(saslHandshakeApi, 1, { mechanism: 'OAUTHBEARER' });
    assert.equal(errorCode, 0);
    return connection;
  };
  const authenticate = (connection: RawConnection, text: string) =>
    connection.request(saslAuthenticateApi, 2, { authBytes: Buffer.from(text) });

  const good = await handshake();
  const accepted = await authenticate(
    good,
    `n,,\x01auth=Bearer ${unsecuredToken('anna')}\x01trace=1\x01\x01`,
  );
  assert.deepEqual([accepted.errorCode, accepted.authBytes.length], [0, 0]);
  assert.ok(accepted.sessionLifetimeMs > 0 && accepted.sessionLifetimeMs <= 61_000);
  const allTopics = {
    topics: null,
    allowAutoTopicCreation: false,
    includeClusterAuthorizedOperations: false,
    includeTopicAuthorizedOperations: false,
  };
  assert.ok((await good.request(metadataApi, 9, allTopics)).brokers.length > 0);
  assert.equal((await good.request(apiVersionsApi, 3, software)).errorCode, 0);

  for (const token of [unsecuredToken('anna', -5_000), 'a.b.c', `${unsecuredToken('anna')}signed`]) {
    const bad = await handshake();
    const { errorCode, authBytes } = await authenticate(bad, `n,,\x01auth=Bearer ${token}\x01\x01`);
    assert.deepEqual([errorCode, authBytes.toString()], [0, invalid]);
    const end = await authenticate(bad, '\x01');
    assert.deepEqual([end.errorCode, end.errorMessage], [saslAuthenticationFailed, invalid]);
    await bad.closed;
  }
  for (const text of ['\x01', `n,,\x01auth=Bearer ${unsecuredToken('a')}\x01`]) {
    const bad = await handshake();
    const { errorCode, errorMessage } = await authenticate(bad, text);
    assert.deepEqual([errorCode, errorMessage], [saslAuthenticationFailed, malformed]);
    await bad.closed;
  }
  const other = await handshake();
  const { errorMessage } = await authenticate(
    other,
    `n,a=you,\x01auth=Bearer ${unsecuredToken('anna')}\x01\x01`,
  );
  assert.match(errorMessage ?? '', /^Authentication failed: .*\(you\).*principal name \(anna\)$/);
}
