/** Prints the result of `eddy status --clients`, with one row for each client ID in each process. */
import type { EddyControl } from '../../client/eddyControl.ts';
import type { ClientSummary } from '../../cluster/diagnosis/clientList.ts';
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import { printResult } from '../admin/subcommands.ts';
import { getTerminal, printError } from '../common/output.ts';
import { formatTable } from '../common/table.ts';

interface ClientRow extends Partial<Omit<ClientProcess, 'id'>> {
  readonly clientId: string;
  readonly library: string | undefined;
  readonly version: string | undefined;
  readonly connections: number;
}

const heading = ['client', 'library', 'connections', 'pid', 'program', 'folder'];

export async function printClients(control: EddyControl, format: 'text' | 'json'): Promise<void> {
  const { list } = await control.request({ type: 'listClients' }, 'clients');
  const rows = list.clients.filter(({ family }) => family !== 'eddy').flatMap(toRows);
  if (rows.length === 0) {
    printError('no application is connected');
    return;
  }
  const cells = rows.map((row) => [
    row.clientId || undefined,
    row.library,
    row.connections,
    row.pid,
    row.program,
    row.folder,
  ]);
  await printResult(format, rows, formatTable(heading, cells, getTerminal()));
  if (list.omittedCount > 0) printError(`clients that are not listed: ${list.omittedCount}`);
}

function toRows(client: ClientSummary): readonly ClientRow[] {
  const { clientId, library, version, processes = [] } = client;
  const identity = { clientId, library: library || undefined, version: version || undefined };
  const rows: ClientRow[] = [];
  let unknownCount = client.connectionCount;
  for (const { connectionCount, pid, program, folder } of processes) {
    rows.push({ ...identity, connections: connectionCount, pid, program, folder });
    unknownCount -= connectionCount;
  }
  if (unknownCount > 0) rows.push({ ...identity, connections: unknownCount });
  return rows;
}
