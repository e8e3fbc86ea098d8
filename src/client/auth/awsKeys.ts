/**
 * Resolves AWS credentials from the environment or a profile, like the AWS tools do. Credentials expire, so
 * they are resolved for each login. This module calls no AWS service. If a profile needs such a call, for
 * example for SSO, it must use `credential_process`.
 */

import { quoteArgument } from '../../base/process/quoteArgument.ts';
import { localError } from '../errors.ts';
import type { AwsKeys, IamOptions } from '../model.ts';
import { type AwsProfile, readAwsProfiles } from './awsProfiles.ts';
import { getProcessCredentials } from './credentialProcess.ts';

export interface ResolvedAwsKeys {
  readonly keys: AwsKeys;
  /**
   * Where the credentials came from, such as "in the environment". Error messages append it to "the AWS
   * credentials".
   */
  readonly from: string;
}

/** @throws {KafkaError} `AUTHENTICATION`, with a suggested fix */
export async function resolveAwsKeys(
  { keys, profile }: Pick<IamOptions, 'keys' | 'profile'>,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<ResolvedAwsKeys> {
  if (keys !== undefined) return { keys, from: 'stored for this cluster' };
  const { AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_PROFILE } = environment;
  if (profile === undefined && AWS_ACCESS_KEY_ID && AWS_SECRET_ACCESS_KEY) {
    assertNotExpired(environment.AWS_CREDENTIAL_EXPIRATION);
    const environmentKeys = {
      accessKeyId: AWS_ACCESS_KEY_ID,
      secretAccessKey: AWS_SECRET_ACCESS_KEY,
      sessionToken: AWS_SESSION_TOKEN,
    };
    return { keys: environmentKeys, from: 'in the environment' };
  }
  const name = profile ?? (AWS_PROFILE || 'default');
  const profiles = await readAwsProfiles(environment);
  const settings = profiles.get(name);
  if (settings === undefined) throw noSuchProfile(name, [...profiles.keys()]);
  return { keys: await resolveProfileKeys(name, settings), from: `of the profile "${name}"` };
}

async function resolveProfileKeys(name: string, settings: AwsProfile): Promise<AwsKeys> {
  const accessKeyId = settings.get('aws_access_key_id');
  const secretAccessKey = settings.get('aws_secret_access_key');
  // In a profile with a role, the keys are only for assuming that role, so they cannot be used to log in.
  const isRole = settings.has('role_arn');
  if (!isRole && accessKeyId && secretAccessKey) {
    return { accessKeyId, secretAccessKey, sessionToken: settings.get('aws_session_token') };
  }
  const command = settings.get('credential_process');
  if (!isRole && command) return await getProcessCredentials(command, name);
  const unsupportedSetting = ['role_arn', 'sso_session', 'sso_start_url', 'login_session'].find((key) =>
    settings.has(key),
  );
  throw localError(
    'AUTHENTICATION',
    unsupportedSetting === undefined
      ? `The AWS profile "${name}" has no access key. Add one with: aws configure --profile ${quoteArgument(name)}`
      : `The AWS profile "${name}" uses ${unsupportedSetting}, which is not supported here. Add a profile with this line to ~/.aws/config and choose it: credential_process = aws configure export-credentials --profile ${name}`,
  );
}

/**
 * Throws if the credentials in the environment variables have expired. The editor reads these variables only
 * at startup, so the credentials are never refreshed.
 */
function assertNotExpired(expiration = ''): void {
  if (!(Date.parse(expiration) <= Date.now())) return;
  throw localError(
    'AUTHENTICATION',
    `The AWS credentials in the environment expired at ${expiration}. Restart the editor with new ones, or choose a profile.`,
  );
}

const maxListedProfiles = 20;

function noSuchProfile(name: string, names: readonly string[]): Error {
  const profileList =
    names.slice(0, maxListedProfiles).join(', ') + (names.length > maxListedProfiles ? ', …' : '');
  const hint =
    names.length === 0
      ? `There is none in ~/.aws. Create it with: aws configure --profile ${quoteArgument(name)}`
      : `Choose one of these: ${profileList}.`;
  return localError('AUTHENTICATION', `The AWS profile "${name}" does not exist. ${hint}`);
}
