/** Reads the arguments of `eddy lint`. */
import { errorMessage, UsageError } from '../../base/errors.ts';
import { choice, flag, text } from '../../base/process/optionTable.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { describeInvalidService } from '../../formats/naming/serviceNames.ts';

const formats = ['text', 'json', 'sarif', 'asyncapi', 'mermaid'] as const;
/** The values of `--fail-on`, with the rank of each severity. */
export const severityRanks: Readonly<Record<string, number>> = {
  hint: 0,
  info: 1,
  information: 1,
  warning: 2,
  error: 3,
};

export const lintOptions = {
  format: choice(formats, 'asyncapi and mermaid print which services use each topic', { default: 'text' }),
  all: flag('list all topic names, not only those with problems'),
  'fail-on': choice(['error', 'warning', 'info', 'hint'], 'lowest severity that causes exit code 1', {
    fallback: 'warning',
  }),
  config: text('FILE', 'naming configuration', { fallback: 'the nearest .eddy/naming.json' }),
  service: text('WORD', 'service in suggested names, such as ecommerce'),
  'suggest-convention': flag('print the template that most names follow; --write-baseline also saves it'),
  'write-baseline': flag('accept the existing names in .eddy/naming.json, and remove unused entries'),
  'no-cache': flag('do not read or write the cache in EDDY_CACHE_DIR or your cache folder'),
};

interface LintArguments {
  readonly paths: readonly string[];
  readonly format: (typeof formats)[number];
  readonly all: boolean;
  readonly failOn: number;
  /** True if `--fail-on` is explicit. Such a check must not start to pass when violations are added. */
  readonly isStrict: boolean;
  readonly config: string | undefined;
  readonly service: string | undefined;
  readonly usesCache: boolean;
  readonly writesBaseline: boolean;
  readonly suggestsConvention: boolean;
}

export function readLintArguments(args: readonly string[]): LintArguments {
  const { values, positionals } = parseLintOptions(args);
  const format = formats.find((candidate) => candidate === values.format);
  if (format === undefined)
    throw new UsageError(`--format: expected ${formats.join(', ')}, got "${values.format}"`);
  const failOn = severityRanks[values['fail-on'] ?? lintOptions['fail-on'].fallback];
  if (failOn === undefined)
    throw new UsageError(`--fail-on: expected error, warning, info or hint, got "${values['fail-on']}"`);
  const serviceProblem = describeInvalidService(values.service);
  if (serviceProblem !== undefined) throw new UsageError(serviceProblem);
  const writesBaseline = values['write-baseline'] === true;
  const suggestsConvention = values['suggest-convention'] === true;
  if (suggestsConvention && format !== 'text' && format !== 'json')
    throw new UsageError(`--suggest-convention: expected the format text or json, got "${format}"`);
  return {
    paths: positionals.length === 0 ? ['.'] : positionals,
    format,
    all: values.all === true,
    failOn,
    isStrict: values['fail-on'] !== undefined,
    config: values.config,
    service: values.service,
    usesCache: !values['no-cache'],
    writesBaseline,
    suggestsConvention,
  };
}

function parseLintOptions(args: readonly string[]) {
  try {
    return parseOptions({ args: [...args], allowPositionals: true, options: lintOptions });
  } catch (error) {
    throw new UsageError(`${errorMessage(error).replace(/(?<!\?)$/, '.')} Try --help.`);
  }
}
