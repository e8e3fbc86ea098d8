/** The help of the `rename` command. */
import type { CommandHelp } from './commandHelp.ts';

export const renameHelp: CommandHelp = {
  summary: 'rename a topic in source code and configuration',
  usage: '[options] OLD [NEW]',
  text: `Prints the diff that renames a topic in the current folder, and the remaining places that you must check.
Without NEW, it uses the suggestion of "eddy lint". Retry and dead-letter topics follow their topic.
It also searches ignored files, but prints only their paths and line numbers. It never connects to a cluster.
Unless the folder both reads and publishes a topic, standard error has the commands for other repositories.
Standard error also lists the object keys and enum constants that have the old name.

  --yes                   apply the diff, to all files or none; the remaining places are not changed
  --all                   instead of OLD, rename every name that breaks the convention
  --service WORD          service in suggested names, such as ecommerce

Exit codes: 0 nothing remains, 1 places or names remain, 2 invalid arguments, 3 the scan or a write failed.`,
  examples: ['order-created', 'order-created shop.order.event.created.v1 --yes', '--all'],
};
