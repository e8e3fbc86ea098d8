/**
 * Gets AWS credentials from a profile's `credential_process`. The command runs in a shell, as with the AWS
 * tools.
 */
import { exec } from 'node:child_process';
import { promisify } from 'node:util';
import { tryParseJson } from '../../base/json/tryParseJson.ts';
import { localError } from '../errors.ts';
import type { AwsKeys } from '../model.ts';
import { ExpiringCache } from './expiringCache.ts';

/** The timeout is long because the command may prompt the user. */
const processTimeoutMs = 60_000;

/** Results are cached because the command may be slow and every connection needs credentials. */
const cacheByCommand = new Map<string, ExpiringCache<AwsKeys>>();

/**
 * @throws {KafkaError} `AUTHENTICATION`, with the command's error output. The next call runs the command
 * again.
 */
export async function getProcessCredentials(command: string, profile: string): Promise<AwsKeys> {
  const cache = cacheByCommand.get(command) ?? new ExpiringCache(() => run(command, profile));
  cacheByCommand.set(command, cache);
  return await cache.get();
}

async function run(
  command: string,
  profile: string,
): Promise<{ value: AwsKeys; expiresAtMs: number | undefined }> {
  const createError = (reason: string): Error =>
    localError('AUTHENTICATION', `The credential_process of the AWS profile "${profile}" failed: ${reason}`);
  const options = { timeout: processTimeoutMs, windowsHide: true };
  const { stdout } = await promisify(exec)(command, options).catch(
    ({ stderr, code, killed }: { stderr: string; code: unknown; killed: boolean }) => {
      const fallbackReason = killed
        ? `no response within ${processTimeoutMs / 1000} s.`
        : `exit code ${code}.`;
      throw createError(stderr.trim().split('\n').at(-1) || fallbackReason);
    },
  );
  // Invalid output may still contain secrets, so it is never shown.
  const output = tryParseJson(stdout) as ProcessOutput | undefined;
  if (!output?.AccessKeyId || !output.SecretAccessKey)
    throw createError('it did not print credentials in JSON.');
  const { AccessKeyId: accessKeyId, SecretAccessKey: secretAccessKey, SessionToken: sessionToken } = output;
  const expiration = Date.parse(output.Expiration ?? '');
  return {
    value: { accessKeyId, secretAccessKey, sessionToken },
    expiresAtMs: Number.isNaN(expiration) ? undefined : expiration,
  };
}

interface ProcessOutput {
  readonly AccessKeyId?: string;
  readonly SecretAccessKey?: string;
  readonly SessionToken?: string;
  readonly Expiration?: string;
}
