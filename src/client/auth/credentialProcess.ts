/**
 * AWS keys from a program that the user's own profile names (`credential_process`), run as Amazon's tools run
 * it: by the shell.
 */
import { exec } from 'node:child_process';
import { promisify } from 'node:util';
import { localError } from '../errors.ts';
import type { AwsKeys } from '../model.ts';
import { Renewed } from './renewed.ts';

/** Milliseconds. It may ask the user something. */
const patience = 60_000;

/** By command: it may be slow, and every connection needs keys. */
const issued = new Map<string, Renewed<AwsKeys>>();

/** @throws {KafkaError} `AUTHENTICATION`, with what the program says; the next call runs it again */
export async function issuedKeys(command: string, profile: string): Promise<AwsKeys> {
  const keys = issued.get(command) ?? new Renewed(() => run(command, profile));
  issued.set(command, keys);
  return await keys.get();
}

async function run(command: string, profile: string): Promise<{ value: AwsKeys; ends: number | undefined }> {
  const failed = (reason: string): Error =>
    localError('AUTHENTICATION', `The credential_process of the AWS profile "${profile}" failed: ${reason}`);
  const options = { timeout: patience, windowsHide: true };
  const { stdout } = await promisify(exec)(command, options).catch(
    ({ stderr, code, killed }: { stderr: string; code: unknown; killed: boolean }) => {
      const silent = killed ? `no answer within ${patience / 1000} s.` : `exit code ${code}.`;
      throw failed(stderr.trim().split('\n').at(-1) || silent);
    },
  );
  // What is no such answer may still hold secrets: it is not shown.
  const answer = parse(stdout);
  if (!answer?.AccessKeyId || !answer.SecretAccessKey) throw failed('it did not print credentials in JSON.');
  const { AccessKeyId: accessKeyId, SecretAccessKey: secretAccessKey, SessionToken: sessionToken } = answer;
  const ends = Date.parse(answer.Expiration ?? '');
  return {
    value: { accessKeyId, secretAccessKey, sessionToken },
    ends: Number.isNaN(ends) ? undefined : ends,
  };
}

interface Answer {
  readonly AccessKeyId?: string;
  readonly SecretAccessKey?: string;
  readonly SessionToken?: string;
  readonly Expiration?: string;
}

function parse(text: string): Answer | undefined {
  try {
    return JSON.parse(text) as Answer;
  } catch {
    return undefined;
  }
}
