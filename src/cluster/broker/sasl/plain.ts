/** PLAIN (RFC 4616): the authorization ID, user and password, separated by zero bytes. */
import { SaslFailure, type SaslMechanism } from './mechanism.ts';

/** @param checkPassword returns true if the password is correct for the user */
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
