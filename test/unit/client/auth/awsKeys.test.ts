/** Tests where AWS credentials are looked up, and the errors when none are found. */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveAwsKeys } from '../../../../src/client/auth/awsKeys.ts';
import { readAwsProfiles } from '../../../../src/client/auth/awsProfiles.ts';

describe('resolveAwsKeys', () => {
  let folder: string;
  let files: NodeJS.ProcessEnv;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-aws-'));
    files = {
      AWS_CONFIG_FILE: join(folder, 'config'),
      AWS_SHARED_CREDENTIALS_FILE: join(folder, 'credentials'),
    };
  });
  afterEach(() => rm(folder, { recursive: true }));

  const write = (name: 'config' | 'credentials', text: string): Promise<void> =>
    writeFile(join(folder, name), text);
  const describeKeys = async (profile?: string, environment: NodeJS.ProcessEnv = {}): Promise<string> => {
    const sasl = profile === undefined ? {} : { profile };
    return await resolveAwsKeys(sasl, { ...files, ...environment }).then(
      ({ keys, from }) => `${keys.accessKeyId} ${from}`,
      (error: Error) => error.message,
    );
  };

  it('tries the stored keys, the selected profile, the environment and the default profile, in that order', async () => {
    const keyLines = (id: string) => `aws_access_key_id = ${id}\naws_secret_access_key = s\n`;
    await write('credentials', `[default]\n${keyLines('A')}[dev]\n${keyLines('B')}[ci]\n${keyLines('C')}`);
    const keys = { accessKeyId: 'own', secretAccessKey: 's' };
    assert.deepEqual(await resolveAwsKeys({ keys, profile: 'dev' }, files), {
      keys,
      from: 'stored for this cluster',
    });
    const environment = { AWS_ACCESS_KEY_ID: 'E', AWS_SECRET_ACCESS_KEY: 's', AWS_PROFILE: 'ci' };
    assert.equal(await describeKeys('dev', environment), 'B of the profile "dev"');
    assert.equal(await describeKeys(undefined, environment), 'E in the environment');
    assert.equal(await describeKeys(undefined, { AWS_PROFILE: 'ci' }), 'C of the profile "ci"');
    assert.equal(await describeKeys(undefined, { AWS_PROFILE: '' }), 'A of the profile "default"');
  });

  it('merges both AWS files and prefers the credentials file', async () => {
    await write(
      'config',
      `# mine
[default]
region=eu-west-1
[profile dev]\r
aws_access_key_id = old\r
  aws_session_token = t # until noon
s3 =
  max_concurrent_requests = 20
[profile "my own"]
[sso-session corp]
sso_region = eu-west-1
`,
    );
    await write('credentials', '[ dev ]\n; comment\nAWS_ACCESS_KEY_ID=new\naws_secret_access_key=a=b/+\n');
    const { keys } = await resolveAwsKeys({ profile: 'dev' }, files);
    assert.deepEqual(keys, { accessKeyId: 'new', secretAccessKey: 'a=b/+', sessionToken: 't' });
    assert.deepEqual([...(await readAwsProfiles(files)).keys()], ['default', 'dev', 'my own']);
  });

  it('lists the existing profiles if the profile is not found', async () => {
    assert.match(await describeKeys(), /"default" does not exist\. There is none in ~\/\.aws\. Create it/);
    await write('credentials', '[dev]\n[prod]\n');
    assert.equal(
      await describeKeys('deb'),
      'The AWS profile "deb" does not exist. Choose one of these: dev, prod.',
    );
    assert.match(await describeKeys('dev'), /"dev" has no access key\. Add one/);
  });

  it('rejects SSO and role profiles and suggests the AWS CLI', async () => {
    await write(
      'config',
      `[profile sso]
sso_session = corp
[profile admin]
role_arn = arn:aws:iam::1:role/admin
source_profile = admin
aws_access_key_id = K
aws_secret_access_key = s
`,
    );
    assert.match(
      await describeKeys('sso'),
      /uses sso_session, which is not supported here.*export-credentials --profile sso$/,
    );
    assert.match(await describeKeys('admin'), /uses role_arn, which is not supported here/);
  });

  it('rejects expired credentials in the environment', async () => {
    const keys = { AWS_ACCESS_KEY_ID: 'E', AWS_SECRET_ACCESS_KEY: 's' };
    const past = { ...keys, AWS_CREDENTIAL_EXPIRATION: '2020-01-01T00:00:00Z' };
    assert.match(await describeKeys(undefined, past), /expired at 2020-01-01T00:00:00Z\. Restart the editor/);
    const future = { ...keys, AWS_CREDENTIAL_EXPIRATION: '2999-01-01T00:00:00Z' };
    assert.equal(await describeKeys(undefined, future), 'E in the environment');
  });

  describe('with credential_process', () => {
    /**
     * Configures a credential process that runs `print`. Returns the file to which each run appends an "x".
     */
    const setUpProcess = async (print: string): Promise<string> => {
      const script = join(folder, 'issue.cjs');
      const runLog = join(folder, 'runs');
      await writeFile(script, `require('fs').appendFileSync(${JSON.stringify(runLog)}, 'x');\n${print}`);
      await write('config', `[profile dev]\ncredential_process = "${process.execPath}" "${script}"\n`);
      return runLog;
    };
    const printCredentials = (expiration: string): string =>
      `console.log(JSON.stringify({ Version: 1, AccessKeyId: 'P', SecretAccessKey: 's', Expiration: '${expiration}' }))`;

    it('caches unexpired credentials for all connections', async () => {
      const runLog = await setUpProcess(printCredentials('2999-01-01T00:00:00Z'));
      assert.deepEqual(
        await Promise.all([describeKeys('dev'), describeKeys('dev')]),
        Array(2).fill('P of the profile "dev"'),
      );
      assert.equal(await describeKeys('dev'), 'P of the profile "dev"');
      assert.equal(await readFile(runLog, 'utf8'), 'x');
    });

    it('runs the process again after the credentials expire', async () => {
      const runLog = await setUpProcess(printCredentials('2020-01-01T00:00:00Z'));
      await describeKeys('dev');
      await describeKeys('dev');
      assert.equal(await readFile(runLog, 'utf8'), 'xx');
    });

    it('reports the error of a failed process without its standard output', async () => {
      await setUpProcess(
        "console.log('hidden'); console.error('Traceback\\nToken has expired'); process.exitCode = 1",
      );
      assert.equal(
        await describeKeys('dev'),
        'The credential_process of the AWS profile "dev" failed: Token has expired',
      );
      await setUpProcess("console.log('hidden')");
      assert.match(await describeKeys('dev'), /failed: it did not print credentials in JSON\.$/);
    });
  });
});
