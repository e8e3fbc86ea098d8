/** The `status` command: prints the brokers, faults and memory use of an Eddy cluster, or its clients. */
import { UsageError } from '../../base/errors.ts';
import { formatStatus, toStatusJson } from '../../cluster/server/requests/formatStatus.ts';
import { printResult } from '../admin/subcommands.ts';
import { parseClusterArguments } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { statusDefinition } from '../definitions/controlDefinitions.ts';
import { printClients } from './printClients.ts';
import { withControl } from './withControl.ts';

const { options } = statusDefinition;

export async function statusCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  if (positionals.length > 0) throw new UsageError(`unexpected argument: ${positionals[0]}`);
  const format = parseChoice('--format', values.format, options.format);
  return await withControl(values, async ({ control, status }) => {
    if (values.clients) await printClients(control, format);
    else await printResult(format, [toStatusJson(status)], formatStatus(status));
    return 0;
  });
}
