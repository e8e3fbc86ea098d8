/** Scenario commands for the hold of clients that are paused in a debugger. */
import type { RunCommand } from './scenario.ts';

/** `hold on` reports that a debug session is paused, and `hold off` that it has continued or ended. */
const hold: RunCommand = ({ cluster }, { words }) => {
  cluster.cluster.hold.set(words[0] === 'on');
  return [];
};

/** `look-up shop alice till` reports that the current connections of the clients belong to one process. */
const lookUp: RunCommand = ({ cluster }, { words: [name = '', ...clientIds] }) => {
  const { hold } = cluster.cluster;
  const process = cluster.processHolds.get(name) ?? hold.createProcess();
  cluster.processHolds.set(name, process);
  for (const connection of cluster.connections)
    if (clientIds.includes(connection.clientId)) hold.presence.setProcess(connection, process);
  return [];
};

/** `hold-process shop on` reports a debugger. The other states are `off` and `exited`. */
const holdProcess: RunCommand = ({ cluster }, { words: [name = '', state] }) => {
  const process = cluster.processHolds.get(name);
  if (process === undefined) throw new Error(`${name} has not been looked up`);
  if (state === 'exited') process.onExited();
  else process.set(state === 'on');
  return [];
};

/** `hold-consumer billing alice on` holds a consumer at the user's request, until `off`. */
const holdConsumer: RunCommand = ({ cluster }, { words: [groupId = '', clientId = '', state] }) => {
  cluster.cluster.hold.setConsumer({ groupId, clientId, isHeld: state === 'on' });
  return [];
};

export const holdCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['hold', hold],
  ['look-up', lookUp],
  ['hold-process', holdProcess],
  ['hold-consumer', holdConsumer],
]);
