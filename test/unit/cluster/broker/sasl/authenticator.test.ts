/** Tests which requests a connection may send before, during and after SASL authentication. */
import assert from 'node:assert/strict';
import { Authenticator } from '../../../../../src/cluster/broker/sasl/authenticator.ts';
import { plainMechanism } from '../../../../../src/cluster/broker/sasl/plain.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';

const [produce, apiVersions, handshake, authenticate] = [0, 18, 17, 36] as const;
const validCredentials = Buffer.from('\0me\0secret');

function createAuthenticator(maxReauthMs = 0): Authenticator {
  const mechanisms = [plainMechanism((user, password) => user !== '' && password === 'secret')];
  return new Authenticator({ mechanisms, maxReauthMs });
}

function createAuthenticated(maxReauthMs = 0): Authenticator {
  const authenticator = createAuthenticator(maxReauthMs);
  assert.equal(authenticator.handshake('PLAIN', 1).errorCode, 0);
  assert.equal(authenticator.authenticate(validCredentials, 1_000).errorCode, 0);
  return authenticator;
}

describe('Authenticator', () => {
  it('allows only ApiVersions and SASL requests before authentication', () => {
    const authenticator = createAuthenticator();
    assert.deepEqual(
      [produce, apiVersions, handshake, authenticate].map((key) => authenticator.allows(key, 0)),
      [false, true, true, true],
    );
    authenticator.handshake('PLAIN', 1);
    assert.equal(authenticator.allows(apiVersions, 0), false);
    assert.equal(authenticator.authenticate(validCredentials, 0).errorCode, 0);
    assert.equal(authenticator.allows(produce, Number.MAX_SAFE_INTEGER), true);
    assert.equal(authenticator.principal, 'me');
  });

  it('rejects a wrong password, an unknown mechanism and out-of-order requests', () => {
    const authenticator = createAuthenticator();
    assert.deepEqual(authenticator.handshake('GSSAPI', 1), {
      errorCode: errorCodes.UNSUPPORTED_SASL_MECHANISM,
      mechanisms: ['PLAIN'],
    });
    assert.equal(authenticator.authenticate(validCredentials, 0).errorCode, errorCodes.ILLEGAL_SASL_STATE);
    authenticator.handshake('PLAIN', 1);
    const rejected = authenticator.authenticate(Buffer.from('\0me\0wrong'), 0);
    assert.equal(rejected.errorCode, errorCodes.SASL_AUTHENTICATION_FAILED);
    assert.equal(rejected.errorMessage, 'Authentication failed: Invalid username or password');
    assert.equal(authenticator.allows(produce, 0), false);
    assert.equal(createAuthenticated().handshake('PLAIN', 1).errorCode, errorCodes.ILLEGAL_SASL_STATE);
  });

  it('expects raw tokens after a v0 handshake', () => {
    const authenticator = createAuthenticator();
    authenticator.handshake('PLAIN', 0);
    assert.equal(authenticator.expectsRawToken, true);
    authenticator.authenticate(validCredentials, 0);
    assert.equal(authenticator.expectsRawToken, false);
  });

  it('expires the session and lets only the same user reauthenticate', () => {
    const authenticator = createAuthenticated(5_000);
    assert.equal(authenticator.allows(produce, 5_999), true);
    assert.equal(authenticator.allows(produce, 6_000), false);
    assert.equal(authenticator.allows(handshake, 6_000), true);
    assert.equal(authenticator.handshake('PLAIN', 1).errorCode, 0);
    const other = authenticator.authenticate(Buffer.from('\0you\0secret'), 6_000);
    assert.equal(other.errorCode, errorCodes.SASL_AUTHENTICATION_FAILED);
    const again = createAuthenticated(5_000);
    again.handshake('PLAIN', 1);
    assert.equal(again.authenticate(validCredentials, 6_000).sessionLifetimeMs, 5_000);
    assert.equal(again.allows(produce, 10_999), true);
  });
});
