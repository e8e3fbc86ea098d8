/** Detects a Compose override that was generated for other addresses than those in the cluster file. */
import { join } from 'node:path';
import { englishLocalizer } from '../../../base/localizer.ts';
import { readTextFile } from '../../run/textFile.ts';
import { listContainerPorts } from '../containerAccess.ts';
import { listForwardings } from '../forwarder.ts';
import type { LoadedClusterFile } from '../loadClusterFile.ts';
import { overridePath } from './composeOverride.ts';

/** Returns a warning if the override does not forward every port that the cluster file needs. */
export async function checkOverride({ root, content }: LoadedClusterFile): Promise<string | undefined> {
  const forwardings = listContainerPorts(content).flatMap(listForwardings);
  if (forwardings.length === 0) return undefined;
  const override = await readTextFile(join(root, overridePath), root, englishLocalizer);
  if ('failure' in override) return undefined;
  if (forwardings.every((command) => override.text.includes(command))) return undefined;
  return `${overridePath} does not match "brokers", "port" and "containers" in the cluster file, so containers may fail to connect. Run "eddy init --override-only", and start Compose again.`;
}
