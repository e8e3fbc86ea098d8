/** Parses and validates the authorization options of the `broker` command. */

import { UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import type { AuthorizerSettings } from '../../cluster/server/control.ts';
import type { securityOptions } from '../definitions/brokerDefinitions.ts';

/**
 * Returns undefined if authorization is off.
 * @throws {UsageError}
 */
export function parseAuthorizer(
  values: OptionValues<typeof securityOptions>,
): AuthorizerSettings | undefined {
  const { 'super-user': users = [], 'allow-everyone-if-no-acl-found': allowsWithoutAcl = false } = values;
  if (values.authorizer !== true) {
    if (users.length > 0) throw new UsageError('--super-user requires --authorizer');
    if (allowsWithoutAcl) throw new UsageError('--allow-everyone-if-no-acl-found requires --authorizer');
    return undefined;
  }
  if (users.length === 0 && !allowsWithoutAcl) {
    throw new UsageError(
      '--authorizer requires at least one --super-user NAME, or --allow-everyone-if-no-acl-found: otherwise no user can create the first ACL',
    );
  }
  return { superUsers: users.map(toPrincipal), allowsWithoutAcl };
}

/** Adds the `User:` prefix to a bare user name. */
function toPrincipal(user: string): string {
  if (user === '' || user === 'User:') throw new UsageError('--super-user: expected a user name');
  return user.startsWith('User:') ? user : `User:${user}`;
}
