/** Reads the arguments of `eddy lint`. */
import { errorMessage, UsageError } from '../../base/errors.ts';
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
  const failOn = severityRanks[values['fail-on'] ?? 'warning'];
  if (failOn === undefined)
    throw new UsageError(`--fail-on: expected error, warning, info or hint, got "${values['fail-on']}"`);
  const serviceProblem = describeInvalidService(values.service);
  if (serviceProblem !== undefined) throw new UsageError(serviceProblem);
  const writesBaseline = values['write-baseline'];
  const suggestsConvention = values['suggest-convention'];
  if (suggestsConvention && format !== 'text' && format !== 'json')
    throw new UsageError(`--suggest-convention: expected the format text or json, got "${format}"`);
  return {
    paths: positionals.length === 0 ? ['.'] : positionals,
    format,
    all: values.all,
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
    return parseOptions({
      args: [...args],
      allowPositionals: true,
      options: {
        format: { type: 'string', default: 'text' },
        all: { type: 'boolean', default: false },
        'fail-on': { type: 'string' },
        service: { type: 'string' },
        config: { type: 'string' },
        'write-baseline': { type: 'boolean', default: false },
        'suggest-convention': { type: 'boolean', default: false },
        'no-cache': { type: 'boolean', default: false },
      },
    });
  } catch (error) {
    throw new UsageError(`${errorMessage(error).replace(/(?<!\?)$/, '.')} Try --help.`);
  }
}
