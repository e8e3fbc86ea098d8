/** Finds and loads the `.eddy/naming.json` that applies to a folder. */
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { englishLocalizer } from '../../base/localizer.ts';
import { decodeText } from '../../base/text/decodeText.ts';
import { lineNumberAt } from '../../base/text/lineIndex.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import type { LintConfig } from '../../formats/naming/nameLinter.ts';
import {
  conventionFor,
  readTeamConfig,
  type TeamConfig,
  teamConfigPath,
} from '../../formats/naming/teamConfig.ts';

/** The file is invalid, or cannot be read or written. */
export class NamingConfigError extends Error {}

export interface LoadedConfig {
  readonly file: string;
  readonly text: string;
  /** The folder that the paths in the configuration are relative to. */
  readonly root: string;
  readonly config: TeamConfig;
}

export function toLintConfig(loaded: LoadedConfig | undefined): LintConfig {
  const config = loaded?.config;
  return {
    conventionFor: (path) => (config === undefined ? defaultConvention : conventionFor(config, path)),
    baseline: config?.baseline ?? new Set(),
    service: config?.service,
    hasTeamConfig: config !== undefined,
  };
}

export async function findNearestConfig(
  folder: string,
  configsByFile: Map<string, LoadedConfig>,
): Promise<LoadedConfig | undefined> {
  for (let current = folder; ; current = dirname(current)) {
    const file = join(current, teamConfigPath);
    const cached = configsByFile.get(file);
    if (cached !== undefined) return cached;
    const exists = await stat(file).then(
      (stats) => stats.isFile(),
      () => false,
    );
    if (exists) {
      const config = await loadConfig(file);
      configsByFile.set(file, config);
      return config;
    }
    if (dirname(current) === current) return undefined;
  }
}

export async function loadConfig(file: string): Promise<LoadedConfig> {
  const bytes = await readFile(file).catch(() => undefined);
  const text = bytes && decodeText(bytes)?.text;
  if (text === undefined) throw new NamingConfigError(`cannot read the configuration ${file}`);
  return parseConfig(file, text);
}

/** Parses the text for a file, which does not have to exist yet. */
export function parseConfig(file: string, text: string): LoadedConfig {
  const parseResult = readTeamConfig(text, defaultConvention);
  if ('problems' in parseResult) {
    const messages = parseResult.problems.map(
      ({ start, message }) => `${file}:${lineNumberAt(text, start)}: ${message(englishLocalizer)}`,
    );
    throw new NamingConfigError(`invalid configuration:\n${messages.join('\n')}`);
  }
  const root = basename(dirname(file)) === '.eddy' ? dirname(dirname(resolve(file))) : dirname(resolve(file));
  return { file, text, root, config: parseResult.config };
}
