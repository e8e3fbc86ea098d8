/** The `ui` command: serves the dashboard of a cluster to the browser, until it receives a signal. */

import { UsageError } from '../../base/errors.ts';
import { parseClusterArguments } from '../common/clusterCommand.ts';
import { printError } from '../common/output.ts';
import { uiDefinition } from '../definitions/toolDefinitions.ts';
import { announceUi, parseUiOrigin, parseUiPort } from '../launch/uiArguments.ts';
import { resolveUiProfile } from './connectProfile.ts';
import { limitMemory } from './limitMemory.ts';

export async function uiCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, uiDefinition.options);
  if (positionals.length > 0) throw new UsageError(`unexpected argument: ${positionals[0]}`);
  const port = parseUiPort(values.port, '--port');
  const origin = parseUiOrigin(values.origin, '--origin');
  const profile = await resolveUiProfile(values);
  const { serveUi } = await import('./serveUi.ts');
  const ui = await serveUi({
    selection: values,
    port,
    origin,
    portOption: '--port',
    profile,
    allowsWrites: values['allow-writes'] === true,
  });
  const stop = (): void => void ui.close().then(() => process.exit(0));
  process.once('SIGINT', stop).once('SIGTERM', stop);
  announceUi(ui, values['no-open'] === true);
  printError(`showing the cluster at ${profile.bootstrapServers.join(',')}. Press Ctrl+C to stop`);
  // The code cache is saved first, because V8 rejects a cache that was created with other flags.
  setImmediate(limitMemory);
  return 0;
}
