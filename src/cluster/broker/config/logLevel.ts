/**
 * The broker logger configs. The only logger is `root`, and its level does not affect the cluster's output.
 * As in Kafka, a changed level lasts only until the broker stops.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import { type AlterConfigOp, parseOperation } from '../controller/configOperation.ts';
import { configSource } from './configs.ts';
import type { DescribedConfig } from './describeConfigs.ts';

const rootLogger = 'root';
const levels = ['DEBUG', 'ERROR', 'FATAL', 'INFO', 'TRACE', 'WARN'];

export function describeLogLevel(level: string): DescribedConfig {
  return {
    name: rootLogger,
    value: level,
    source: configSource.brokerLogger,
    type: 0,
    documentation: '',
    readOnly: false,
    isSensitive: false,
    synonyms: [],
  };
}

/** @throws ApiError if a change is invalid */
export function checkLogLevels(changes: readonly AlterConfigOp[]): void {
  for (const change of changes) {
    const { name, value } = change;
    const operation = parseOperation(change);
    if (operation !== 'SET' && operation !== 'DELETE') {
      const message = `${operation} operation is not allowed for the BROKER_LOGGER resource`;
      throw new ApiError(errorCodes.INVALID_REQUEST, message);
    }
    if (name !== rootLogger) {
      throw new ApiError(errorCodes.INVALID_CONFIG, `Logger ${name} does not exist!`);
    }
    if (operation === 'DELETE') {
      const message = 'Removing the log level of the root logger is not allowed';
      throw new ApiError(errorCodes.INVALID_REQUEST, message);
    }
    if (!levels.includes(value ?? '')) {
      const message = `Cannot set the log level of ${name} to ${value} as it is not a supported log level.`;
      throw new ApiError(errorCodes.INVALID_CONFIG, `${message} Valid log levels are ${levels.join(', ')}`);
    }
  }
}
