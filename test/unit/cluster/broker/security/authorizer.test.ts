/** Tests ACL evaluation. Every case matches Kafka's StandardAuthorizer. */
import assert from 'node:assert/strict';
import { type Acl, Acls } from '../../../../../src/cluster/broker/security/acls.ts';
import { Authorizer } from '../../../../../src/cluster/broker/security/authorizer.ts';
import {
  authorizedOperations,
  type ClientPermissions,
} from '../../../../../src/cluster/broker/security/permissions.ts';
import { operations, resourceTypes } from '../../../../../src/cluster/broker/security/resources.ts';

/**
 * Parses a rule such as `allow User:anna read topic orders`. `ord*` is a prefix, and `from HOST` may follow.
 */
function parseAcl(text: string, id: number): Acl {
  const [permission, principal = '', operation = '', type = '', pattern = '', , host = '*'] = text.split(' ');
  const isPrefix = pattern.length > 1 && pattern.endsWith('*');
  return {
    id: String(id),
    permissionType: permission === 'allow' ? 3 : 2,
    principal,
    operation: operations[operation as keyof typeof operations],
    resourceType: resourceTypes[type as keyof typeof resourceTypes],
    resourceName: isPrefix ? pattern.slice(0, -1) : pattern,
    patternType: isPrefix ? 4 : 3,
    host,
  };
}

function createPermissions(
  rules: readonly string[],
  principal = 'User:anna',
  options = {},
): ClientPermissions {
  const acls = new Acls();
  rules.forEach((text, index) => {
    acls.add(parseAcl(text, index));
  });
  const authorizer = new Authorizer(acls, {
    superUsers: ['User:admin'],
    allowsWithoutAcl: false,
    ...options,
  });
  return authorizer.permissionsFor(principal, '127.0.0.1');
}

describe('Authorizer', () => {
  for (const [rules, allowed, denied] of [
    [[], [], ['read orders']],
    [
      ['allow User:anna read topic orders'],
      ['read orders', 'describe orders'],
      ['write orders', 'read orders2'],
    ],
    [['allow User:anna read topic *'], ['read orders', 'read *'], ['write orders']],
    [['allow User:anna read topic ord*'], ['read ord', 'read orders'], ['read or']],
    [['allow User:* all topic orders'], ['alterConfigs orders', 'read orders'], ['read bills']],
    [['allow User:bert read topic orders'], [], ['read orders']],
    [['allow User:anna read group orders'], [], ['read orders']],
    [['allow User:anna read topic orders from 10.0.0.1'], [], ['read orders']],
    [['allow User:anna read topic orders from 127.0.0.1'], ['read orders'], []],
    [['allow User:anna alterConfigs topic orders'], ['describeConfigs orders'], ['describe orders']],
    [['allow User:anna read topic *', 'deny User:anna read topic ord*'], ['read bills'], ['read orders']],
    // Denying READ does not deny DESCRIBE.
    [['allow User:anna all topic *', 'deny User:* read topic orders'], ['describe orders'], ['read orders']],
  ] as const) {
    it(`evaluates ${rules.join(' and ') || 'no rule'}`, () => {
      const permissions = createPermissions(rules);
      const isAllowed = (text: string): boolean => {
        const [operation, name = ''] = text.split(' ');
        return permissions.allows(operation as 'read', 'topic', name);
      };
      assert.deepEqual([allowed.filter((text) => !isAllowed(text)), denied.filter(isAllowed)], [[], []]);
    });
  }

  it('allows a super user everything, despite deny rules', () => {
    assert.ok(
      createPermissions(['deny User:* all topic *'], 'User:admin').allows('delete', 'topic', 'orders'),
    );
  });

  it('follows allowsWithoutAcl for a resource without ACLs', () => {
    const permissions = createPermissions(['allow User:bert read topic orders'], 'User:anna', {
      allowsWithoutAcl: true,
    });
    assert.ok(permissions.allows('read', 'topic', 'bills'));
    assert.ok(!permissions.allows('read', 'topic', 'orders'), 'the topic has an ACL for another user');
  });

  it('revokes a permission when its ACL is removed', () => {
    const acls = new Acls();
    const permissions = new Authorizer(acls, { superUsers: [], allowsWithoutAcl: false }).permissionsFor(
      'User:anna',
      '',
    );
    for (const pattern of ['orders', 'ord*']) {
      acls.add(parseAcl(`allow User:anna read topic ${pattern}`, 1));
      assert.ok(permissions.allows('read', 'topic', 'orders'));
      acls.remove('1');
      assert.ok(!permissions.allows('read', 'topic', 'orders'));
    }
  });

  for (const [rules, isAllowed] of [
    [[], false],
    [['allow User:anna write topic orders'], true],
    [['allow User:anna read topic orders'], false],
    [['allow User:anna write topic orders', 'deny User:anna write topic orders'], false],
    [['allow User:anna write topic orders', 'deny User:anna write topic ord*'], false],
    [['allow User:anna write topic ord*', 'deny User:anna write topic orders'], true],
    [['allow User:anna write topic *', 'deny User:anna write topic ord*'], true],
    [['allow User:anna write topic *', 'deny User:* all topic *'], false],
  ] as const) {
    it(`returns ${isAllowed} for writing to any topic, with ${rules.join(' and ') || 'no rule'}`, () => {
      assert.equal(createPermissions(rules).allowsAny('write', 'topic'), isAllowed);
    });
  }

  it('reports authorized operations as a bit field', () => {
    const permissions = createPermissions([
      'allow User:anna read topic orders',
      'allow User:anna delete topic orders',
    ]);
    assert.equal(authorizedOperations(permissions, 'topic', 'orders'), (1 << 3) | (1 << 6) | (1 << 8));
  });
});
