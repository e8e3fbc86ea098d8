/**
 * Parses the team config, `.eddy/naming.json` (JSON with comments), into a convention or a list of problems.
 * It does not read files. `teamConfigRule.ts` defines the keys.
 */
import ignore from 'ignore';
import type { JsonProblem } from '../schema/jsonRules.ts';
import { addToConfigList } from './configList.ts';
import { parseNamingConfig, unknownSegmentProblems } from './configSyntax.ts';
import { defaultConvention, type NamingConvention } from './convention.ts';
import { presets } from './presets.ts';

export const teamConfigPath = '.eddy/naming.json';

/** The keys that define a convention. Each one overrides the inherited value. */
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

/** The validated content of the file. */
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
  /** If true, topics that violate the convention cannot be created. */
  readonly enforce: boolean;
  readonly overrides: readonly ConventionOverride[];
  /** The names that already existed when the convention was adopted. They are exempt from it. */
  readonly baseline: ReadonlySet<string>;
}

export interface ConventionOverride {
  /** Tests a path that is relative to the folder containing `.eddy`. */
  readonly appliesTo: (path: string) => boolean;
  readonly convention: NamingConvention;
}

export type TeamConfigResult =
  | { readonly config: TeamConfig }
  /** At least one problem. */
  | { readonly problems: readonly JsonProblem[] };

/** Parses the file's text. Omitted keys fall back to `base`, the convention from the settings. */
export function readTeamConfig(text: string, base: NamingConvention): TeamConfigResult {
  const { keys, problems } = parseNamingConfig(text);
  if (problems.length > 0) return { problems };
  const convention = applyKeys(base, keys);
  const overrides = (keys.overrides ?? []).map((override) => {
    const globs = ignore({ ignorecase: false }).add([...override.files]);
    const appliesTo = (path: string): boolean => globs.ignores(path);
    return { appliesTo, convention: applyKeys(convention, override) };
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

/** Returns the convention for a file. The last matching override wins. `path` is relative and uses `/`. */
export function conventionFor(config: TeamConfig, path: string): NamingConvention {
  const isInsideFolder = path !== '' && !path.startsWith('../') && !path.startsWith('/');
  const override = isInsideFolder ? config.overrides.findLast(({ appliesTo }) => appliesTo(path)) : undefined;
  return override?.convention ?? config.convention;
}

/** Returns the text of a new config file that is equivalent to the convention. */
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

/** Returns the file text with the names added to the baseline. */
export function addToBaseline(text: string, names: readonly string[]): string {
  return addToConfigList(text, 'baseline', names);
}

/** Returns the file text with the name added to the ignore list. */
export function addToIgnoreList(text: string, name: string): string {
  return addToConfigList(text, 'ignore', [name]);
}

function applyKeys(base: NamingConvention, keys: ConventionKeys): NamingConvention {
  const preset = keys.preset === undefined ? undefined : presets[keys.preset]?.keys;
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
  const inheritedConvention: NamingConvention = preset === undefined ? base : { ...base, ...preset };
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
    ...inheritedConvention,
    ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)),
    segments: { ...inheritedConvention.segments, ...segments },
  };
}
