/**
 * What a team agrees on, in `.eddy/naming.json`: JSON with comments. Reads its text into a convention, or
 * into problems that say where and what to do; it reads no file. `configSyntax.ts` knows the keys.
 */
import ignore from 'ignore';
import { addToConfigList } from './configList.ts';
import { type NamingConfigProblem, parseNamingConfig, unknownSegmentProblems } from './configSyntax.ts';
import { defaultConvention, type NamingConvention } from './convention.ts';
import { presets } from './presets.ts';

export const teamConfigPath = '.eddy/naming.json';

/** The values of the file's keys that make a convention; each replaces what holds above it. */
export interface ConventionKeys {
  readonly preset?: string;
  readonly template?: string;
  readonly types?: readonly string[];
  readonly domains?: readonly string[];
  readonly segments?: NamingConvention['segments'];
  readonly ignore?: readonly string[];
  readonly severity?: NamingConvention['severity'];
  readonly unusedTopics?: boolean;
  readonly differentDefaults?: boolean;
}

/** The file as it is written, checked. */
export interface NamingConfigKeys extends ConventionKeys {
  readonly service?: string;
  readonly enforce?: boolean;
  readonly overrides?: readonly (ConventionKeys & { readonly files: readonly string[] })[];
  readonly baseline?: readonly string[];
}

export interface TeamConfig {
  readonly convention: NamingConvention;
  /** The service to suggest for names that lack one. */
  readonly service?: string;
  /** Whether topics of other names may not be created. */
  readonly enforce: boolean;
  readonly overrides: readonly ConventionOverride[];
  /** Names that were there when the convention was adopted: the convention says nothing about them. */
  readonly baseline: ReadonlySet<string>;
}

export interface ConventionOverride {
  /** Whether it holds for a path, relative to the folder that `.eddy` lies in. */
  readonly appliesTo: (path: string) => boolean;
  readonly convention: NamingConvention;
}

export type TeamConfigResult =
  | { readonly config: TeamConfig }
  /** Not empty. */
  | { readonly problems: readonly NamingConfigProblem[] };

/** Reads the file's text. What it does not say is as in `base`, the convention of the settings. */
export function readTeamConfig(text: string, base: NamingConvention): TeamConfigResult {
  const { keys, problems } = parseNamingConfig(text);
  if (problems.length > 0) return { problems };
  const convention = applyKeys(base, keys);
  const overrides = (keys.overrides ?? []).map((override) => {
    const globs = ignore({ ignorecase: false }).add([...override.files]);
    const appliesTo = (path: string): boolean => globs.ignores(path);
    return { holdsFor: appliesTo, convention: applyKeys(convention, override) };
  });
  const unknownSegments = unknownSegmentProblems(text, [
    convention,
    ...overrides.map((override) => override.convention),
  ]);
  if (unknownSegments.length > 0) return { problems: unknownSegments };
  return {
    config: {
      convention,
      ...(keys.service === undefined ? {} : { service: keys.service }),
      enforce: keys.enforce ?? false,
      overrides,
      baseline: new Set(keys.baseline),
    },
  };
}

/** The convention for a file; the last override that holds wins. `path` is relative, with `/`. */
export function conventionFor(config: TeamConfig, path: string): NamingConvention {
  const inside = path !== '' && !path.startsWith('../') && !path.startsWith('/');
  const override = inside ? config.overrides.findLast(({ appliesTo }) => appliesTo(path)) : undefined;
  return override?.convention ?? config.convention;
}

/** The text of a new file that says what the settings said. */
export function formatTeamConfig(convention: NamingConvention): string {
  const { template, types, domains, ignore: ignored, severity, unusedTopics, differentDefaults } = convention;
  const isDefault = (key: 'types' | 'domains' | 'ignore', value: readonly string[]) =>
    value.join('\n') === defaultConvention[key].join('\n');
  const keys: NamingConfigKeys = {
    ...(template === defaultConvention.template ? { preset: 'eddy' } : { template }),
    ...(isDefault('types', types) ? {} : { types }),
    ...(isDefault('domains', domains) ? {} : { domains }),
    ...(isDefault('ignore', ignored) ? {} : { ignore: ignored }),
    ...(severity === defaultConvention.severity ? {} : { severity }),
    ...(unusedTopics === false ? { unusedTopics } : {}),
    ...(differentDefaults === false ? { differentDefaults } : {}),
  };
  return `${JSON.stringify(keys, undefined, 2)}\n`;
}

/** The text of the file once these names, too, are part of its baseline. */
export function addToBaseline(text: string, names: readonly string[]): string {
  return addToConfigList(text, 'baseline', names);
}

/** The text of the file with one more name that the convention is to say nothing about. */
export function addToIgnoreList(text: string, name: string): string {
  return addToConfigList(text, 'ignore', [name]);
}

function applyKeys(base: NamingConvention, keys: ConventionKeys): NamingConvention {
  const preset = keys.preset === undefined ? undefined : presets[keys.preset];
  const {
    template,
    types,
    domains,
    segments,
    ignore: ignored,
    severity,
    unusedTopics,
    differentDefaults,
  } = keys;
  const start: NamingConvention = preset === undefined ? base : { ...base, ...preset };
  const entries = Object.entries({
    template,
    types,
    domains,
    ignore: ignored,
    severity,
    unusedTopics,
    differentDefaults,
  });
  return {
    ...start,
    ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)),
    segments: { ...start.segments, ...segments },
  };
}
