/** Determines whether a Compose project has services that Eddy does not make unnecessary. */
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { findTopics, listPrograms } from './findTopics.ts';
import type { Command } from './listCommands.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/** Commands that only wait for Kafka, print text or read its metadata. */
const passiveProgram =
  /^(?:echo|printf|sleep|set|cd|true|:|\[\[?|test|wait|cub|nc|grep|tail|kafka-broker-api-versions(?:\.sh)?)$/;
const rpkCommand = /\brpk (?:topic (?:create|list)|cluster (?:info|health))/;

/** @param remaining the services that still start with the override, without the forwarders */
export function needsContainers(remaining: readonly ClassifiedService[]): boolean {
  return remaining.some(
    (service) => service.role !== 'coordinator' && !service.isKafkaUi && !isSetupJob(service),
  );
}

/** A set-up job only creates topics, which the cluster file now declares. */
function isSetupJob(service: ClassifiedService): boolean {
  const active = service.commands.filter(([program = '']) => !passiveProgram.test(program));
  if (active.length === 0 || !active.every(createsOrListsTopics)) return false;
  return findTopics(service, new Set()).every(({ name }) => validateTopicName(name) === undefined);
}

function createsOrListsTopics(command: Command): boolean {
  if (!listPrograms(command).includes('kafka-topics')) return rpkCommand.test(command.join(' '));
  return command.some((word) => /^--(?:create|list|describe)$/.test(word));
}
