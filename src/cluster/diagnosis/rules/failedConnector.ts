/** Reports a connector of Kafka Connect whose last status, or that of one of its tasks, is `FAILED`. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterState } from '../clusterState.ts';
import type { ConnectorState } from '../connect/connectState.ts';
import type { Explanation, Problem, Rule, Subject } from '../rule.ts';

interface Evidence {
  readonly connector: string;
  /** The first failed task. Undefined if the connector itself has failed. */
  readonly task?: number | undefined;
  readonly failedTaskCount: number;
  readonly workerId: string;
  readonly cause?: string | undefined;
  readonly hasWorker?: boolean | undefined;
}

export const failedConnector: Rule<Evidence> = {
  id: 'failed-connector',
  description: 'A connector of Kafka Connect or one of its tasks has failed.',
  severity: 'error',
  needsActivity: false,
  createCheck: () => ({ evaluate }),
  explain,
};

function evaluate(state: ClusterState): readonly Problem<Evidence>[] {
  return state.connect?.connectors.flatMap((connector) => findProblem(state, connector) ?? []) ?? [];
}

/** The tasks of a connector usually fail for the same reason, so they share one finding. */
function findProblem(state: ClusterState, connector: ConnectorState): Problem<Evidence> | undefined {
  const failedTasks = connector.tasks.filter((task) => task.state === 'FAILED');
  const failure = connector.state === 'FAILED' ? connector : failedTasks[0];
  if (failure?.workerId === undefined) return undefined;
  return {
    key: `${connector.statusTopic} ${connector.name}`,
    subject: findSubject(state, connector),
    evidence: {
      connector: connector.name,
      task: 'id' in failure ? failure.id : undefined,
      failedTaskCount: failedTasks.length,
      workerId: failure.workerId,
      cause: failure.cause,
      hasWorker: state.connect?.hasWorker,
    },
  };
}

/** The subject has no topic, because the code that uses the connector's topics is not the cause. */
function findSubject({ groups }: ClusterState, { name }: ConnectorState): Subject {
  const sinkGroup = groups.find(({ groupId }) => groupId === `connect-${name}`);
  return sinkGroup === undefined ? { role: 'producer' } : { role: 'consumer', groupId: sinkGroup.groupId };
}

function explain({ evidence }: Problem<Evidence>, l10n: Localizer): Explanation {
  return {
    label: l10n.t('connector {0} failed', evidence.connector),
    message: `${describeFailure(evidence, l10n)} ${describeCause(evidence, l10n)}`,
    fix: describeFix(evidence, l10n),
  };
}

function describeFailure({ connector, task, failedTaskCount, workerId }: Evidence, l10n: Localizer): string {
  if (task === undefined) return l10n.t('Connector {0} failed on worker {1}.', connector, workerId);
  if (failedTaskCount === 1)
    return l10n.t('Task {0} of connector {1} failed on worker {2}.', task, connector, workerId);
  return l10n.t(
    '{0} tasks of connector {1} failed, including task {2} on worker {3}.',
    failedTaskCount,
    connector,
    task,
    workerId,
  );
}

function describeCause({ cause }: Evidence, l10n: Localizer): string {
  if (cause === undefined) return l10n.t("Its status has no exception, so read the worker's log.");
  return l10n.t('The cause is "{0}".', cause);
}

function describeFix({ connector, hasWorker }: Evidence, l10n: Localizer): string {
  if (hasWorker === false) return l10n.t('No worker is running now. Remove the cause, then start a worker.');
  const request = `POST /connectors/${encodeURIComponent(connector)}/restart?includeTasks=true`;
  return l10n.t('Remove the cause, then send "{0}" to the REST API of the worker.', request);
}
