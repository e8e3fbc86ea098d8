/** PLAIN (RFC 4616): authorization id, user and password, each ended by a zero byte. */
import { SaslFailure, type SaslMechanism } from './mechanism.ts';

/** @param checkPassword whether the password is the user's */
export function plainMechanism(checkPassword: (user: string, password: string) => boolean): SaslMechanism {
  return {
    name: 'PLAIN',
    start: () => ({
      evaluate(token) {
        const [authorizationId = '', user = '', password = '', ...extra] = token.toString().split('\0');
        if (extra.length > 0 || user === '' || password === '') {
          throw new SaslFailure('Authentication failed: Invalid username or password');
        }
        if (!checkPassword(user, password)) {
          throw new SaslFailure('Authentication failed: Invalid username or password');
        }
        if (authorizationId !== '' && authorizationId !== user) {
          throw new SaslFailure(
            'Authentication failed: Client requested an authorization id that is different from username',
          );
        }
        return { challenge: Buffer.alloc(0), principal: user };
      },
    }),
  };
}
