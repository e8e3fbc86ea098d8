/**
 * Every version of the APIs for ACLs, SCRAM credentials, quotas and delegation tokens. The brokers have no
 * authorizer. `eddy/acls.test.ts` tests ACLs with one.
 */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { alterClientQuotasApi } from '../../../src/formats/protocol/messages/alterClientQuotas.ts';
import { alterUserScramCredentialsApi } from '../../../src/formats/protocol/messages/alterUserScramCredentials.ts';
import { createAclsApi } from '../../../src/formats/protocol/messages/createAcls.ts';
import { createDelegationTokenApi } from '../../../src/formats/protocol/messages/createDelegationToken.ts';
import { deleteAclsApi } from '../../../src/formats/protocol/messages/deleteAcls.ts';
import { describeAclsApi } from '../../../src/formats/protocol/messages/describeAcls.ts';
import { describeClientQuotasApi } from '../../../src/formats/protocol/messages/describeClientQuotas.ts';
import { describeDelegationTokenApi } from '../../../src/formats/protocol/messages/describeDelegationToken.ts';
import { describeUserScramCredentialsApi } from '../../../src/formats/protocol/messages/describeUserScramCredentials.ts';
import { expireDelegationTokenApi } from '../../../src/formats/protocol/messages/expireDelegationToken.ts';
import { renewDelegationTokenApi } from '../../../src/formats/protocol/messages/renewDelegationToken.ts';
import type { Api, Encodable } from '../../../src/formats/protocol/schema.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw } from './connection.ts';
import { versionsOf } from './versions.ts';

const securityDisabled = 54;

describe('every version: DescribeAcls, CreateAcls, DeleteAcls, SCRAM credentials, quotas', () => {
  const clean = cleanUp();

  const matchAll = {
    resourceTypeFilter: 1,
    resourceNameFilter: null,
    patternTypeFilter: 1,
    principalFilter: null,
    hostFilter: null,
    operation: 1,
    permissionType: 1,
  };

  for (const version of versionsOf(describeAclsApi)) {
    it(`DescribeAcls, CreateAcls and DeleteAcls v${version} without an authorizer`, async () => {
      const connection = await connectRaw(clean);
      const described = await connection.request(describeAclsApi, version, matchAll);
      assert.deepEqual([described.errorCode, described.resources], [securityDisabled, []]);
      const { filterResults } = await connection.request(deleteAclsApi, version, { filters: [matchAll] });
      const creation = { resourceType: 2, resourceName: 'x', principal: 'User:x', host: '*' };
      const creations = [{ ...creation, operation: 3, permissionType: 3 }];
      const { results } = await connection.request(createAclsApi, version, { creations });
      assert.deepEqual(
        [...filterResults, ...results].map(({ errorCode }) => errorCode),
        [securityDisabled, securityDisabled],
      );
    });
  }

  const hmac = Buffer.from('token');
  const tokenRequests = [
    [createDelegationTokenApi, { renewers: [], maxLifetimeMs: 1000 }],
    [renewDelegationTokenApi, { hmac, renewPeriodMs: 1000 }],
    [expireDelegationTokenApi, { hmac, expiryTimePeriodMs: 1000 }],
    [describeDelegationTokenApi, { owners: null }],
  ] as const;
  for (const [api, request] of tokenRequests) {
    for (const version of versionsOf(api)) {
      it(`${api.name} v${version} is rejected without authentication`, async () => {
        const connection = await connectRaw(clean);
        const owner =
          api.key === 38 && version >= 3 ? { ownerPrincipalType: null, ownerPrincipalName: null } : {};
        const response = await connection.request<Api>(api, version, { ...request, ...owner });
        assert.match(JSON.stringify(response), /"errorCode":64\b/, 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED');
      });
    }
  }

  it('AlterUserScramCredentials v0 and DescribeUserScramCredentials v0', async () => {
    const connection = await connectRaw(clean);
    const name = unique('anna');
    const alter = async (body: Parameters<typeof request>[0]) => (await request(body)).results[0]?.errorCode;
    const request = (body: Encodable<typeof alterUserScramCredentialsApi.request>) =>
      connection.request(alterUserScramCredentialsApi, 0, body);
    const credential = {
      name,
      mechanism: 1,
      iterations: 4096,
      salt: Buffer.from('s'),
      saltedPassword: Buffer.alloc(32),
    };
    const upsertions = [credential];
    const deletions = [{ name, mechanism: 1 }];
    const describe = async () => {
      const body = { users: [{ name }] };
      const { results } = await connection.request(describeUserScramCredentialsApi, 0, body);
      return [results[0]?.errorCode, results[0]?.credentialInfos];
    };
    assert.deepEqual(await describe(), [91, []], 'RESOURCE_NOT_FOUND');
    assert.equal(await alter({ deletions, upsertions: [] }), 91);
    assert.equal(await alter({ deletions, upsertions }), 91);
    assert.equal(
      await alter({ deletions: [], upsertions: [credential, credential] }),
      92,
      'DUPLICATE_RESOURCE',
    );
    for (const change of [{ iterations: 4095 }, { iterations: 16_385 }]) {
      assert.equal(await alter({ deletions: [], upsertions: [{ ...credential, ...change }] }), 93);
    }
    assert.equal(await alter({ deletions: [], upsertions: [{ ...credential, mechanism: 3 }] }), 33);
    assert.equal(await alter({ deletions: [], upsertions }), 0);
    const expected = [0, [{ mechanism: 1, iterations: 4096 }]];
    await eventually(
      'the user is described',
      async () => isDeepStrictEqual(await describe(), expected) || undefined,
    );
    assert.equal(await alter({ deletions, upsertions: [] }), 0);
  });

  for (const version of versionsOf(alterClientQuotasApi)) {
    it(`AlterClientQuotas v${version} and DescribeClientQuotas v${version}`, async () => {
      const connection = await connectRaw(clean);
      const entity = [{ entityType: 'client-id', entityName: unique('app') }];
      const alter = async (remove: boolean) => {
        const ops = [{ key: 'consumer_byte_rate', value: 1e6, remove }];
        const body = { entries: [{ entity, ops }], validateOnly: false };
        const { entries } = await connection.request(alterClientQuotasApi, version, body);
        return entries[0]?.errorCode;
      };
      assert.equal(await alter(false), 0);
      const components = [{ entityType: 'client-id', matchType: 0, match: entity[0]?.entityName ?? '' }];
      const expected = [{ entity, values: [{ key: 'consumer_byte_rate', value: 1e6 }] }];
      await eventually('the quota is described', async () => {
        const body = { components, strict: true };
        const { entries } = await connection.request(describeClientQuotasApi, version, body);
        return isDeepStrictEqual(JSON.parse(JSON.stringify(entries)), expected) || undefined;
      });
      assert.equal(await alter(true), 0);
      const illegal = await connection.request(describeClientQuotasApi, version, {
        components: [...components, ...components],
        strict: false,
      });
      assert.equal(illegal.errorCode, 42);
    });
  }
});
