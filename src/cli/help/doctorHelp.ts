/** The help of the `doctor` command. */
import { brokerOnlyOptions, type CommandHelp } from './commandHelp.ts';

export const doctorHelp: CommandHelp = {
  summary: 'check the connection, and find mistakes in producers and consumers',
  usage: '[options]',
  text: `Checks the connection, then prints what is wrong with the applications on the cluster, and how to fix it.
An Eddy cluster reports its findings immediately. A remote cluster is observed first, and only some rules can run.
Standard error lists the facts of each group that is not known to be fine, consumers that started late,
the count and latest reason of dead letters, rejected writes and low disk space.
They do not change the exit code. The command joins no group and changes nothing.

  --duration TIME           how long to observe, such as 45s or 2m; default: 0s for Eddy, otherwise 30s
  --file FILE               cluster file with "disabledRules"; default: the nearest .eddy/cluster.json
  --format text|json        json prints one object per line for each finding
${brokerOnlyOptions}

Exit codes: 0 no findings, 1 findings, 2 invalid arguments or an invalid file, 3 the connection failed.`,
  examples: ['--format json', '--config client.properties --duration 1m'],
};
