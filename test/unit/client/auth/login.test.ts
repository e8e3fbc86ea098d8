/** Tests the client side of the OAUTHBEARER exchange. */
import assert from 'node:assert/strict';
import { logIn } from '../../../../src/client/auth/login.ts';
import { localError } from '../../../../src/client/errors.ts';

const errorChallenge = '{"status":"invalid_token"}';

describe('logIn with OAUTHBEARER', () => {
  /**
   * Logs in against the given broker responses, in order. An Error represents a response with an error code.
   */
  const tryLogin = async (...responses: readonly (string | Error)[]): Promise<string> => {
    const remaining = [...responses];
    const exchange = async (): Promise<Buffer> => {
      const response = remaining.shift() ?? '';
      if (response instanceof Error) throw response;
      return Buffer.from(response);
    };
    return await logIn({ mechanism: 'OAUTHBEARER', token: 'x' }, 'kafka', exchange).then(
      () => 'in',
      (error: Error) => error.message,
    );
  };

  it('succeeds on an empty response', async () => {
    assert.equal(await tryLogin(''), 'in');
  });

  it('sends the token and its extensions in the first message', async () => {
    const sent: string[] = [];
    const exchange = async (bytes: Buffer): Promise<Buffer> => {
      sent.push(bytes.toString());
      return Buffer.alloc(0);
    };
    const login = { mechanism: 'OAUTHBEARER', token: 'x' } as const;
    await logIn(login, 'kafka', exchange);
    await logIn(
      { ...login, extensions: { logicalCluster: 'lkc-1', identityPoolId: 'pool-1' } },
      'kafka',
      exchange,
    );
    assert.deepEqual(sent, [
      'n,,\x01auth=Bearer x\x01\x01',
      'n,,\x01auth=Bearer x\x01logicalCluster=lkc-1\x01identityPoolId=pool-1\x01\x01',
    ]);
  });

  it('fails after an error challenge, regardless of the next response', async () => {
    const rejection = 'The broker rejected the token: invalid_token.';
    assert.equal(await tryLogin(errorChallenge, localError('AUTHENTICATION', errorChallenge)), rejection);
    assert.equal(await tryLogin(errorChallenge, ''), rejection);
  });

  it('includes the error message of the broker', async () => {
    const message = await tryLogin(errorChallenge, localError('AUTHENTICATION', 'The token has expired'));
    assert.equal(message, 'The broker rejected the token: invalid_token. The token has expired.');
  });
});
