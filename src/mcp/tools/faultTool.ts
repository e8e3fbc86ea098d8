/** The `fault` tool: applies a fault step of the `.kafka` language, or moves the embedded cluster's clock. */

import { englishLocalizer } from '../../base/localizer.ts';
import { readStep } from '../../formats/kafkaFile/steps.ts';
import { RunFaults } from '../../services/run/faults.ts';
import { connectBrokerControl } from '../../services/run/remoteBrokers.ts';
import { z } from '../mcpLibraries.ts';
import { defineTool } from '../tool.ts';
import { describeFaults, getControl } from './clusterTool.ts';

const commands = `kill N (crash broker N), stop N, start N, isolate N, slow N 200ms
fault [N] API WHAT [times] [P%] [topic=T] [group=G] [client-id=C]: client requests fail. WHAT is a Kafka error name, disconnect, drop-response, delay=MS or duplicate. Examples: "fault Produce NOT_ENOUGH_REPLICAS 3 topic=orders", "fault Produce duplicate"
fault registry: the schema registry responds with 503
advance 7d: moves the clock forward, to expire sessions, transactions and messages
heal [N|registry]: clears faults. A killed or stopped broker needs start N`;

export const faultTool = defineTool({
  name: 'fault',
  description: `Injects a fault into the embedded cluster, or recovers from it. Faults last until heal and pause diagnose. Without client-id=, they also affect these tools. Commands:\n${commands}`,
  input: z.strictObject({ command: z.string().trim().max(1_000) }),
  annotations: { readOnlyHint: false, destructiveHint: true, openWorldHint: false },
  async run({ command }, { clusters, signal }) {
    const cluster = await clusters.get();
    const control = await getControl(cluster);
    const [, duration] = /^advance\s+(.+)$/.exec(command) ?? [];
    if (duration !== undefined) await control.request({ type: 'advance', by: duration }, 'done');
    else {
      const step = parseStep(command);
      const brokers = await connectBrokerControl(cluster.service);
      if (brokers === undefined) throw new Error('The cluster denies control requests. Check its ACLs.');
      await new RunFaults(brokers, cluster.service).apply(step, signal);
    }
    return { applied: command, ...(await describeFaults(control)) };
  },
});

function parseStep(command: string) {
  const step = readStep(command);
  if ('value' in step && step.value.verb !== 'wait') return step.value;
  const hasReason = 'problem' in step && command.startsWith('fault');
  const reason = hasReason
    ? englishLocalizer.t(step.problem.template, ...step.problem.values)
    : `"${command}" is not a valid command.`;
  throw new Error(`${reason}\nUse one of:\n${commands}`);
}
