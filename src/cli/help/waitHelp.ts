/** The help of the `wait` command. */
import { brokerOnlyOptions, type CommandHelp } from './commandHelp.ts';

export const waitHelp: CommandHelp = {
  summary: 'wait until a consumer group is ready, or has caught up',
  usage: '[options] GROUP',
  text: `Waits until a consumer group has its partitions. On an Eddy cluster, it also waits until the group fetches
them, so that the group receives every later message. At the timeout, it prints the facts of the group.

  --caught-up               also wait until the group has committed all messages
  --timeout 30s             how long to wait, from 0s to 1h
${brokerOnlyOptions}

Exit codes: 0 success, 1 timeout, 2 invalid arguments, 3 a cluster request failed.`,
  examples: ['billing', 'billing --caught-up --timeout 1m'],
};
