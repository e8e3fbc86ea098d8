/**
 * Creates the dependencies through which Publish, Groups and Cluster prompt the user and change the cluster.
 */
import { type ActionInputs, runWrite } from './actionInputs.ts';
import { abortTransaction } from './cluster/abortTransaction.ts';
import { promptForFault } from './cluster/faultWizard.ts';
import { runExampleAction } from './example/exampleActions.ts';
import type { ExampleAction } from './example/exampleProtocol.ts';
import { createGroupActions } from './groups/createGroupActions.ts';
import { createPublishActions } from './publish/createPublishActions.ts';
import { createTopic } from './topics/createTopic.ts';

export function createActions(inputs: ActionInputs) {
  const { host, cluster } = inputs;
  return {
    ...createPublishActions(inputs),
    ...createGroupActions(inputs),
    exampleAction: (action: ExampleAction) => runExampleAction(inputs, action),
    promptForTopic: () =>
      runWrite(inputs, ['eddy.topic.create', undefined], ({ service }) => createTopic(inputs, service, '')),
    chooseFault: (broker: number) =>
      runWrite(inputs, ['eddy.broker.injectFault', { broker }], async () => {
        const request = await promptForFault(host, broker);
        if (request !== undefined) await cluster.access.control?.changeNode(request);
      }),
    abortTransaction: (transactionalId: string) =>
      runWrite(inputs, ['eddy.transaction.abort', { transactionalId }], ({ service }) =>
        abortTransaction(host, service, transactionalId),
      ),
  };
}
