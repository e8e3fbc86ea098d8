/** Defines `doctor` and `wait`, which observe the applications on a cluster. */
import { flag, text } from '../../base/process/optionTable.ts';
import { brokerOnlyOptions, type CommandDefinition, formatOption } from './commandDefinition.ts';

export const doctorDefinition = {
  summary: 'check the connection, and find mistakes in producers and consumers',
  usage: '[options]',
  description: `Checks the connection, then prints what is wrong with the applications on the cluster, and how to fix it.
An Eddy cluster reports its findings immediately. A remote cluster is observed first, and only some rules can run.
Standard error lists the facts of each group that is not known to be fine, consumers that started late,
the count and latest reason of dead letters, rejected writes and low disk space.
They do not change the exit code. The command joins no group and changes nothing.`,
  options: {
    duration: text('TIME', 'how long to observe, such as 45s or 2m', {
      fallback: '0s for Eddy, otherwise 30s',
    }),
    file: text('FILE', 'cluster file with "disabledRules"', { fallback: 'the nearest .eddy/cluster.json' }),
    format: formatOption('json has one line per finding'),
    ...brokerOnlyOptions,
  },
  notes:
    'Exit codes: 0 no findings, 1 findings, 2 invalid arguments or an invalid file, 3 the connection failed.',
  examples: ['--format json', '--config client.properties --duration 1m'],
} satisfies CommandDefinition;

export const waitDefinition = {
  summary: 'wait until a consumer group is ready, or has caught up',
  usage: '[options] GROUP',
  description: `Waits until a consumer group has its partitions. On an Eddy cluster, it also waits until the group fetches
them, so that the group receives every later message. At the timeout, it prints the facts of the group.`,
  options: {
    'caught-up': flag('also wait until the group has committed all messages'),
    timeout: text('TIME', 'how long to wait, from 0s to 1h', { default: '30s' }),
    ...brokerOnlyOptions,
  },
  notes: 'Exit codes: 0 success, 1 timeout, 2 invalid arguments, 3 a cluster request failed.',
  examples: ['billing', 'billing --caught-up --timeout 1m'],
} satisfies CommandDefinition;
