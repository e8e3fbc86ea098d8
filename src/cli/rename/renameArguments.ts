/** Reads the arguments of `eddy rename`. */
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { describeInvalidService } from '../../formats/naming/serviceNames.ts';
import { validateTopicName } from '../../formats/naming/validity.ts';
import { renameDefinition } from '../definitions/projectDefinitions.ts';

export interface RenameArguments {
  /** Undefined with `--all`. */
  readonly oldName: string | undefined;
  readonly newName: string | undefined;
  readonly service?: string | undefined;
  readonly applies: boolean;
}

export function readRenameArguments(args: readonly string[]): RenameArguments {
  const { values, positionals } = parseOptions({
    args: [...args],
    allowPositionals: true,
    options: renameDefinition.options,
  });
  const [oldName, newName, extra] = positionals;
  if (values.all && oldName !== undefined) throw new UsageError('--all cannot be combined with a topic name');
  if (!values.all && !oldName) throw new UsageError('missing topic name, or --all');
  if (extra !== undefined) throw new UsageError(`unexpected argument: ${extra}`);
  if (newName !== undefined) {
    if (newName === oldName) throw new UsageError('the new name is the same as the old name');
    const reason = validateTopicName(newName)?.reason;
    if (reason !== undefined) {
      throw new UsageError(`invalid new name: ${englishLocalizer.t(reason.template, ...reason.values)}`);
    }
  }
  const serviceProblem = describeInvalidService(values.service);
  if (serviceProblem !== undefined) throw new UsageError(serviceProblem);
  return { oldName, newName, service: values.service, applies: values.yes === true };
}
