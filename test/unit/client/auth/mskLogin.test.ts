/** Tests IAM authentication with Amazon MSK: the signed payload and the handling of the response. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { createIamPayload, parseMskRegion } from '../../../../src/client/auth/mskLogin.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import type { ClusterProfile, IamOptions } from '../../../../src/client/model.ts';
import { probeConnection } from '../../../../src/client/probeConnection.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { saslAuthenticateApi } from '../../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../../src/formats/protocol/messages/saslHandshake.ts';
import { formatFinding } from '../../../../src/services/savedClusters/formatFinding.ts';
import { l10n } from '../../views/sidebar/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

const keys = { accessKeyId: 'AKIDEXAMPLE', secretAccessKey: 'wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY' };

describe('MSK IAM payload', () => {
  it('has the same signature as the Java module aws-msk-iam-auth 2.3.2', () => {
    const host = 'b-1.demo.abc123.c2.kafka.eu-west-1.amazonaws.com';
    assert.deepEqual(
      JSON.parse(createIamPayload(host, 'eu-west-1', keys, new Date('2026-12-24T05:45:58Z'))),
      {
        version: '2020_10_22',
        host,
        'user-agent': 'eddy',
        action: 'kafka-cluster:Connect',
        'x-amz-algorithm': 'AWS4-HMAC-SHA256',
        'x-amz-credential': 'AKIDEXAMPLE/20261224/eu-west-1/kafka-cluster/aws4_request',
        'x-amz-date': '20261224T054558Z',
        'x-amz-expires': '900',
        'x-amz-signedheaders': 'host',
        'x-amz-signature': '6d61f626424039e293efb9cd7b4cc7e99cbc32bfdf35308de956200b1f548b59',
      },
    );
    const serverless = 'boot-x1.c1.kafka-serverless.us-gov-west-1.amazonaws.com';
    const temporary = { ...keys, accessKeyId: 'ASIDEXAMPLE', sessionToken: 'IQoJb3/+=x==' };
    const now = new Date('2026-12-24T05:46:00.999Z');
    const login = JSON.parse(createIamPayload(serverless, 'us-gov-west-1', temporary, now));
    assert.equal(login['x-amz-security-token'], 'IQoJb3/+=x==');
    assert.equal(
      login['x-amz-signature'],
      '954f5bad9c55acbe7dcab1fa4b7cb41294552d4bd7f57ba491ec144308cbe819',
    );
  });

  it('takes the region from the host name of the broker', () => {
    const regions = [
      'b-1.demo.abc123.c2.kafka.eu-west-1.amazonaws.com',
      'b-2-public.demo.abc123.c2.kafka.ap-southeast-2.amazonaws.com:9198',
      'boot-x1.c1.kafka-serverless.us-gov-west-1.amazonaws.com',
      'b-1.demo.abc123.c2.kafka.cn-north-1.amazonaws.com.cn',
      'kafka.example.com',
      '127.0.0.1',
    ].map(parseMskRegion);
    assert.deepEqual(regions, [
      'eu-west-1',
      'ap-southeast-2',
      'us-gov-west-1',
      'cn-north-1',
      undefined,
      undefined,
    ]);
  });
});

describe('MSK IAM authentication', () => {
  let broker: FakeBroker;
  let folder: string;
  let credentials: string;
  const logins: Record<string, string>[] = [];
  /** The next SaslAuthenticate response of the broker. */
  let nextResponse: {
    readonly errorCode: number;
    readonly errorMessage?: string;
    readonly lifetime?: number;
  };
  const originalEnv = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => name.startsWith('AWS_')),
  );

  before(async () => {
    broker = await FakeBroker.start(
      handleApi(saslHandshakeApi, 1, () => ({ errorCode: 0, mechanisms: ['AWS_MSK_IAM'] })),
      handleApi(saslAuthenticateApi, 1, ({ authBytes }) => {
        logins.push(JSON.parse(authBytes.toString()));
        const { errorCode, errorMessage = null, lifetime = 0 } = nextResponse;
        const payload = errorCode === 0 ? '{"version":"2020_10_22","request-id":"r1"}' : '';
        return { errorCode, errorMessage, authBytes: Buffer.from(payload), sessionLifetimeMs: lifetime };
      }),
    );
    folder = await mkdtemp(join(tmpdir(), 'eddy-aws-'));
    credentials = join(folder, 'credentials');
    process.env.AWS_SHARED_CREDENTIALS_FILE = credentials;
    process.env.AWS_CONFIG_FILE = join(folder, 'config');
  });

  beforeEach(() => {
    logins.length = 0;
    nextResponse = { errorCode: 0 };
  });

  after(async () => {
    broker.close();
    // Assigning undefined to an environment variable would store the string "undefined".
    delete process.env.AWS_SHARED_CREDENTIALS_FILE;
    delete process.env.AWS_CONFIG_FILE;
    Object.assign(process.env, originalEnv);
    await rm(folder, { recursive: true });
  });

  type Login = Omit<IamOptions, 'mechanism'>;
  const profileWith = (login: Login): ClusterProfile => ({
    id: 'x',
    name: 'x',
    bootstrapServers: [broker.address],
    security: { sasl: { mechanism: 'AWS_MSK_IAM', ...login } },
  });
  const connect = (login: Login): ConnectionPool =>
    new ConnectionPool(profileWith(login), { clientId: 'test' });
  const requestMetadata = async (pool: ConnectionPool): Promise<unknown> =>
    await pool.request(metadataApi, 'any', { topics: null, allowAutoTopicCreation: false });
  const loginError = async (login: Login): Promise<string> => {
    const pool = connect(login);
    const error = await requestMetadata(pool).then(
      () => assert.fail('it works'),
      (reason: Error) => reason,
    );
    await pool.close();
    assert.equal(error.name, 'AUTHENTICATION');
    return error.message;
  };

  it('reauthenticates with the current keys of the profile when the session expires', async () => {
    const write = (id: string): Promise<void> =>
      writeFile(credentials, `[dev]\naws_access_key_id=${id}\naws_secret_access_key=s\n`);
    await write('first');
    nextResponse = { errorCode: 0, lifetime: 60_000 };
    const pool = connect({ profile: 'dev', region: 'eu-west-1' });
    await requestMetadata(pool);
    await write('second');
    mock.timers.enable({ apis: ['Date'], now: Date.now() + 60_000 });
    await requestMetadata(pool).finally(() => mock.timers.reset());
    await pool.close();
    assert.deepEqual(
      logins.map((login) => login['x-amz-credential']?.split('/')[0]),
      ['first', 'second'],
    );
  });

  it('lists what to check when the broker denies access without a reason', async () => {
    nextResponse = { errorCode: 58, errorMessage: '[4f1c]: Access denied' };
    const login = { keys, region: 'eu-west-1' };
    const message = await loginError(login);
    assert.match(
      message,
      /^The broker rejected the AWS credentials stored for this cluster: \[4f1c\]: Access denied\./,
    );
    assert.match(
      message,
      /not expired.*kafka-cluster:Connect.*region is eu-west-1.*clock.*\d\d:\d\d:\d\d GMT/,
    );
    const [finding] = await probeConnection(profileWith(login));
    assert.ok(finding?.kind === 'loginFailed');
    assert.match(formatFinding(finding, l10n), /^The login failed: The broker rejected the AWS credentials/);
  });

  it('sends no credentials if the region or the keys are unknown', async () => {
    assert.match(
      await loginError({ keys }),
      /127\.0\.0\.1 does not contain its AWS region\. Edit the cluster/,
    );
    assert.match(
      await loginError({ profile: 'prod', region: 'eu-west-1' }),
      /"prod" does not exist.*: dev\./,
    );
    assert.deepEqual(logins, []);
  });
});
