/** Defines `status`, `fault` and `reset`, which control a running Eddy cluster. */
import { flag } from '../../base/process/optionTable.ts';
import { faultCommandHelp } from '../../cluster/server/requests/controlCommands.ts';
import { brokerOnlyOptions, type CommandDefinition, formatOption, yesOption } from './commandDefinition.ts';

const failureCodes = '2 invalid arguments or not an Eddy cluster, 3 a cluster request failed.';

export const statusDefinition = {
  summary: 'show the brokers and faults of an Eddy cluster',
  usage: '[options]',
  description:
    'Prints the port, state and faults of each broker of a running Eddy cluster, and its memory use in bytes.',
  options: {
    clients: flag('list the connected applications instead, with their PID, program and folder'),
    format: formatOption('json has one object, or with --clients one per client'),
    ...brokerOnlyOptions,
  },
  notes: `Exit codes: 0 success, ${failureCodes}`,
  examples: ['--format json', '--clients'],
} satisfies CommandDefinition;

export const faultDefinition = {
  summary: 'stop brokers of an Eddy cluster, or make its requests fail',
  usage: 'kill|stop|start|isolate|slow|registry|heal|advance|[N] API WHAT ... [options]',
  description: `Sends one of these commands to a running Eddy cluster. The word "fault" does not have to be repeated.

${faultCommandHelp}

start returns when the broker is ready. The last running broker cannot be killed or stopped, because the
commands reach the cluster through its brokers. The standard input of eddy broker has no such limit.`,
  options: brokerOnlyOptions,
  notes: `Exit codes: 0 success, 1 the broker is not ready, ${failureCodes}`,
  examples: ['kill 2', 'Produce NOT_ENOUGH_REPLICAS 3 topic=orders', 'heal'],
} satisfies CommandDefinition;

export const resetDefinition = {
  summary: 'remove all messages of an Eddy cluster, and seed it again',
  usage: '[options]',
  description: `Removes the messages of all topics of a running Eddy cluster, and runs the seed files of its cluster file again.
Topics, schemas, ACLs and the state of Kafka Connect stay. It prompts for confirmation if the cluster stores its
data, as the editor's does, if it belongs to another project, or if this project's editor runs another cluster.`,
  options: { yes: yesOption, ...brokerOnlyOptions },
  notes: `Exit codes: 0 success, 1 not confirmed, ${failureCodes}`,
  examples: ['--yes'],
} satisfies CommandDefinition;
