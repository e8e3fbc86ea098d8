/** Reads the AWS profiles in `~/.aws/config` and `~/.aws/credentials`. The files are never modified. */

import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { decodeTextOrEmpty } from '../../base/text/decodeText.ts';
import { localError } from '../errors.ts';

/** The settings of a profile by name, such as `aws_access_key_id`. */
export type AwsProfile = ReadonlyMap<string, string>;

/**
 * Returns the profiles by name. A missing file counts as empty.
 * @throws {KafkaError} `AUTHENTICATION` if a file is unreadable
 */
export async function readAwsProfiles(
  environment: NodeJS.ProcessEnv = process.env,
): Promise<ReadonlyMap<string, AwsProfile>> {
  const { AWS_CONFIG_FILE = '~/.aws/config', AWS_SHARED_CREDENTIALS_FILE = '~/.aws/credentials' } =
    environment;
  const texts = await Promise.all([AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE].map(readOptionalFile));
  const [config = [], credentials = []] = texts.map(parseIniSections);
  const configProfiles = config.flatMap(([name, profile]): [string, AwsProfile][] => {
    // Other sections, such as SSO sessions, are not profiles.
    const [, profileName = name === 'default' ? name : undefined] =
      /^profile\s+["']?(.+?)["']?$/.exec(name) ?? [];
    return profileName === undefined ? [] : [[profileName, profile]];
  });
  const profiles = new Map<string, AwsProfile>();
  // The credentials file overrides the config file.
  for (const [name, profile] of [...configProfiles, ...credentials]) {
    profiles.set(name, new Map([...(profiles.get(name) ?? []), ...profile]));
  }
  return profiles;
}

async function readOptionalFile(path: string): Promise<string> {
  const file = path.replace(/^~(?=[/\\])/, homedir());
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return new Uint8Array();
    throw localError('AUTHENTICATION', `The file ${file} cannot be read: ${error.message}.`, error);
  });
  return decodeTextOrEmpty(bytes);
}

function parseIniSections(text: string): readonly (readonly [name: string, profile: AwsProfile])[] {
  const sections: [string, Map<string, string>][] = [];
  for (const line of text.split(/\r?\n/)) {
    const [, section] = /^\s*\[\s*([^\]]+?)\s*\]/.exec(line) ?? [];
    if (section !== undefined) sections.push([section, new Map()]);
    const [, name, value = ''] = /^\s*([\w-]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (name !== undefined)
      sections.at(-1)?.[1].set(name.toLowerCase(), value.replace(/\s[#;].*$/, '').trim());
  }
  return sections;
}
