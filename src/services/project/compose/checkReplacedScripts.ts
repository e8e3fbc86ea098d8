/** Reports the programs that ran in a broker's container, because the forwarder replaces its command. */
import { posix } from 'node:path';
import type { ImportNotes } from './projectFolder.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/** Shell syntax, and programs that only prepare, start or await the broker. */
const housekeeping = new Set(
  `. : [ [[ awk basename break case cat cd chmod chown configure continue cp cub cut date dirname dub echo ensure env
  esac eval exit export false grep head hostname kill launch ln ls mkdir mv nc printf read return rm run sed seq set
  shift sleep start tail tee test touch tr trap true unset wait wc redpanda rpk timeout xargs`.split(/\s+/),
);
/** The import of topics reports Kafka's own tools. */
const kafkaProgram = /^(?:kafka-|start-kafka|(?:docker-)?entrypoint|setup$|__cacert)/;

export function checkReplacedScripts(brokers: readonly ClassifiedService[], notes: ImportNotes): void {
  for (const { name, commands, healthCheck = [] } of brokers) {
    const programs = commands
      .map(([program = '']) => posix.basename(program))
      .filter((program) => /^\w[\w.-]*$/.test(program) && !healthCheck.some((word) => word.includes(program)))
      .filter((program) => !housekeeping.has(program.replace(/\.sh$/, '')) && !kafkaProgram.test(program));
    if (programs.length === 0) continue;
    notes.add((l10n) =>
      l10n.t(
        '{0}: these programs no longer run, because Eddy replaces the service: {1}. If you need them, move them to another service.',
        name,
        [...new Set(programs)].slice(0, 10).join(', '),
      ),
    );
  }
}
